package redisha.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import redisha.render.Renderer;
import redisha.validate.Validation;

/**
 * The verbs in the order of the help. A verb's class is loaded when the command line uses it: the options of all verbs, with
 * the classes behind them, would slow down every short run.
 */
enum Verb {
    RENDER(
            "render",
            Group.MAIN,
            "Render the Kubernetes manifests of a release.",
            "--values --set --namespace --profile --output-dir --from"),
    VALIDATE(
            "validate",
            Group.MAIN,
            "Find what Kubernetes would reject and what would prevent a failover.",
            "--values --set --namespace --fail-on --output --kube-version"),
    CAPACITY(
            "capacity",
            Group.MAIN,
            "Check whether a cluster has room for a release.",
            "--values --set --namespace --nodes --context --require"),
    CHECK(
            "check",
            Group.CHECKS,
            "Run render, validate and capacity in one step.",
            "--values --set --namespace --nodes --context --require --fail-on --output"),
    DRILL(
            "drill",
            Group.CHECKS,
            "Test failovers: break a release on this machine, under load.",
            "--values --set --scenario --list --runs --live --namespace --output"),
    DRILL_INSIDE(
            DrillInsideCommand.NAME,
            Group.HIDDEN,
            "Run the part of a drill that needs namespaces. 'redisha drill' starts it."),
    POSTRENDER(
            "postrender",
            Group.CHECKS,
            "Validate the manifests that Helm is about to install, and pass them on unchanged."),
    RULES("rules", Group.CHECKS, "List the rules of validate, or explain a rule."),
    STATUS(
            "status",
            Group.RUNNING,
            "Show the health of a running release, and how to fix it.",
            "--namespace --context --watch --output"),
    BACKUP(
            "backup",
            Group.RUNNING,
            "Save the data of a release to a file, or list its backups.",
            "--namespace --to --list"),
    RESTORE(
            "restore",
            Group.RUNNING,
            "Replace the data of a release with a backup.",
            "--namespace --from --from-backup"),
    MOVE(
            "move",
            Group.RUNNING,
            "Move from a running Redis to a release, without losing data.",
            "--to --namespace --values --switch --back --finish"),
    CHART(
            "chart",
            Group.VALUES,
            "Write a Helm chart that installs what render prints.",
            "--values --set --output-dir --package --name --chart-version"),
    VALUES(
            "values",
            Group.VALUES,
            "Print the merged values of a release.",
            "--values --set --profile --origins --defaults"),
    EXPLAIN("explain", Group.VALUES, "Explain a key of the values."),
    PROFILES("profiles", Group.VALUES, "List the profiles, or print a profile."),
    CONVERT("convert", Group.VALUES, "Translate the values of another Redis chart."),
    SCHEMA("schema", Group.VALUES, "Print the JSON Schema of the values (draft-07)."),
    COMPLETION("completion", Group.SHELL, "Print a script that completes commands and options in your shell."),
    COMPLETE("__complete", Group.HIDDEN, "");

    /** The lists of commands in the help, in their order. */
    enum Group {
        MAIN("Main commands"),
        CHECKS("More checks"),
        RUNNING("A release in a cluster"),
        VALUES("Charts and values"),
        SHELL("Your shell"),
        HIDDEN("");

        final String heading;

        Group(String heading) {
            this.heading = heading;
        }
    }

    /** What users of helm and kubectl type. */
    private static final Map<String, String> OF_HELM =
            Map.of("template", "render", "lint", "validate", "version", "--version");

    final String word;
    final Group group;
    final String header;
    private final String usualOptions;

    Verb(String word, Group group, String header) {
        this(word, group, header, "");
    }

    /** @param usualOptions the names of the options that the help lists first, with blanks between them */
    Verb(String word, Group group, String header, String usualOptions) {
        this.word = word;
        this.group = group;
        this.header = header;
        this.usualOptions = usualOptions;
    }

