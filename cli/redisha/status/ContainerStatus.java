package redisha.status;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.manifest.Field;

/** What the kubelet says about one container of a pod. */
record ContainerStatus(Field status, boolean init) {
    private static final Pattern FAILS = Pattern.compile("Err.*|.*(Error|BackOff)|InvalidImageName");

    /** Init containers first. */
    static List<ContainerStatus> of(LivePod pod) {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(key -> pod.manifest().at("status", key).items().stream()
                        .map(each -> new ContainerStatus(each, key.startsWith("init"))))
                .toList();
    }

    static Optional<ContainerStatus> of(LivePod pod, Program program) {
        return pod.container(program).flatMap(container -> of(pod).stream()
                .filter(each -> each.name().equals(container.name()))
                .findFirst());
    }

    boolean ranOutOfMemory() {
        return lastEnd().at("reason").textOrEmpty().equals("OOMKilled");
    }

    String name() {
        return status.at("name").textOrEmpty();
    }

    boolean restores() {
        return init && name().startsWith("restore");
    }

    boolean isRunning() {
        return status.at("state", "running").exists();
    }

    boolean hasStarted() {
        return isRunning() || lastEnd().exists();
    }

    boolean isDone() {
        return init && status.at("state", "terminated", "exitCode").integerOr(1) == 0;
    }

    /** With {@code exitCode}, {@code reason} and {@code finishedAt}; absent when it has never ended. */
    Field lastEnd() {
        return status.at(status.at("state", "terminated").exists() ? "state" : "lastState", "terminated");
    }

    /** Also in the moments between two crashes, in which it runs. */
    boolean fails() {
        boolean again = !isRunning() || init || status.at("restartCount").integerOr(0) > 1;
        return FAILS.matcher(status.at("state", "waiting", "reason").textOrEmpty())
                        .matches()
                || again
                        && !status.at("ready").isTrue()
                        && lastEnd().at("exitCode").integerOr(0) != 0;
    }

    /** {@code redis ended with exit code 1 (Error), 9 restarts}. */
    String summary() {
        Field waiting = status.at("state", "waiting");
        String reason = waiting.at("reason").textOrEmpty();
        return lastEnd().exists() && reason.matches("|CrashLoopBackOff")
                ? name() + " ended with exit code " + lastEnd().at("exitCode").integerOr(0) + " ("
                        + lastEnd().at("reason").textOrEmpty() + "), "
                        + status.at("restartCount").integerOr(0) + " restart(s)"
                : name() + " waits: " + (reason + " " + waiting.at("message").textOrEmpty()).strip();
    }
}
