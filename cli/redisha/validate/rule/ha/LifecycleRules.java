package redisha.validate.rule.ha;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Threshold;
import redisha.redis.RedisConf;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;

/** Probes and lifecycle hooks of Redis and Sentinel, and the processes that they leave behind. */
final class LifecycleRules {
    static final List<Rule> RULES = List.of(
            Releases.eachRedis("ha/liveness-kills-loading", LifecycleRules::livenessKillsLoading),
            Releases.eachRedis("ha/startup-budget-too-short", LifecycleRules::startupBudgetTooShort),
            Releases.eachSentinel("ha/sentinel-ready-too-early", LifecycleRules::sentinelReadyTooEarly),
            Releases.eachRedis("ha/redis-without-pre-stop", LifecycleRules::redisWithoutPreStop),
            Releases.eachSentinel("ha/sentinel-without-pre-stop", LifecycleRules::sentinelWithoutPreStop),
            Releases.eachRedis("ha/hand-over-without-pause", LifecycleRules::handOverWithoutPause),
            Releases.eachServer("ha/pre-stop-needs-bash", LifecycleRules::preStopNeedsBash),
            Releases.eachServer("ha/sentinel-reset-in-hook", LifecycleRules::sentinelResetInHook),
            Releases.eachRedis("ha/grace-too-short", LifecycleRules::graceTooShort),
            Releases.eachServer("ha/probes-leave-zombies", LifecycleRules::probesLeaveZombies));

    private static final Pattern WANTS_PONG = Pattern.compile("PONG");
    private static final List<String> FORGIVING = List.of("LOADING", "MASTERDOWN");

    private static final Pattern OWN_STARTUP = Pattern.compile("sh /health/redis_readiness\\.sh startup (\\d{1,10})");

    private static final Pattern ASKED =
            Pattern.compile("(?i)sentinel\"?\\s+\"?(ckquorum|masters?|replicas|slaves|sentinels)\\b");

    private static final Pattern ONLY_SLEEPS = Pattern.compile("(\\S*sh -c )?(\\S*/)?sleep \\d+[smh]?;?");

    private static final Pattern FAILOVER = Pattern.compile("(?i)sentinel\"?\\s+\"?failover\\b(?![^\n]*coordinated)");
    private static final Pattern PAUSE = Pattern.compile("(?i)client\"?\\s+\"?pause\\b");

    private static final Pattern TRAP =
            Pattern.compile("trap ['\"]?(?!exit\\b)(\\w[\\w-]*)(?:[ ;][^'\"\n]*)?['\"]? [A-Z ]*\\bTERM\\b");

    /** The last word of a command in the background, and the variable with its process id. */
    private static final Pattern JOB = Pattern.compile("(?<![\\w-])([\\w-]++)\\)? &\\s++(\\w++)=\\$!");

    private static final Pattern DOUBLE_BRACKET = Pattern.compile("(^|[\\s;&|(!])\\[\\[\\s");
    private static final Pattern BASH = Pattern.compile("(.*/)?bash");
    private static final Pattern FOR_BASH = Pattern.compile("#!.*\\bbash\\b");
    private static final Pattern SHELL = Pattern.compile("(.*/)?(sh|dash|ash)");

    private static final Pattern RESET = Pattern.compile("sentinel\\s+reset\\b", Pattern.CASE_INSENSITIVE);

    /** Redis and Valkey on Alpine, in any registry. */
    private static final Pattern HAS_BUSYBOX = Pattern.compile("(.*/)?(redis|valkey):[^/]*alpine[^/]*");

    private static final Pattern SERVER = Pattern.compile("(.*/)?(redis|valkey)-(server|sentinel)");
    /** A script runs the server with exec, or makes it the arguments that it runs so. */
    private static final Pattern BECOMES_SERVER = Pattern.compile(
            "\\b(exec|set --(?=(?s:.*)\\bexec \"\\$@\"))\\s+(\\S*/)?(redis|valkey)-(server|sentinel)\\b");