    /** The options that most runs of a command need. A command with few options singles out none. */
    static List<OptionSpec> usualOptions(CommandSpec spec) {
        return Arrays.stream(values())
                .filter(verb -> verb.word.equals(spec.name()) && !verb.usualOptions.isEmpty())
                .flatMap(verb -> Arrays.stream(verb.usualOptions.split(" ")))
                .map(spec::findOption)
                .toList();
    }

    static List<OptionSpec> otherOptions(CommandSpec spec) {
        List<OptionSpec> others = new ArrayList<>(spec.options());
        others.removeAll(usualOptions(spec));
        return others;
    }

    /** The arguments in words of redisha: {@code template} is render, and {@code help render} is {@code render --help}. */
    static String[] translated(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        boolean help = args.length > 0 && args[0].equals("help");
        if (help) {
            words.remove(0);
            words.add("--help");
        }
        if (!words.isEmpty()) {
            words.set(0, OF_HELM.getOrDefault(words.get(0), words.get(0)));
        }
        return words.toArray(String[]::new);
    }

    /**
     * Loads the rules and templates of {@code render} on another processor, which is idle while picocli starts. The command
     * loads what is missing itself, and reports what goes wrong.
     */
    static void preload(String... args) {
        if (args.length > 0 && args[0].equals(RENDER.word)) {
            boolean validates = !List.of(args).contains("--no-validate");
            CompletableFuture.runAsync(() -> {
                Renderer.loadTemplates();
                if (validates) {
                    Validation.loadRules();
                }
            });
        }
    }

    /** Adds the verb that the arguments begin with; if there is none, the names and headers of all verbs. */
    static void addUsed(CommandLine program, Environment environment, String... args) {
        String first = Arrays.stream(args)
                .filter(arg -> !arg.startsWith("-"))
                .findFirst()
                .orElse("");
        Optional<Verb> used =
                Arrays.stream(values()).filter(verb -> verb.word.equals(first)).findFirst();
        boolean fromFile = first.startsWith("@");
        if (fromFile
                || used.filter(verb -> verb == COMPLETION || verb == COMPLETE).isPresent()) {
            addAll(program, environment);
        } else if (used.isPresent()) {
            used.get().add(program, used.get().command(environment).spec);
        } else {
            for (Verb verb : values()) {
                verb.add(program, CommandSpec.create());
            }
        }
    }

    /** Adds all verbs with their options. */
    static void addAll(CommandLine program, Environment environment) {
        for (Verb verb : values()) {
            verb.add(program, verb.command(environment).spec);
        }
    }

    private void add(CommandLine program, CommandSpec spec) {
        spec.usageMessage()
                .header(header)
                .hidden(group == Group.HIDDEN)
                .parameterListHeading("%n")
                .optionListHeading("%nOptions:%n")
                .abbreviateSynopsis(true)
                .sortOptions(false);
        program.getCommandSpec().addSubcommand(word, spec);
    }

    private Command command(Environment environment) {
        return switch (this) {
            case RENDER -> new RenderCommand(environment);
            case VALIDATE -> new ValidateCommand(environment);
            case CAPACITY -> new CapacityCommand(environment);
            case CHECK -> new CheckCommand(environment);
            case CHART -> new ChartCommand(environment);
            case DRILL -> new DrillCommand(environment);
            case STATUS -> new StatusCommand(environment);
            case MOVE -> new MoveCommand(environment);
            case BACKUP -> new BackupCommand(environment);
            case RESTORE -> new RestoreCommand(environment);
            case DRILL_INSIDE -> new DrillInsideCommand(environment);
            case POSTRENDER -> new PostrenderCommand(environment);
            case RULES -> new RulesCommand(environment);
            case VALUES -> new ValuesCommand(environment);
            case CONVERT -> new ConvertCommand(environment);
            case EXPLAIN -> new ExplainCommand(environment);
            case SCHEMA -> new SchemaCommand(environment);
            case PROFILES -> new ProfilesCommand(environment);
            case COMPLETION -> new CompletionCommand(environment);
            case COMPLETE -> new CompleteCommand(environment);
        };
    }
}
