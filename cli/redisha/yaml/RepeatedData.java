package redisha.yaml;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import redisha.finding.Position;
import redisha.finding.UserError;

/**
 * Reads documents, and does not parse a long section {@code data} again that others had. Nine tenths of a rendered release
 * are scripts in ConfigMaps, which all releases have. The result is always that of {@link YamlDocument#read}, to which
 * anything unusual is left. Safe for several threads.
 */
public final class RepeatedData {
    private static final String KEY = "data";
    private static final String FIRST_LINE = KEY + ":\n";

    /** A shorter section is parsed faster than its document is taken apart. */
    private static final int SHORTEST = 4096;

    /** Kubernetes stores no longer data. */
    private static final int LONGEST = 1 << 20;

    /** Checksums. A section is kept only from its second time on, so that those which differ take no memory. */
    private final Set<Long> seen = ConcurrentHashMap.newKeySet();

    private final Map<Long, Section> sections = new ConcurrentHashMap<>();

    /**
     * @param text from the key up to the next line that is not indented
     * @param data empty unless the text alone is a map of single values under its key
     */
    private record Section(ByteBuffer text, int lines, Optional<Tree.Mapping> data) {
        static Section of(ByteBuffer bytes) {
            String text = decoded(bytes);
            // YAML has other line ends too, which are not counted here.
            boolean isPlain = text.chars().allMatch(character -> character != '\r' && character < 0x80);
            return new Section(
                    ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)),
                    lineEnds(text),
                    isPlain ? onlyMap("", 0, text).flatMap(Section::singleValues) : Optional.empty());
        }

        private static Optional<Tree.Mapping> singleValues(Tree.Mapping root) {
            return root.get(KEY) instanceof Tree.Mapping data
                            && data.entries().values().stream().allMatch(entry -> entry.value() instanceof Tree.Scalar)
                    ? Optional.of(data)
                    : Optional.empty();
        }
    }

    /** @throws UserError when the document cannot be read */
    public List<Tree> read(YamlDocument document) {
        return withKnownSection(document).map(List::of).orElseGet(document::read);
    }

    private Optional<Tree> withKnownSection(YamlDocument document) {
        ByteBuffer all = document.bytes();
        if (all.remaining() < SHORTEST || all.remaining() > LONGEST) {
            return Optional.empty();
        }
        ByteBuffer range = document.section(FIRST_LINE);
        CRC32 checksum = new CRC32();
        checksum.update(range.duplicate());
        if (range.remaining() < SHORTEST || seen.add(checksum.getValue())) {
            return Optional.empty();
        }
        Section section = sections.computeIfAbsent(checksum.getValue(), key -> Section.of(range));
        String before = decoded(all.duplicate().limit(range.position()));
        String rest = before + KEY + ":" + "\n".repeat(section.lines)
                + decoded(all.duplicate().position(range.limit()));
        // An alias may mean an anchor in the section, a directive changes its tags, and U+FFFD may stand for wrong
        // bytes.
        if (section.data.isEmpty()
                || !section.text.equals(range)
                || Stream.of("*", "%", "\uFFFD").anyMatch(rest::contains)) {
            return Optional.empty();
        }
        Position start = document.start();
        Position key = new Position(start.source(), start.line() + lineEnds(before), 1);
        return onlyMap(start.source(), start.line() - 1, rest)
                .filter(root -> isEmptyAt(key, root.entries().get(KEY)) && isWithoutBraces(root))
                .map(root -> with(root, key, section.data.get()));
    }

    /** Whether the line is a key of the document, and nothing after the section belongs to its value. */
    private static boolean isEmptyAt(Position key, Tree.Entry entry) {
        return entry != null
                && entry.where().equals(key)
                && entry.value() instanceof Tree.Scalar value
                && value.where().line() == key.line();
    }

    /** Such a map begins with its first key. */
    private static boolean isWithoutBraces(Tree.Mapping root) {
        return root.entries().values().iterator().next().where().equals(root.where());
    }

    private static Tree with(Tree.Mapping root, Position key, Tree.Mapping data) {
        Map<String, Tree.Entry> moved = new LinkedHashMap<>();
        data.entries().forEach((name, entry) -> {
            Tree.Scalar value = (Tree.Scalar) entry.value();
            Tree here = new Tree.Scalar(value.value(), value.source(), value.quoted(), below(key, value.where()));
            moved.put(name, new Tree.Entry(name, below(key, entry.where()), here));
        });
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(root.entries());
        entries.put(KEY, new Tree.Entry(KEY, key, new Tree.Mapping(moved, below(key, data.where()))));
        return new Tree.Mapping(entries, root.where());
    }

    private static Position below(Position key, Position inSection) {
        return new Position(key.source(), key.line() + inSection.line() - 1, inSection.column());
    }

    private static Optional<Tree.Mapping> onlyMap(String source, int linesBefore, String text) {
        try {
            List<Tree> trees = new TreeBuilder(new SourceText(source, linesBefore, text)).documents();
            return trees.size() == 1 && trees.get(0) instanceof Tree.Mapping map ? Optional.of(map) : Optional.empty();
        } catch (UserError reportedForTheWholeDocument) {
            return Optional.empty();
        }
    }

    private static String decoded(ByteBuffer utf8) {
        return new String(utf8.array(), utf8.position(), utf8.remaining(), StandardCharsets.UTF_8);
    }

    private static int lineEnds(String text) {
        return (int) text.chars().filter(character -> character == '\n').count();
    }
}
