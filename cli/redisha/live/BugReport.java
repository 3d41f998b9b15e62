package redisha.live;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.cluster.ApiFailure;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.manifest.Container;
import redisha.manifest.Manifest;
import redisha.yaml.YamlWriter;

/** A folder with all that is known about a release, for somebody else to read. Secrets are not in it. */
public record BugReport(NamespaceClient client, Observation seen) {
    private static final int LINES = 500;
    private static final String HIDDEN = "***";
    private static final Pattern SECRET_NAME = Pattern.compile("(?i).*(pass|secret|token|auth|credential|key).*");
    private static final Pattern SECRET_SETTING = Pattern.compile(
            "(?im)^(\\s*(?:requirepass|masterauth|user|tls-\\S+-pass|sentinel (?:auth|sentinel)-pass(?: \\S+)?)\\s+)\\S.*");

    /** In the command of a container. */
    private static final Pattern SECRET_OPTION =
            Pattern.compile("((?:^|\\s)(?:--requirepass|--masterauth|--pass|-a)\\s+)\\S+");

    /** Objects repeat themselves in this annotation. */
    private static final String APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /**
     * Writes it.
     *
     * @param files by name, in addition to objects, events and logs
     * @throws UserError when the folder cannot be written
     */
    public void write(Path folder, Map<String, String> files) {
        Map<String, String> all = new LinkedHashMap<>(files);
        LiveRelease release = seen.release();
        List<Manifest> objects = new ArrayList<>(release.workloads());
        objects.addAll(release.services());
        release.pods().forEach(pod -> objects.add(pod.manifest()));
        StringBuilder yaml = new StringBuilder();
        objects.forEach(object -> yaml.append("---\n")
                .append(YamlWriter.write(hidden(object.root().plain()))));
        all.put("objects.yaml", yaml.toString());
        release.configs().forEach((file, text) -> all.put(file.replace('/', '.'), text));
        all.put("events.txt", orReason(this::events));
        for (LivePod pod : release.pods()) {
            for (Container container : pod.spec().allContainers()) {
                String log = orReason(() -> client.log(pod.name(), container.name(), LINES));
                if (!log.isEmpty()) {
                    all.put(pod.name() + "." + container.name() + ".log", log);
                }
            }
        }
        try {
            Files.createDirectories(folder);
            for (Map.Entry<String, String> file : all.entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), clean(file.getValue()));
            }
        } catch (IOException e) {
            throw new UserError("cannot write to " + folder + ": " + e.getMessage(), "Give --file another folder.");
        }
    }

    private static String orReason(Supplier<String> text) {
        try {
            return text.get();
        } catch (ApiFailure e) {
            return e.text() + "\n";
        }
    }

    private String events() {
        StringBuilder text = new StringBuilder();
        client.list(Kind.EVENT).stream()
                .map(event ->
                        event.at("lastTimestamp").textOr(event.at("eventTime").textOrEmpty()) + " "
                                + event.at("involvedObject", "kind").textOrEmpty() + "/"
                                + event.at("involvedObject", "name").textOrEmpty() + " "
                                + event.at("reason").textOrEmpty() + ": "
                                + event.at("message").textOrEmpty() + "\n")
                .sorted()
                .forEach(text::append);
        return text.toString();
    }

    /** Variables with a value of their own and options may be secrets. */
    private static Object hidden(Object value) {
        if (value instanceof String text) {
            return SECRET_OPTION.matcher(text).replaceAll("$1" + HIDDEN);
        }
        if (value instanceof List<?> list) {
            List<Object> copy = new ArrayList<>();
            Object before = "";
            for (Object each : list) {
                copy.add(SECRET_OPTION.matcher(before + " x").matches() ? HIDDEN : hidden(each));
                before = each;
            }
            return copy;
        }
        if (!(value instanceof Map<?, ?> map)) {
            return value;
        }
        Map<Object, Object> copy = new LinkedHashMap<>();
        map.forEach((key, each) -> copy.put(key, hidden(each)));
        copy.remove(APPLIED);
        if (copy.get("value") instanceof String
                && SECRET_NAME.matcher(String.valueOf(copy.get("name"))).matches()) {
            copy.put("value", HIDDEN);
        }
        return copy;
    }

    private String clean(String text) {
        String clean = SECRET_SETTING.matcher(text).replaceAll("$1" + HIDDEN);
        for (String password : Stream.of(
                        seen.release().access().password(),
                        seen.release().access().sentinelPassword())
                .filter(each -> !each.isEmpty())
                .toList()) {
            clean = clean.replace(password, HIDDEN);
        }
        return clean;
    }
}
