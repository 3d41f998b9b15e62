package redisha.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import redisha.cluster.NamespaceClient;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.manifest.KubeVersion;
import redisha.model.Target;
import redisha.move.ReleaseRenderer;
import redisha.validate.Validation;
import redisha.values.GivenValues;
import redisha.values.Secrets;
import redisha.values.ValuesSchema;

/** Renders and validates a release for the version and the APIs of a running cluster. */
final class ClusterRenderer implements ReleaseRenderer {
    private static final List<String> VALUES_OPTIONS =
            List.of("--profile", "-f", "--under", "--set-json", "--set", "--set-string", "--set-file");

    private final Command command;
    private final ValuesOptions values;
    private final ValidationOptions validating;
    private final NamespaceClient client;
    private final String release;
    private GivenValues given;
    private Target target;

    ClusterRenderer(
            Command command,
            ValuesOptions values,
            ValidationOptions validating,
            NamespaceClient client,
            String release) {
        this.command = command;
        this.values = values;
        this.validating = validating;
        this.client = client;
        this.release = release;
    }

    @Override
    public boolean hasValues() {
        return values.used();
    }

    @Override
    public GivenValues values() {
        if (given == null) {
            given = values.given(command.environment.in());
        }
        return given;
    }

    @Override
    public Optional<String> options() {
        String options = VALUES_OPTIONS.stream()
                .flatMap(name -> command.spec.findOption(name).originalStringValues().stream()
                        .filter(value -> !value.isEmpty())
                        .map(value -> " " + name + " " + NamespaceClient.quoted(value)))
                .collect(Collectors.joining());
        boolean secret = options.contains(" --set")
                && !Secrets.in(values().merged(), ValuesSchema.load()).isEmpty();
        boolean lenient = command.spec.commandLine().getParseResult().hasMatchedOption("--lenient");
        return secret || values.readsStandardInput()
                ? Optional.empty()
                : Optional.of(options + (lenient ? " --lenient" : ""));
    }

    @Override
    public Rendering render(GivenValues wanted) {
        if (target == null) {
            target = new Target(release, client.namespace(), version(client.version()), true, client.apiVersions());
        }
        RenderedRelease rendered = RenderedRelease.of(target, wanted, false);
        Validation validation = validating.validation(target.kubeVersion().minor(), Optional.empty(), true);
        List<Finding> findings = new ArrayList<>(rendered.warnings());
        new OutputCheck().findings(validation, rendered).forEach(finding -> findings.add(atItsValue(finding)));
        return new Rendering(rendered.release(), rendered.manifests(), findings);
    }

    /** The manifests are in no file that the user could open. */
    private static Finding atItsValue(Finding finding) {
        String skip = finding.severity() == Severity.ERROR
                ? " To install it anyway, give --skip " + finding.rule() + "."
                : "";
        return new Finding(
                finding.rule(),
                finding.severity(),
                Objects.requireNonNullElse(finding.cause(), Position.of("values")),
                "",
                finding.subjectAndProblem(),
                finding.hint() + skip);
    }

    /** A version that redisha does not know stops nothing, since the cluster itself checks every object in a dry run. */
    private KubeVersion version(String text) {
        Consumer<KubeVersion> note = used ->
                command.err().println("redisha does not know Kubernetes " + text + " and validates for " + used + ".");
        try {
            return KubeVersion.parse(text, newer -> note.accept(KubeVersion.NEWEST));
        } catch (UserError older) {
            note.accept(KubeVersion.OLDEST);
            return KubeVersion.OLDEST;
        }
    }
}
