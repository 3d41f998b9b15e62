package redisha.yaml;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.finding.UserError;

/**
 * Reads YAML as Kubernetes and Helm do (go-yaml through sigs.k8s.io/yaml), and keeps the position of every key and value.
 *
 * <p>Where go-yaml would silently pick one of two meanings the text is refused: a key that is given twice, a key without a
 * name, {@code .inf}. Aliases are followed. A text of more than 32 MiB, 100 levels or 2,000,000 values (including the
 * values that aliases stand for) is refused.
 */
public final class YamlReader {

    private YamlReader() {}

    /**
     * The documents of a text in order; an empty document is a null {@link Tree.Scalar}, a text without documents gives
     * an empty list.
     *
     * @param source what messages and positions call the text: a file name, {@code <stdin>}
     * @throws UserError when the text cannot be read
     */
    public static List<Tree> read(String source, String text) {
        return new TreeBuilder(new SourceText(source, 0, text)).documents();
    }

    /** The same for the bytes of a file: UTF-8, or UTF-16 when it starts with a byte order mark. */
    public static List<Tree> read(String source, byte[] bytes) {
        return read(source, SourceText.decode(source, 0, bytes));
    }

    /** The same for a file of which only a part counts: a key that is given twice is added to the list, and not refused. */
    public static List<Tree> read(String source, byte[] bytes, List<RepeatedKey> repeated) {
        return new TreeBuilder(new SourceText(source, 0, SourceText.decode(source, 0, bytes))).documents(repeated);
    }

    /** For a search in a file that may be no text at all. */
    public static String anyText(byte[] bytes) {
        return SourceText.leniently(bytes).replace("\uFEFF", "");
    }

    /** The text of any file, decoded as a YAML file is, without its byte order mark. */
    public static String text(String source, byte[] bytes) {
        String text = SourceText.decode(source, 0, bytes).replaceFirst("^\uFEFF", "");
        int nul = text.indexOf(0);
        if (nul >= 0) {
            throw new UserError(
                    SourceText.positionAfter(text.substring(0, nul), source, 0),
                    "a NUL byte, so this is not text",
                    "Save the file as UTF-8.");
        }
        return text;
    }

    /**
     * The documents of a text that is a value in another text, such as {@code values: |} in an Application. Their positions
     * are those in the outer text.
     */
    public static List<Tree> readWithin(byte[] outer, Tree.Scalar value, List<RepeatedKey> repeated) {
        Position where = value.where();
        List<String> lines = List.of(SourceText.decode(where.source(), 0, outer).split("\\R", -1));
        List<String> inner = value.source().lines().toList();
        // A text in quotes may have more lines than the file.
        String line = where.line() <= lines.size() ? lines.get(where.line() - 1) : "";
        boolean block = where.column() <= line.length() && "|>".indexOf(line.charAt(where.column() - 1)) >= 0;
        int first = where.line() - (block ? 0 : 1);
        List<String> written =
                lines.subList(Math.min(first, lines.size()), Math.min(lines.size(), first + inner.size()));
        // Indented dashes would not begin a document.
        boolean literal = written.size() == inner.size()
                && IntStream.range(0, inner.size())
                        .allMatch(i -> written.get(i).endsWith(inner.get(i))
                                && !inner.get(i).startsWith("---"));
        SourceText text = literal
                ? new SourceText(where.source(), 0, "\n".repeat(first) + String.join("\n", written) + "\n")
                : new SourceText(where.source(), first, value.source());
        return new TreeBuilder(text).documents(repeated);
    }

    /** The map or list in a block of text, such as {@code affinity: |}, if its file can be read again for the places. */
    public static Stream<Tree> readBlock(Tree value) {
        Position where = value.where();
        if (!(value instanceof Tree.Scalar text && text.source().contains("\n"))
                || where.line() == 0
                || !new File(where.source()).isFile()) {
            return Stream.empty();
        }
        try {
            return readWithin(Files.readAllBytes(Path.of(where.source())), text, new ArrayList<>()).stream()
                    .filter(inner ->
                            !(inner instanceof Tree.Scalar) && inner.where().line() > where.line());
        } catch (IOException | UserError noYaml) {
            return Stream.empty();
        }
    }

    /**
     * The documents of a file, which messages call by its path.
     *
     * @throws UserError also when there is no such file, or it may not be read
     */
    public static List<Tree> read(Path file) {
        try (InputStream in = InputFiles.open(file)) {
            return read(file.toString(), in.readNBytes(SourceText.LIMIT + 1));
        } catch (IOException e) {
            throw UserError.cannotRead(file.toString(), e);
        }
    }
}
