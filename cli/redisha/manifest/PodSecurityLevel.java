package redisha.manifest;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The levels of the Pod Security Standards, the least strict first. */
public enum PodSecurityLevel {
    PRIVILEGED,
    BASELINE,
    RESTRICTED;

    private static final String ENFORCE = "pod-security.kubernetes.io/enforce";
    private static final Pattern VERSION = Pattern.compile("v1\\.(\\d{1,3})");

    /**
     * What keeps a pod from a level.
     *
     * @param problem {@code runAsNonRoot is not true (redis, sentinel)}
     * @param field the first place
     */
    public record Obstacle(String problem, Field field) {

        /** {@code runAsNonRoot is not true (redis, sentinel); hostPort is given (redis)}. */
        public static String list(List<Obstacle> obstacles) {
            return obstacles.stream().map(Obstacle::problem).collect(Collectors.joining("; "));
        }
    }

    /** The level that a label of a namespace asks for; Kubernetes takes an unknown one for the strictest. */
    public static PodSecurityLevel of(String label) {
        return Stream.of(values())
                .filter(level -> level.toString().equals(label))
                .findFirst()
                .orElse(RESTRICTED);
    }

    /**
     * Why a namespace refuses the pods of a workload; empty when it does not.
     *
     * @param labels those of the namespace
     * @param newest the minor release of the cluster
     */
    public static Optional<Obstacle> refusal(
            String namespace, Map<String, String> labels, Workload workload, int newest) {
        PodSecurityLevel enforced = of(labels.getOrDefault(ENFORCE, PRIVILEGED.toString()));
        Matcher version = VERSION.matcher(labels.getOrDefault(ENFORCE + "-version", "latest"));
        int minor = version.matches() ? Math.min(newest, Integer.parseInt(version.group(1))) : newest;
        List<Obstacle> obstacles = Stream.of(values())
                .filter(level -> level.compareTo(enforced) <= 0)
                .flatMap(level -> level.obstacles(workload, minor).stream())
                .toList();
        return obstacles.stream()
                .findFirst()
                .map(first -> new Obstacle(
                        "namespace " + namespace + " enforces " + enforced + " and refuses these pods: "
                                + Obstacle.list(obstacles),
                        first.field()));
    }

    /**
     * What keeps pods from this level that the level before allows.
     *
     * @param minor the minor release of Kubernetes 1 whose checks are meant
     */
    public List<Obstacle> obstacles(Workload workload, int minor) {
        PodSecurityCheck check = new PodSecurityCheck(workload, minor);
        return switch (this) {
            case PRIVILEGED -> List.of();
            case BASELINE -> check.baseline();
            case RESTRICTED -> check.restricted();
        };
    }

    /** {@code restricted}, as a label has it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
