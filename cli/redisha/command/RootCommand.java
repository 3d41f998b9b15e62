package redisha.command;

import static redisha.command.Options.flag;

import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ScopeType;
import redisha.model.Release;
import redisha.validate.schema.KubernetesSchemas;

/** {@code redisha} without a verb: help and version. */
final class RootCommand extends Command {

    RootCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha render > manifests.yaml",
                "  redisha validate manifests.yaml",
                "  redisha capacity --manifests manifests.yaml --nodes 3",
                "",
                "'redisha COMMAND --help' shows the examples and options of a command.");
        spec.usageMessage()
                .header("Highly available Redis on Kubernetes, from one small values file.")
                .synopsisSubcommandLabel("COMMAND")
                .optionListHeading("%nOptions:%n")
                .footerHeading("%n")
                .footer("Exit codes: 0 success, 1 problems found, 2 change something first, 3 a bug in redisha.");
        spec.name("redisha").versionProvider(new Version());
        add(flag(given -> {}, "-h", "--help")
                .usageHelp(true)
                .scopeType(ScopeType.INHERIT)
                .description("Print this help."));
        add(flag(given -> {}, "-V", "--version").versionHelp(true).description("Print the version."));
    }

    @Override
    public Integer call() {
        spec.commandLine().usage(err());
        return ExitCode.USER;
    }

    /** The version of the jar, or {@code dev} outside a jar; then the versions of Java, Kubernetes and the chart. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String built = Version.class.getPackage().getImplementationVersion();
            return new String[] {
                "redisha " + (built == null ? "dev" : built),
                "Java ${sys:java.runtime.version}",
                "Kubernetes schemas 1." + KubernetesSchemas.OLDEST_MINOR + " to 1." + KubernetesSchemas.NEWEST_MINOR,
                "values of the redis-ha chart " + Release.CHECKED_CHART
            };
        }
    }
}
