package redisha.command;

import static redisha.command.Options.argument;
import static redisha.command.Options.single;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import redisha.check.Checks;
import redisha.convert.Conversion;
import redisha.finding.Finding;
import redisha.finding.Secret;
import redisha.finding.UserError;
import redisha.manifest.KubeVersion;
import redisha.model.Target;
import redisha.values.GivenValues;

/** {@code redisha convert}: values of another chart in, values of redisha out. */
final class ConvertCommand extends Command {
    private String file;
    private String under;
    private String chart;

    ConvertCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha convert bitnami-values.yaml > values.yaml",
                "  redisha convert umbrella-values.yaml --under redis > values.yaml",
                "  helm get values cache -n prod -o yaml | redisha convert - > values.yaml",
                "",
                "Knows the redis and valkey charts of Bitnami and CloudPirates, and the official Valkey chart. Comments in the"
                        + " output say which Secrets you need and what is not converted.");
        add(argument(String.class, given -> file = given)
                .paramLabel("FILE")
                .required(true)
                .description("Values file of the other chart, '-' for standard input."));
        add(single(String.class, given -> under = given, "--under")
                .paramLabel("KEY")
                .defaultValue("")
                .description("Use only the values below this key, as for a subchart."));
        add(
                single(String.class, given -> chart = given, "--chart")
                        .paramLabel("NAME")
                        .defaultValue("")
                        .description(
                                "The chart, if the file does not show it: bitnami, bitnami-valkey, cloudpirates, cloudpirates-valkey or valkey."));
    }

    @Override
    public Integer call() {
        Conversion conversion = new Conversion(file, environment.in(), under, chart);
        while (!renders(conversion)) {}
        conversion.warnings().forEach(warning -> err().println(warning.text()));
        out().print(conversion.text());
        return ExitCode.FINE;
    }

    /** Renders the result. If something in it makes no sense, that is left out, and the answer is false. */
    private static boolean renders(Conversion conversion) {
        // The user fills in the secrets that the result hides.
        byte[] values = conversion.text().replace(Secret.MASK, "hidden").getBytes(StandardCharsets.UTF_8);
        Target target = new Target("redis-ha", "default", KubeVersion.NEWEST, Set.of());
        try {
            GivenValues given = new ValuesOptions().withFile("-", new ByteArrayInputStream(values));
            RenderedRelease release = RenderedRelease.of(target, given, false);
            List<Finding> mistakes = release.warnings().stream()
                    .filter(finding -> !Checks.isAboutAHalf(finding))
                    .toList();
            if (conversion.leaveOut(mistakes)) {
                return false;
            }
            OutputCheck check = new OutputCheck();
            List<Finding> findings = check.findings(check.validation(KubeVersion.NEWEST.minor(), true), release);
            if (conversion.leaveOutOfPods(
                    findings.stream().filter(check::refuses).toList())) {
                return false;
            }
            conversion.mention(findings);
            return true;
        } catch (UserError refused) {
            if (conversion.leaveOut(refused.findings())) {
                return false;
            }
            throw refused;
        }
    }
}