    private static final Pattern TIMEOUT = Pattern.compile(
            "(?m)(^|[;&|(`!]|\\b(then|do|else|if|while|until|exec)\\s)\\s*(\\w+=\\S*\\s+)*timeout\\s+(-s\\s+[A-Z]+\\s+|-\\S+\\s+)*[\"$\\d]");

    private LifecycleRules() {}

    private static void livenessKillsLoading(Server redis, Release release, Findings findings) {
        Field probe = redis.container().at("livenessProbe");
        List<Script> run = redis.scripts().run(probe.at("exec", "command").items());
        if (run.stream().anyMatch(script -> FORGIVING.stream().anyMatch(script::uses))) {
            return;
        }
        run.stream()
                .flatMap(script -> script.find(WANTS_PONG).stream())
                .findFirst()
                .ifPresent(field -> findings.add(
                        redis.container().at("startupProbe").exists() ? Severity.INFO : Severity.WARNING,
                        field,
                        "the liveness probe requires PONG, which Redis does not answer while it loads",
                        "Accept LOADING and MASTERDOWN as well as PONG."));
    }

    private static void startupBudgetTooShort(Server redis, Release release, Findings findings) {
        Field startup = redis.container().at("startupProbe");
        Field probe = startup.exists() ? startup : redis.container().at("livenessProbe");
        long budget = probe.at("initialDelaySeconds").integer().orElse(0)
                + probe.at("periodSeconds").integer().orElse(10)
                        * probe.at("failureThreshold").integer().orElse(3);
        long limit = Bytes.ofQuantity(redis.container().at("resources", "limits", "memory"))
                .orElse(0);
        long maxmemory = RedisConf.bytes(redis.conf().text("maxmemory")).orElse(0);
        long data = maxmemory > 0 ? maxmemory : limit;
        long needed = data / Threshold.LOADED_BYTES_PER_SECOND.value();
        if (probe.exists() && needed > budget && !passesWhileLoading(probe)) {
            findings.add(
                    probe,
                    "Redis is killed after " + budget + " s of starting, and " + Bytes.mebibytes(data) + " take some "
                            + needed + " s to load",
                    "Allow " + needed + " s: periodSeconds x failureThreshold.");
        }
    }

    /** redisha's own startup probe does, if it gets the number of tries that its command names. */
    private static boolean passesWhileLoading(Field probe) {
        Matcher own =
                OWN_STARTUP.matcher(String.join(" ", probe.at("exec", "command").words()));
        return own.matches()
                && Long.parseLong(own.group(1))
                        <= probe.at("failureThreshold").integer().orElse(3);
    }

    private static void sentinelReadyTooEarly(Server sentinel, Release release, Findings findings) {
        Field probe = sentinel.container().at("readinessProbe");
        List<Script> run = sentinel.scripts().run(probe.at("exec", "command").items());
        // A program that is not in the input may ask anything.
        boolean known = !probe.at("exec").exists() || run.stream().anyMatch(script -> script.uses("-cli"));
        boolean asks = run.stream().anyMatch(script -> script.find(ASKED).isPresent());
        boolean knowsAll = sentinel.scripts().all().stream().anyMatch(script -> script.uses("sentinel known-replica"));
        if (release.members() > 1
                && known
                && !asks
                && !knowsAll
                && OverlayRules.missingScripts(sentinel.workload(), findings).isEmpty()) {
            findings.add(probe, "Sentinel is ready as soon as it answers, even if it does not know all members");
        }
    }

    private static void redisWithoutPreStop(Server redis, Release release, Findings findings) {
        Field hook = redis.container().at("lifecycle", "preStop");
        if (release.members() > 1 && !hook.exists()) {
            findings.add(hook, "the container of Redis has no preStop hook, so a stopping master does not hand over");
        } else if (release.members() > 1 && onlySleeps(hook)) {
            findings.add(hook, "the preStop hook of Redis only sleeps and does not hand over");
        }
    }

