package redisha.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import redisha.cluster.ApiFailure;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LiveRelease;
import redisha.manifest.Container;
import redisha.manifest.Manifest;
import redisha.yaml.YamlWriter;

/** A folder with all that is known about a release, for somebody else to read. Secrets are not in it. */
public record BugReport(NamespaceClient client, Observation seen) {
    private static final int LINES = 500;

    /**
     * Writes it.
     *
     * @param files by name and without secrets, in addition to objects, events and logs
     * @throws UserError when the folder cannot be written
     */
    public void write(Path folder, Map<String, String> files) {
        Map<String, String> all = new LinkedHashMap<>(files);
        LiveRelease release = seen.release();
        Redaction redaction = new Redaction(release);
        List<Manifest> objects = new ArrayList<>(release.workloads());
        objects.addAll(release.services());
        release.pods().forEach(pod -> objects.add(pod.manifest()));
        StringBuilder yaml = new StringBuilder();
        objects.forEach(object -> yaml.append("---\n")
                .append(YamlWriter.write(redaction.object(object.root().plain()))));
        all.put("objects.yaml", yaml.toString());
        release.configs().forEach((file, text) -> all.put(file.replace('/', '.'), redaction.file(file, text)));
        all.put("events.txt", redaction.message(orReason(this::events)));
        for (LivePod pod : release.pods()) {
            for (Container container : pod.spec().allContainers()) {
                String log = orReason(() -> client.log(pod.name(), container.name(), LINES));
                if (!log.isEmpty()) {
                    all.put(pod.name() + "." + container.name() + ".log", redaction.message(log));
                }
            }
        }
        try {
            Files.createDirectories(folder);
            for (Map.Entry<String, String> file : all.entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue());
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
}
