package redisha.validate.rule.ha;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;
import redisha.validate.rule.ha.Directives.Directive;
import redisha.yaml.Placeholder;

/** Passwords: every client has the one that it needs, and none is in plain text. */
final class PasswordRules {
    static final List<Rule> RULES = List.of(
            Releases.each("ha/master-auth-missing", PasswordRules::masterAuthMissing),
            new Rule("ha/literal-password", PasswordRules::literalPassword),
            Releases.each("ha/password-not-expanded", PasswordRules::passwordNotExpanded),
            SectionFaults.rule("ha/haproxy-does-not-log-in", PasswordRules::haproxyDoesNotLogIn));

    /** What is replaced by the password later, and the values of variables such as ALLOW_EMPTY_PASSWORD. */
    private static final Pattern NO_PASSWORD = Pattern.compile(
            "(replace|change)[-_]?(me|with|this|default)\\b.*|\\$\\w+|.*(\\$[{(]|\\{\\{|%\\[).*|<.*>|@.*@|%.*%|%s|_+.*_+|yes|no|true|false|",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private static final Pattern NAMED_PASSWORD =
            Pattern.compile("(?i)(.*_)?(REDISCLI_AUTH|AUTH|SENTINELAUTH|PASSWORD|PASSWD|MASTERAUTH|REQUIREPASS)");

    /** What follows {@code AUTH} in a check, to the end of the line that is sent. */
    private static final Pattern LOGIN = Pattern.compile("^AUTH (?:\\S+ )?\"?([^\\s\"]+)\"?\r\n");

    private static final Pattern CLI_OPTION =
            Pattern.compile("redis-cli\\b[^|;&]*?\\s(?:-a|--pass)\\s+[\"']?([^\\s\"'|;&]+)");

    /** What follows the name of a shell variable that gets a fixed text. Options and paths are no passwords. */
    private static final Pattern ASSIGNED = Pattern.compile(
            "=(?![\"']?[-/])(?:\"([^\"$`\\n]{4,})\"|'([^'\\n]{4,})'|([^\\s\"'$`;&|()]{4,}))(?=[\\s;&]|$)");

    private static final Pattern VARIABLE = Pattern.compile("\\$[{(]?([A-Za-z_]\\w*)(?::?[-=][^}]*)?[})]?");
    private static final Pattern EXPANDS =
            Pattern.compile("\\b(envsubst|eval|gomplate|dockerize|confd|perl|python3?)\\b");
    private static final Pattern REPLACES = Pattern.compile("\\b(sed|awk)\\b|\\$\\{\\w+/");

    private static void masterAuthMissing(Release release, Findings findings) {
        Optional<Directive> asked = release.redis().stream()
                .flatMap(server -> server.conf().last("requirepass").stream())
                .filter(line -> !line.argument(0).isEmpty())
                .findFirst();
        if (asked.isEmpty() || release.members() == 1) {
            return;
        }
        release.redis().stream()
                .filter(server -> server.conf().last("masterauth").isEmpty() && !isScripted(server, "masterauth"))
                .findFirst()
                .ifPresent(server -> findings.add(
                        server.conf().last("requirepass").orElse(asked.get()).field(),
                        "requirepass is set and masterauth is not, so no replica can copy"));
        release.sentinels().stream()
                .filter(server -> !server.conf().all().isEmpty()
                        && server.conf().last("sentinel auth-pass").isEmpty()
                        && !isScripted(server, "auth-pass"))
                .findFirst()
                .ifPresent(
                        server -> findings.add(
                                server.conf().all().get(0).field(),
                                "requirepass is set in redis.conf and sentinel auth-pass is not, so Sentinel cannot ask Redis"));
    }

    /** A script writes the line; one that changes a line that is there does not. */
    private static boolean isScripted(Server server, String directive) {
        Pattern writes =
                Pattern.compile("(?m)^(?!\\h*#)(?!.*\\bs[/|#,]\\^?(sentinel )?" + directive + ").*" + directive);
        return server.scripts().all().stream()
                // A script that searches for the line with the mark only renews its password.
                .filter(script -> !script.uses(".*replace-default-auth"))
                // redisha's write the line for an old pod whose values were forgotten, for the server of a backup,
                // and for the gate of a release without a password.
                .filter(script ->
                        !script.uses("_ACCESS_WRITTEN") && !script.name().matches("(backup|gate)\\.sh"))
                .anyMatch(script ->
                        script.uses(directive) && writes.matcher(script.text()).find());
    }

    private static void literalPassword(Input input, Findings findings) {
        for (Release release : Releases.in(input).releases()) {
            release.servers()
                    .flatMap(server -> server.conf().all().stream())
                    .filter(line -> isPassword(password(line)))
                    .forEach(line -> findings.add(line.field(), line.name() + " contains a password in plain text"));
            checkScripts(release, findings);
            release.workloads().stream()
                    .flatMap(workload -> workload.spec().allContainers().stream())
                    .flatMap(container -> container.handlers().values().stream())
                    .forEach(handler -> checkCommand(handler.at("exec", "command"), findings));
        }
        for (HaproxyPods proxy : Releases.in(input).haproxies()) {
            for (HaproxySection section : proxy.config().sections()) {
                section.checks("send", "send-lf").forEach(line -> {
                    Matcher login = LOGIN.matcher(line.word(2));
                    if (login.find() && isPassword(login.group(1))) {
                        findings.add(
                                line.field(),
                                "a check of " + section.name() + " logs in with a password in plain text");
                    }
                });
            }
        }
        Releases.workloads(input)
                .flatMap(workload -> workload.spec().allContainers().stream())
                .forEach(container -> checkEnvironment(container, findings));
    }

    private static void checkScripts(Release release, Findings findings) {
        Set<String> used = release.servers()
                .flatMap(server -> server.conf().all().stream())
                .flatMap(line -> VARIABLE.matcher(password(line)).results())
                .map(variable -> variable.group(1))
                .collect(Collectors.toSet());
        release.servers()
                .flatMap(server -> Stream.concat(
                        server.scripts().all().stream(),
                        server.workload().spec().allContainers().stream()
                                .flatMap(each -> Server.commandLine(each).stream())
                                .map(Script::of)))
                .distinct()
                .forEach(script -> checkScript(script, used, findings));
    }

    /** @param used the variables that become a password, whatever their names */
    private static void checkScript(Script script, Set<String> used, Findings findings) {
        for (Assignment set : script.shell().answer(Assignment.class, Assignment::ofPossiblePasswords)) {
            if (set.isNamedAsPassword || used.contains(set.name)) {
                findings.add(script.placeOf(set.start), "a script sets " + set.name + " to a password in plain text");
            }
        }
        script.matches("redis-cli", CLI_OPTION).stream()
                .filter(option -> !option.group().contains("\n")
                        && !option.group(1).matches(".*[$`].*")
                        && isPassword(option.group(1)))
                .forEach(option ->
                        findings.add(script.placeOf(option.start()), "redis-cli gets a password in plain text"));
    }

    /** A variable that gets a fixed text. */
    private record Assignment(String name, int start, boolean isNamedAsPassword) {
        static List<Assignment> ofPossiblePasswords(ShellText shell) {
            return shell.matches("=", ASSIGNED).stream()
                    .filter(value -> isPassword(value.group().replaceAll("^=[\"']?|[\"']$", "")))
                    .map(value -> before(value.start(), shell.text()))
                    .toList();
        }

        private static Assignment before(int equalsSign, String text) {
            int start = equalsSign;
            while (start > 0 && Character.isJavaIdentifierPart(text.charAt(start - 1))) {
                start--;
            }
            String name = text.substring(start, equalsSign);
            return new Assignment(
                    name,
                    start,
                    name.endsWith("_PASS") || NAMED_PASSWORD.matcher(name).matches());
        }
    }

    private static void passwordNotExpanded(Release release, Findings findings) {
        release.servers().forEach(server -> server.conf().all().forEach(line -> {
            Matcher variable = VARIABLE.matcher(password(line));
            if (variable.matches() && isVerbatim(server, line) && !mayBeReplaced(server, line, variable.group(1))) {
                findings.add(
                        line.field(),
                        line.name() + " has a variable that nothing expands, so its name is the password");
            }
        }));
    }

    /** The line is in a file or an argument, or a script quotes it so that the shell expands nothing. */
    private static boolean isVerbatim(Server server, Directive line) {
        String path = line.field().path();
        if (line.field().manifest().kind().equals("ConfigMap")) {
            if (line.everywhere() || path.endsWith(".conf")) {
                return true;
            }
        } else if (password(line).startsWith("$(")) {
            // The kubelet expands this form in commands.
            return false;
        } else if (line.everywhere()) {
            return path.matches(".*\\.(args|command)\\[\\d+]");
        }
        String text = line.name() + " " + String.join(" ", line.arguments());
        return server.mentions("echo '" + text + "'");
    }

    private static boolean mayBeReplaced(Server server, Directive line, String variable) {
        if (line.everywhere() && line.field().manifest() == server.workload().manifest()) {
            // No script edits an argument.
            return false;
        }
        String directive = line.name().replace("sentinel ", "");
        return !server.isKnown()
                || server.conf()
                        .last(line.name())
                        .filter(last -> !password(last).equals(password(line)) || !isVerbatim(server, last))
                        .isPresent()
                || server.workload().spec().initContainers().stream()
                        .anyMatch(each -> each.words().isEmpty())
                || server.starting().anyMatch(script -> script.find(EXPANDS).isPresent())
                || server.starting().anyMatch(script -> script.find(REPLACES).isPresent())
                        && (server.mentions(variable) || server.mentions(directive));
    }

    /** The password that a line sets, empty when it sets none. */
    private static String password(Directive line) {
        return switch (line.name()) {
            case "requirepass", "masterauth", "sentinel sentinel-pass" -> line.argument(0);
            case "sentinel auth-pass" -> line.argument(1);
            case "user" ->
                line.arguments().stream()
                        .filter(rule -> rule.startsWith(">"))
                        .map(rule -> rule.substring(1))
                        .filter(PasswordRules::isPassword)
                        .findFirst()
                        .orElse("");
            default -> "";
        };
    }

    private static boolean isPassword(String text) {
        return !NO_PASSWORD.matcher(text).matches() && !Placeholder.isIn(text);
    }

    private static void checkEnvironment(Container container, Findings findings) {
        for (Field variable : container.at("env").items()) {
            String name = variable.at("name").textOrEmpty();
            Field value = variable.at("value");
            if (NAMED_PASSWORD.matcher(name).matches() && isPassword(value.textOrEmpty())) {
                findings.add(value, name + " of " + container.name() + " contains a password in plain text");
            }
        }
    }

    private static void checkCommand(Field command, Findings findings) {
        CLI_OPTION
                .matcher(String.join(" ", command.words()))
                .results()
                .filter(option -> isPassword(option.group(1)))
                .forEach(option -> findings.add(command.items().get(0), "redis-cli gets a password in plain text"));
    }

    private static void haproxyDoesNotLogIn(HaproxyPods proxy, SectionFaults faults) {
        proxy.release().ifPresent(release -> {
            checkLogin(proxy.config().redis(), release.redis(), "redis.conf", faults);
            checkLogin(proxy.config().votes(), release.sentinels(), "sentinel.conf", faults);
        });
    }

    private static void checkLogin(
            Stream<HaproxySection> sections, List<Server> servers, String file, SectionFaults faults) {
        boolean asks = servers.stream()
                .anyMatch(server -> !server.conf().text("requirepass").isEmpty());
        sections.filter(section -> asks && !section.logsIn())
                .forEach(section -> faults.add(
                        section, section.field(), "the check does not log in, and " + file + " asks for a password"));
    }
}
