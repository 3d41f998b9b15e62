package redisha.validate.rule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * What a finding means, for people who read it for the first time: an entry of {@code api/rules.yaml}, {@code
 * ha/rules.yaml} or, for findings that no rule makes, {@code other-findings.yaml}.
 *
 * @param id {@code api/service-selects-nothing}
 * @param severity how bad it is when the promise is broken; {@code error} when the entry gives none
 * @param promise one sentence: what holds when all is well
 * @param why one to three sentences: what happens otherwise, with the source (a document or a function of Kubernetes,
 *     Redis, HAProxy)
 * @param remedy one sentence: what to write instead
 * @param remedyInValues the same for users of the chart, who write no manifests; the remedy when the entry gives none
 * @param values the key of redisha's values that keeps the promise, or several with commas; empty when there is none
 * @param facts the ids of the demands of Kubernetes that it covers, such as {@code SEL-06}
 * @param judges what its findings are about
 * @param reads the keys of the other fields with which the rule compares the field of a finding, in any object
 */
public record RuleText(
        String id,
        Severity severity,
        String promise,
        String why,
        String remedy,
        String remedyInValues,
        String values,
        List<String> facts,
        Judged judges,
        List<String> reads) {

    /** What the findings of a rule are about. Those about a key or a value also hold in a patch. */
    public enum Judged {
        /** The name of a key, whatever its value is. */
        KEY,
        /** The value of one field, whatever the rest of the object is. */
        VALUE,
        /** A variable that Kubernetes or a shell should replace, so it is no placeholder. */
        VARIABLE,
        /** Anything else. */
        OBJECT
    }

    /** The entries by id, as text: reading all of them would take longer than all checks of one release. */
    private static final class RuleEntries {
        static final Map<String, String> BY_ID = new LinkedHashMap<>();

        static {
            add("api/rules.yaml", "api/");
            add("ha/rules.yaml", "ha/");
            add("other-findings.yaml", "");
        }

        /** An entry begins at the start of a line. */
        private static void add(String file, String layer) {
            try (InputStream in = RuleText.class.getResourceAsStream(file)) {
                for (String entry : new String(in.readAllBytes(), UTF_8).split("\n(?=\\S)")) {
                    if (!entry.startsWith("#")) {
                        BY_ID.put(layer + entry.substring(0, entry.indexOf(":\n")), entry);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final Map<String, RuleText> READ = new ConcurrentHashMap<>();

    public RuleText {
        if (promise.isBlank() || why.isBlank() || remedy.isBlank()) {
            throw new IllegalArgumentException(id + " needs promise, why and remedy");
        }
        facts = List.copyOf(facts);
    }

    /** Each of its {@link #values}. */
    public List<String> keys() {
        return values.isEmpty() ? List.of() : List.of(values.split(", "));
    }

    /** All of them, by layer. */
    public static List<RuleText> all() {
        return RuleEntries.BY_ID.keySet().stream().map(RuleText::of).toList();
    }

    /** @param layer with its slash */
    public static List<String> idsOf(String layer) {
        return RuleEntries.BY_ID.keySet().stream()
                .filter(id -> id.startsWith(layer))
                .toList();
    }

    /** What the findings of a rule mean, or other findings with an id. */
    public static RuleText of(String id) {
        return READ.computeIfAbsent(id, RuleText::read);
    }

    /** One line for each: severity, id, promise. */
    public static String table() {
        int width = RuleEntries.BY_ID.keySet().stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
        return all().stream()
                .sorted(Comparator.comparing(RuleText::id))
                .map(text -> String.format("%-7s  %-" + width + "s  %s\n", text.severityWord(), text.id, text.promise))
                .collect(Collectors.joining());
    }

    /**
     * The page of one rule, named with or without its layer.
     *
     * @throws UserError when there is no such rule
     */
    public static String page(String name) {
        Set<String> ids = RuleEntries.BY_ID.keySet();
        RuleText text = ids.stream()
                .filter(id -> id.equals(name) || id.endsWith("/" + name))
                .sorted()
                .findFirst()
                .map(RuleText::of)
                .orElseThrow(() -> {
                    List<String> names = ids.stream()
                            .sorted()
                            .map(id -> name.contains("/") ? id : id.substring(id.indexOf('/') + 1))
                            .toList();
                    String near = SimilarWord.of(name, names)
                            .map(id -> "Did you mean '" + id + "'? ")
                            .orElse("");
                    return new UserError("there is no rule '" + name + "'", near + "'redisha rules' lists them.");
                });
        return text.id + " (" + text.severityWord() + ")\n\n" + text.promise + "\n\nWhy:     " + text.why
                + "\nRemedy:  " + text.remedy + "\n"
                + (text.values.isEmpty() ? "" : "Values:  " + text.values + "\n")
                + (text.facts.isEmpty() ? "" : "Facts:   " + String.join(", ", text.facts) + "\n");
    }

    private String severityWord() {
        return severity.name().toLowerCase(Locale.ROOT);
    }

    private static RuleText read(String id) {
        String text = RuleEntries.BY_ID.get(id);
        if (text == null) {
            throw new IllegalStateException("no entry explains " + id + "; add it to rules.yaml");
        }
        Tree tree = YamlReader.read(id, text).get(0);
        Field entry = new Field(null, "", tree, tree.where())
                .entries()
                .values()
                .iterator()
                .next();
        return new RuleText(
                id,
                Severity.valueOf(entry.at("severity").text().orElse("error").toUpperCase(Locale.ROOT)),
                entry.at("promise").textOrEmpty(),
                entry.at("why").textOrEmpty(),
                entry.at("remedy").textOrEmpty(),
                entry.at("remedyInValues").textOr(entry.at("remedy").textOrEmpty()),
                entry.at("values").textOrEmpty(),
                entry.at("facts").words(),
                Judged.valueOf(entry.at("judges").textOr("object").toUpperCase(Locale.ROOT)),
                entry.at("reads").words());
    }
}
