package redisha.live;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.manifest.Manifest;

/** Groups the pods of a namespace into releases, and chooses the one that the user means. */
final class PodGroups {
    private PodGroups() {}

    /** By name, those that run Redis or Sentinel. */
    static Map<String, List<LivePod>> releases(List<Manifest> pods) {
        Map<String, List<LivePod>> releases = new TreeMap<>();
        for (Manifest each : pods) {
            LivePod pod = LivePod.of(each);
            if (!pod.isOver() && Stream.of(Program.values()).anyMatch(pod::runs)) {
                releases.computeIfAbsent(LiveRelease.nameOf(pod), name -> new ArrayList<>())
                        .add(pod);
            }
        }
        List.copyOf(releases.keySet()).forEach(name -> releases.putAll(parts(name, releases.remove(name))));
        releases.values().removeIf(group -> group.stream()
                .noneMatch(pod -> pod.runs(Program.REDIS) || pod.runs(Program.SENTINEL)));
        return releases;
    }

    /** A release may have several databases, such as a queue beside a redis-ha: their pods have other names of an application. */
    private static Map<String, List<LivePod>> parts(String release, List<LivePod> pods) {
        List<String> names = pods.stream()
                .filter(pod -> pod.runs(Program.REDIS))
                .map(PodGroups::application)
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
        // The proxies of redis-ha are redis-ha-haproxy.
        List<String> databases = names.stream()
                .filter(name -> names.stream().noneMatch(other -> name.startsWith(other + "-")))
                .toList();
        return databases.size() < 2
                ? Map.of(release, pods)
                : pods.stream()
                        .collect(Collectors.groupingBy(pod -> release + "-"
                                + databases.stream()
                                        .filter(application(pod)::startsWith)
                                        .findFirst()
                                        .orElse(databases.get(0))));
    }

    private static String application(LivePod pod) {
        return pod.labels().getOrDefault("app.kubernetes.io/name", pod.labels().getOrDefault("app", ""));
    }

    static String choose(NamespaceClient client, String wanted, Map<String, List<LivePod>> releases) {
        String place = client.cluster() + ", namespace " + client.namespace();
        Optional<String> found = releases.containsKey(wanted)
                ? Optional.of(wanted)
                : releases.entrySet().stream()
                        .filter(release -> release.getValue().stream()
                                .anyMatch(pod -> pod.name().equals(wanted)))
                        .map(Map.Entry::getKey)
                        .findFirst();
        if (found.isPresent()) {
            return found.get();
        }
        String stopped = " A release that is scaled to 0 may still have its data: '" + client.kubectl()
                + " get statefulset,pvc' lists it.";
        if (releases.isEmpty()) {
            throw new UserError(place + ": no pod runs Redis", "Name the namespace with -n." + stopped);
        }
        String names = String.join(", ", releases.keySet());
        if (!wanted.isEmpty()) {
            throw new UserError(
                    place + ": there is no release " + wanted + " with a Redis pod",
                    SimilarWord.of(wanted, releases.keySet())
                                    .map(near -> "Did you mean '" + near + "'?")
                                    .orElse("There is: " + names + ".")
                            + stopped);
        }
        if (releases.size() > 1) {
            throw new UserError(place + ": there are several releases", "Name one of them: " + names + ".");
        }
        return names;
    }
}
