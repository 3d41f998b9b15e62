package redisha.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.advice.Remedy.Edit;
import redisha.support.CommandRun;
import redisha.yaml.KeyPath;
import redisha.yaml.YamlReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A values file for {@code check}. */
record GivenValuesFile(String text) implements Situation {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern ID = Pattern.compile("\\[([\\w/-]+)]$");
    private static final Pattern OTHER_KEY = Pattern.compile("The key for that is (\\S+?)(?: or |\\.$)");
    private static final JsonNode DEFAULTS = tree(CommandRun.of("", "values").output());

    @Override
    public List<Complaint> check() {
        CommandRun run = CommandRun.of(text, "check", "cache", "-f", "-", "-o", "json");
        assertThat(run.output()).as("%s: %s", text, run.errors()).isNotEmpty();
        return complaints(
                json(run.output()),
                finding -> () -> Remedy.in(finding.path("remedy").asString()).stream()
                        .flatMap(remedy -> followed(finding, remedy).stream())
                        .toList());
    }

    /** The findings in a report of {@code check}. */
    static List<Complaint> complaints(JsonNode report, Function<JsonNode, Supplier<List<Followed>>> followed) {
        List<Complaint> complaints = new ArrayList<>();
        for (JsonNode finding : report.at("/validate/findings")) {
            String remedy = finding.path("remedy").asString();
            Matcher id = ID.matcher(remedy);
            complaints.add(new Complaint(
                    (id.find() ? id.group(1) : finding.get("rule").asString()).replace("values/", ""),
                    key(finding),
                    List.of("error", "warning").contains(finding.get("severity").asString()),
                    finding.get("message").asString() + ". " + remedy,
                    followed.apply(finding)));
        }
        return complaints;
    }

    /** Empty for a finding in an object that no key explains. */
    private static String key(JsonNode finding) {
        return finding.path(finding.get("object").asString().isEmpty() ? "path" : "key")
                .asString();
    }

    /** Where the remedy is to be applied. */
    private static String place(JsonNode finding) {
        Matcher other = OTHER_KEY.matcher(finding.path("remedy").asString());
        return other.find() ? other.group(1) : key(finding);
    }

    /** A word without a dot is a key at the top, or a directive beside the one that was found. Empty if it is neither. */
    private static String inFull(String key, String place) {
        if (key.contains(".") || DEFAULTS.has(key)) {
            return key;
        }
        return place.startsWith("redis.config.") ? "redis.config." + key : "";
    }

    private Optional<Followed> followed(JsonNode finding, Remedy remedy) {
        JsonNode values = tree(text);
        for (Edit edit : edits(finding, remedy, values)) {
            if (!apply(edit, edit.place(place(finding)), values)) {
                return Optional.empty();
            }
        }
        return Optional.of(new Followed(remedy.words(), new GivenValuesFile(values.toString())));
    }

    /** A word that was meant in the place of a misspelt key takes the value of that key. */
    private static List<Edit> edits(JsonNode finding, Remedy remedy, JsonNode values) {
        String key = key(finding);
        String last = key.substring(key.lastIndexOf('.') + 1);
        boolean isAboutKey = finding.toString().contains("unknown-key")
                || finding.get("message").asString().startsWith("'" + last + "'");
        if (!isAboutKey || !remedy.words().startsWith("Did you mean")) {
            return remedy.edits();
        }
        String meant = tree(remedy.edits().get(0).value()).asString();
        return List.of(
                new Edit(Remedy.Kind.REMOVE, "", "null"),
                new Edit(
                        Remedy.Kind.KEY,
                        meant.contains(".") ? meant : key.substring(0, key.length() - last.length()) + meant,
                        values.at("/" + key.replace('.', '/')).toString()));
    }

    /** False where only a person can find the place, as in a text of several lines. */
    private static boolean apply(Edit edit, String place, JsonNode values) {
        String key = edit.key().isEmpty() ? place : inFull(edit.key(), place);
        if (key.isEmpty()) {
            return false;
        }
        List<String> keys = KeyPath.keys(key.replaceAll("\\[(\\d+)]", ".$1"));
        String last = keys.get(keys.size() - 1);
        JsonNode parent = values;
        for (String step : keys.subList(0, keys.size() - 1)) {
            parent = parent.isArray() ? parent.get(Integer.parseInt(step)) : child((ObjectNode) parent, step);
        }
        JsonNode present = parent.isArray() ? parent.path(Integer.parseInt(last)) : parent.path(last);
        boolean removes = edit.kind() == Remedy.Kind.REMOVE;
        if (present.asString("").strip().contains("\n") || present.isContainer() && edit.kind() == Remedy.Kind.VALUE) {
            return false;
        }
        if (parent instanceof ArrayNode list) {
            list.remove(Integer.parseInt(last));
            if (!removes) {
                list.insert(Integer.parseInt(last), tree(edit.value()));
            }
        } else if (removes) {
            ((ObjectNode) parent).remove(last);
        } else {
            ((ObjectNode) parent).set(last, tree(edit.value()));
        }
        return true;
    }

    private static JsonNode child(ObjectNode parent, String key) {
        return parent.path(key).isContainer() ? parent.get(key) : parent.putObject(key);
    }

    static JsonNode tree(String yaml) {
        return JSON.valueToTree(YamlReader.read("case", yaml).get(0).plain());
    }

    static JsonNode json(String text) {
        return JSON.readTree(text);
    }
}
