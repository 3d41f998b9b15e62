package redisha.command;

import static redisha.command.Options.argument;
import static redisha.command.Options.repeated;
import static redisha.command.Options.single;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ReleasePods;
import redisha.capacity.schedule.ReleasePodsReader;
import redisha.finding.UserError;
import redisha.manifest.KubeVersion;
import redisha.manifest.Manifest;
import redisha.model.Target;

/** The name of a release, its namespace, and the version and APIs of its cluster. */
final class TargetOptions {
    private static final String DEFAULT_NAME = "redis-ha";

    private static final Pattern VALUES_FILE = Pattern.compile(".*\\.(ya?ml|json)");

    private CommandSpec spec;
    private String argument;
    private String option;
    private String namespace;
    private String givenVersion;
    private KubeVersion version;
    private Set<String> apiVersions = new LinkedHashSet<>();

    void addTo(Command command) {
        addNameTo(command);
        addClusterTo(command);
    }

    /** Adds the name and the namespace. */
    void addNameTo(Command command) {
        command.add(argument(String.class, given -> argument = given)
                .paramLabel("RELEASE")
                .arity("0..1")
                .description("Name of the release. Default: " + DEFAULT_NAME + "."));
        addNameOptionsTo(command);
    }

    /** For a command whose arguments are something else. */
    void addOptionsTo(Command command) {
        addNameOptionsTo(command);
        addClusterTo(command);
    }

    private void addNameOptionsTo(Command command) {
        command.add(single(String.class, given -> option = given, "--release")
                .paramLabel("NAME")
                .description("Name of the release. Default: " + DEFAULT_NAME + "."));
        command.add(single(String.class, given -> namespace = given, "-n", "--namespace")
                .paramLabel("NAMESPACE")
                .defaultValue("default")
                .description("Namespace of the release. Default: ${DEFAULT-VALUE}."));
    }

    private void addClusterTo(Command command) {
        addVersionTo(command);
        command.add(repeated(String.class, given -> apiVersions = new LinkedHashSet<>(given), "--api-versions")
                .paramLabel("API")
                .splitRegex(",")
                .description("API that the cluster has in addition to the built-in ones, such as"
                        + " monitoring.coreos.com/v1; may be repeated."));
    }

    /** Adds {@code --kube-version} alone. */
    void addVersionTo(Command command) {
        spec = command.spec;
        command.add(single(String.class, given -> givenVersion = given, "--kube-version")
                .paramLabel("VERSION")
                .description("Kubernetes version of the cluster, " + KubeVersion.OLDEST + " or newer. Default: "
                        + KubeVersion.NEWEST + "."));
    }

    /** Takes the name from the arguments of a command that also has others. */
    void nameArgument(String name) {
        argument = name;
    }

    /** The name that was given as an argument. */
    Optional<String> nameArgument() {
        return Optional.ofNullable(argument);
    }

    /** Whether the user gave a name. */
    boolean isNamed() {
        return argument != null || option != null;
    }

    /** Prints a note, once, when the version is newer than all that redisha knows. */
    synchronized KubeVersion version() {
        if (version == null) {
            version = givenVersion == null
                    ? KubeVersion.NEWEST
                    : KubeVersion.parse(
                            givenVersion, note -> spec.commandLine().getErr().println("redisha: note: " + note));
        }
        return version;
    }

    /** @throws UserError when two names were given, or a file instead of a name */
    Target target() {
        if (argument != null && VALUES_FILE.matcher(argument).matches()) {
            boolean takesManifests = spec.findOption("--manifests") != null;
            throw new UserError(
                    "the name of the release is expected, not the file " + argument,
                    "Give a values file with -f"
                            + (takesManifests
                                    ? ", or manifests with --manifests."
                                    : ". For manifests, use 'redisha validate'."));
        }
        if (argument != null && option != null && !argument.equals(option)) {
            throw new UserError(
                    "the release has two names, " + argument + " and --release " + option, "Give one of them.");
        }
        return target(argument != null ? argument : option != null ? option : DEFAULT_NAME);
    }

    Target target(String release) {
        return new Target(release, namespace, version(), givenVersion != null, apiVersions);
    }

    /** For a release of a repository. A name that is missing, or that a tool still fills in or shortens, is replaced. */
    Target declared(String release, String itsNamespace, Set<String> assumedApis) {
        return new Target(
                Target.isRelease(release) ? release : DEFAULT_NAME,
                Target.isNamespace(itsNamespace) ? itsNamespace : namespace,
                version(),
                givenVersion != null,
                apiVersions.isEmpty() ? assumedApis : apiVersions);
    }

    /** The pods that manifests would create in a cluster. */
    ReleasePods scheduled(List<Manifest> manifests, Cluster cluster) {
        return ReleasePodsReader.read(manifests, namespace, version().minor(), cluster.admission());
    }
}
