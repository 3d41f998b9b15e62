package redisha.command;

import static redisha.command.Options.flag;
import static redisha.command.Options.repeated;
import static redisha.command.Options.single;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import redisha.chart.Chart;
import redisha.chart.ChartFiles;
import redisha.chart.ChartMaker;
import redisha.chart.ChartRequest;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.KubeVersion;
import redisha.model.Target;
import redisha.update.Update.Purpose;
import redisha.values.GivenValues;
import redisha.values.VitalKeys;

/** {@code redisha chart}: values in, a Helm chart out. */
final class ChartCommand extends Command {
    /** The only chart whose releases can be taken over. */
    private static final String ADOPTABLE = "redis-ha";

    private final ValuesOptions values = new ValuesOptions();

    /** This release is validated for all: others differ from it only in their names. */
    private final TargetOptions target = new TargetOptions();

    private Path outputDir;
    private boolean packaged;
    private String name;
    private String version;
    private String appVersion;
    private Set<String> frozen = new LinkedHashSet<>();
    private String adopted;
    private final InstalledManifests from = new InstalledManifests();
    private final OutputCheck check = new OutputCheck();

    ChartCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha chart -f values.yaml -d out/",
                "  helm install cache out/redis-ha -n prod",
                "",
                "  redisha chart -f values.yaml --package --chart-version 1.4.0 -d out/",
                "  helm push out/redis-ha-1.4.0.tgz oci://registry.example.com/charts",
                "",
                "Your values become the defaults of the chart. Every key can still be set at the install, unless you"
                        + " freeze it.");
        target.addNameTo(this);
        values.addTo(this);
        add(single(Path.class, given -> outputDir = given, "-d", "--output-dir")
                .paramLabel("DIR")
                .defaultValue(".")
                .description(
                        "Write the chart into this folder, in a folder with its name. Default: the current folder."));
        add(flag(given -> packaged = given, "--package").description("Write NAME-VERSION.tgz instead of a folder."));
        add(single(String.class, given -> name = given, "--name")
                .paramLabel("NAME")
                .defaultValue("redis-ha")
                .description("Name of the chart. Default: ${DEFAULT-VALUE}."));
        add(single(String.class, given -> version = given, "--chart-version")
                .paramLabel("VERSION")
                .defaultValue("0.1.0")
                .description("Semantic version of the chart. Default: ${DEFAULT-VALUE}."));
        add(single(String.class, given -> appVersion = given, "--app-version")
                .paramLabel("TEXT")
                .defaultValue("")
                .description("Version of what the chart installs. Default: the tag of the Redis image."));
        add(repeated(String.class, given -> frozen = new LinkedHashSet<>(given), "--freeze")
                .paramLabel("KEY")
                .splitRegex(",")
                .description("Do not let this key be changed at the install; may be repeated."));
        add(single(String.class, given -> adopted = given, "--adopt")
                .paramLabel("CHART")
                .description("Keep the immutable fields of an installed release of this chart, so that"
                        + " 'helm upgrade' can take it over. Possible for: " + ADOPTABLE + "."));
        from.addTo(this, InstalledManifests.KEEP);
        check.addTo(this);
    }

    @Override
    public Integer call() {
        if (adopted != null && !adopted.equals(ADOPTABLE)) {
            throw new UserError(
                    "--adopt " + adopted + ": releases of that chart cannot be taken over", "Use " + ADOPTABLE + ".");
        }
        if (adopted != null) {
            values.assume(VitalKeys.ALLOW_HALF + "=true");
        }
        from.read(environment.in(), values, values.readsStandardInput());
        Target installed = target.target();
        GivenValues given = from.kept(installed, values.given(environment.in()));
        List<Finding> warnings = new ArrayList<>();
        Chart chart = ChartMaker.make(
                new ChartRequest(
                        name,
                        version,
                        appVersion,
                        given.beforeShortKeys(),
                        frozen,
                        KubeVersion.NEWEST,
                        adopted != null),
                warnings);
        warnings.forEach(warning -> err().println(warning.text()));
        List<Finding> findings = check.findings(
                check.validation(KubeVersion.NEWEST.minor(), true),
                from.judged(RenderedRelease.of(installed, given, false), Purpose.CHART));
        findings.forEach(finding -> err().println(finding.shortText()));
        if (check.refuses(findings, warnings)) {
            err().println("redisha: no chart was written. To see how to fix this, run 'redisha validate' with the same"
                    + " values.");
            return ExitCode.FINDINGS;
        }
        out().println(packaged ? ChartFiles.archive(outputDir, chart) : ChartFiles.folder(outputDir, chart));
        return ExitCode.FINE;
    }
}