    private static boolean onlySleeps(Field hook) {
        String command = String.join(" ", hook.at("exec", "command").words()).strip();
        return hook.at("sleep").exists() || ONLY_SLEEPS.matcher(command).matches();
    }

    private static void sentinelWithoutPreStop(Server sentinel, Release release, Findings findings) {
        Field hook = sentinel.container().at("lifecycle", "preStop");
        boolean handsOver = release.redis().stream()
                .filter(redis -> redis.workload() == sentinel.workload())
                .anyMatch(redis -> redis.container().at("lifecycle", "preStop").exists());
        if (release.members() > 1 && handsOver && !hook.exists()) {
            findings.add(hook, "the container of Sentinel has no preStop hook, so it stops before Redis hands over");
        }
    }

    private static void handOverWithoutPause(Server redis, Release release, Findings findings) {
        if (release.members() == 1) {
            return;
        }
        List<Script> hook = redis.hook(redis.container(), "preStop");
        if (hook.stream().noneMatch(script -> script.find(PAUSE).isPresent())) {
            hook.stream()
                    .flatMap(script -> script.find(FAILOVER).stream())
                    .findFirst()
                    .ifPresent(field ->
                            findings.add(field, "the preStop hook asks for a failover while clients keep writing"));
        }
        for (Container container : redis.workload().spec().containers()) {
            List<ScriptPart> atEnd = calledAtEnd(redis.runBy(container));
            if (atEnd.stream().noneMatch(part -> part.find(PAUSE).isPresent())) {
                atEnd.stream()
                        .flatMap(part -> part.find(FAILOVER).stream())
                        .findFirst()
                        .ifPresent(field -> findings.add(
                                field,
                                "when the pod stops, " + container.name()
                                        + " asks for a failover while clients keep writing"));
            }
        }
    }

    /** A trap may leave the work to a job, and only wait for that. */
    private static List<ScriptPart> withAwaitedJobs(List<ScriptPart> called, List<Script> files) {
        Stream<ScriptPart> jobs = files.stream()
                .filter(script -> script.uses("=$!"))
                .flatMap(script -> script.matches(JOB).stream())
                .filter(job -> called.stream().anyMatch(part -> part.uses("wait \"$" + job.group(2) + '"')))
                .flatMap(job -> ScriptPart.calledBy(job.group(1), files).stream());
        return Stream.concat(called.stream(), jobs).toList();
    }

    /** What scripts call when they get the signal to stop. */
    private static List<ScriptPart> calledAtEnd(List<Script> run) {
        List<Script> files = run.stream().filter(script -> !script.isCommand()).toList();
        return files.stream()
                .flatMap(script -> script.matches("trap ", TRAP).stream())
                .findFirst()
                .map(trap -> withAwaitedJobs(ScriptPart.calledBy(trap.group(1), files), files))
                .orElse(List.of());
    }

    private static void preStopNeedsBash(Server server, Release release, Findings findings) {
        Container container = server.container();
        List<Field> command =
                container.at("lifecycle", "preStop", "exec", "command").items();
        if (command.isEmpty()) {
            return;
        }
        String program = command.get(0).textOrEmpty();
        List<Script> run = server.hook(container, "preStop");
        String image = container.image();
        boolean busybox = image.contains("alpine") || image.contains("busybox");
        if (busybox && (BASH.matcher(program).matches() || isWrittenForBash(program, run))) {
            findings.add(command.get(0), "this preStop hook is run by bash, which " + image + " does not have");
        }
        // The shell of BusyBox has [[.
        if (!busybox && SHELL.matcher(program).matches()) {
            run.stream()
                    .flatMap(script -> script.find(DOUBLE_BRACKET).stream())
                    .forEach(field -> findings.add(field, program + " runs this preStop hook, which uses [["));
        }
    }

