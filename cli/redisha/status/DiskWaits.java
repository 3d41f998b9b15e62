package redisha.status;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.live.Guard;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.manifest.Container;
import redisha.status.PodQuestions.Question;

/**
 * Finds the threads of a member that wait for a disk, and for how long. It asks the kernel, since a process that tried the volume
 * would hang too, and could not be killed.
 */
final class DiskWaits {
    /** Seconds that a thread has to wait without once running. A disk that is only slow wakes it in between. */
    static final int HANGS = 5;

    private static final String THREADS =
            "grep -sHE '^(Name|State|voluntary_ctxt_switches):' /proc/[0-9]*/task/*/status";

    /** The count of switches is part of the match, so a thread that has run since gives another text. See proc(5). */
    private static final Pattern WAITING =
            Pattern.compile("(?m)^(\\S+):Name:\\s*(.*)\n\\1:State:\\s*D.*\n\\1:voluntary_ctxt_switches:.*");

    /** When each wait was first seen, by pod and container. */
    private final Map<String, Map<String, Long>> began = new ConcurrentHashMap<>();

    /** The guard writes to the same volume, and can still be asked when the kubelet has begun to kill Redis. */
    Map<String, Question> questions(NamespaceClient client, LivePod pod, long now) {
        Map<String, Question> questions = new TreeMap<>();
        Optional<String> redis = pod.container(Program.REDIS).map(Container::name);
        Stream.concat(redis.stream(), Stream.of(Guard.CONTAINER))
                .filter(name -> ContainerStatus.of(pod).stream()
                        .anyMatch(each -> each.name().equals(name) && each.isRunning()))
                .forEach(name -> questions.put("threads of " + name, () -> ask(client, pod, name, now)));
        return questions;
    }

    private Consumer<Answers> ask(NamespaceClient client, LivePod pod, String container, long now) throws IOException {
        // grep fails if a process ends meanwhile, so its exit code says nothing.
        String threads = client.exec(pod.name(), container, PodQuestions.ANSWER_MILLIS, "sh", "-c", THREADS)
                .out();
        if (!threads.contains(":State:")) {
            throw new IOException("the container shows no processes");
        }
        Map<String, Integer> seconds = note(pod.name() + " " + container, threads, now);
        return answers -> answers.diskWaits().put(container, seconds);
    }

    /** @return the seconds for which each thread of a container has waited, by its name */
    Map<String, Integer> note(String place, String threads, long now) {
        Map<String, Long> before = began.getOrDefault(place, Map.of());
        Map<String, Long> waiting = new HashMap<>();
        Map<String, Integer> seconds = new TreeMap<>();
        Matcher thread = WAITING.matcher(threads);
        while (thread.find()) {
            long since = before.getOrDefault(thread.group(), now);
            waiting.put(thread.group(), since);
            seconds.merge(thread.group(2), (int) (now - since), Math::max);
        }
        began.put(place, waiting);
        return seconds;
    }
}