    /** A script that is run by itself is run by what its first line names. */
    private static boolean isWrittenForBash(String program, List<Script> run) {
        return run.stream()
                .filter(script -> !script.name().isEmpty() && program.endsWith("/" + script.name()))
                .anyMatch(script -> FOR_BASH.matcher(script.text()).lookingAt());
    }

    private static void sentinelResetInHook(Server server, Release release, Findings findings) {
        for (Container container : server.workload().spec().allContainers()) {
            for (String hook : List.of("postStart", "preStop")) {
                for (Script script : server.hook(container, hook)) {
                    Stream.of("sentinel", "SENTINEL")
                            .flatMap(begin -> script.matches(begin, RESET).stream())
                            .forEach(reset -> findings.add(
                                    script.placeOf(reset.start()),
                                    hook + " of " + container.name() + " resets a Sentinel each time"));
                }
            }
        }
    }

    private static void graceTooShort(Server redis, Release release, Findings findings) {
        Field grace = redis.workload().spec().at("terminationGracePeriodSeconds");
        long given = grace.integer().orElse(30);
        long hook = redis.scripts().seconds(redis.hook(redis.container(), "preStop"));
        long stop = redis.conf().number("shutdown-timeout").orElse(10);
        if (release.members() > 1 && given < hook + stop) {
            findings.add(
                    grace,
                    "the grace period is " + given + " s, the preStop hook may take " + hook + " s and Redis another "
                            + stop + " s",
                    "Write " + (hook + stop + 10) + ".");
        }
    }

    private static void probesLeaveZombies(Server server, Release release, Findings findings) {
        Field pod = server.workload().spec();
        if (pod.at("shareProcessNamespace").isTrue() || pod.at("hostPID").isTrue()) {
            return;
        }
        // Sentinel asks for the exit code, and logs that it does.
        timeoutInProbe(server)
                .ifPresent(field -> findings.add(
                        server.isSentinel() ? Severity.INFO : Severity.WARNING,
                        field,
                        server.isSentinel()
                                ? "a probe of Sentinel calls BusyBox's timeout, and Sentinel logs a warning about the"
                                        + " process that this leaves each time"
                                : "a probe of Redis calls BusyBox's timeout, which leaves a dead process each time"));
    }

    private static Optional<Field> timeoutInProbe(Server server) {
        Container container = server.container();
        if (!HAS_BUSYBOX.matcher(container.image()).matches() || !startsWithServer(server)) {
            return Optional.empty();
        }
        // The startup probe ends soon.
        return Stream.of("livenessProbe", "readinessProbe")
                .map(probe -> container.at(probe, "exec", "command").items())
                .flatMap(command -> timeout(command, server).stream())
                .findFirst();
    }

    /** The server is the first process of the container. The entrypoint of the images becomes the program that it is given. */
    private static boolean startsWithServer(Server server) {
        Container container = server.container();
        List<Field> words = Server.commandLine(container);
        String program = words.isEmpty() ? "redis-server" : words.get(0).textOrEmpty();
        return SERVER.matcher(program).matches()
                || !container.at("command").exists() && program.endsWith(".conf")
                || SHELL.matcher(program).matches()
                        && server.run().stream()
                                .anyMatch(script -> script.find(BECOMES_SERVER).isPresent());
    }

    /** Where a command calls {@code timeout}, in its own words or in the scripts that it runs. */
    private static Optional<Field> timeout(List<Field> command, Server server) {
        if (!command.isEmpty() && command.get(0).textOrEmpty().matches("(.*/)?timeout")) {
            return Optional.of(command.get(0));
        }
        // Most releases do not use the word, and looking for it is much faster than the rest.
        if (server.scripts().run(command).stream().noneMatch(script -> script.uses("timeout "))) {
            return Optional.empty();
        }
        return ScriptPart.calledBy(command, server.scripts()).stream()
                .filter(part -> part.uses("timeout"))
                .flatMap(part -> part.find(TIMEOUT).stream())
                .findFirst();
    }
}
