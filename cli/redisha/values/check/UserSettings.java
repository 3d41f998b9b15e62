package redisha.values.check;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.yaml.Tree;

/** The users in {@code acl}, and the overlap of passwords. No message repeats a rule, which might be a password. */
record UserSettings(CheckedValues values) {
    private static final String USERS = "acl.users";
    private static final String DEFAULT_USER = "acl.defaultUser";
    private static final String OVERLAP = "authOverlapSeconds";
    private static final int SAFE_OVERLAP = 180;

    void check() {
        if (values.merged().integer(OVERLAP) < SAFE_OVERLAP) {
            values.add(
                    Severity.WARNING,
                    OVERLAP,
                    "may be over before HAProxy's pods see a changed Secret, and they refuse clients until they do",
                    "Give at least " + SAFE_OVERLAP + ".");
        }
        if (!values.isOn(USERS)) {
            if (!values.isOn(DEFAULT_USER)) {
                values.error(DEFAULT_USER, "is false, and there is no other user", "Add one to acl.users.");
            }
            return;
        }
        ServerSettings redis = new ServerSettings(values, "redis");
        checkOtherSettings();
        Set<String> names = new HashSet<>();
        redis.named("user").forEach(setting -> names.add(setting.line().argument(0)));
        List<Tree> users = values.merged().items(USERS);
        for (int i = 0; i < users.size(); i++) {
            Tree.Mapping user = (Tree.Mapping) users.get(i);
            checkName(user.get("name"), USERS + "[" + i + "].name", names);
            checkRules(user.get("rules"), USERS + "[" + i + "].rules");
        }
    }

    private void checkOtherSettings() {
        if (!values.isOn("auth")) {
            values.error(
                    USERS,
                    "limits nobody while auth is false: a client that does not log in has all rights",
                    "Set auth to true, and name a Secret in existingSecret.");
        }
        if (has("redis", "aclfile", "include")) {
            values.error(USERS, "cannot be combined with aclfile or include", "Keep all users in acl.users.");
        }
        if (!values.isOn(DEFAULT_USER) && (has("redis", "masteruser", "primaryuser") || has("sentinel", "auth-user"))) {
            values.error(
                    DEFAULT_USER,
                    "is false, so replicas and Sentinels log in as the user 'redisha'",
                    "Remove masteruser and auth-user.");
        }
    }

    private boolean has(String server, String... directives) {
        return Stream.of(directives)
                .flatMap(new ServerSettings(values, server)::named)
                .findAny()
                .isPresent();
    }

    private void checkName(Tree given, String path, Set<String> names) {
        String name = String.valueOf(given.plain());
        if (name.matches("default|redisha(-guard|-exporter)?")) {
            error(given, path, "is the name of a user of the release itself", "Choose another name.");
        } else if (!names.add(name)) {
            error(given, path, "defines a user for the second time", "Write all rules of a user in one place.");
        }
    }

    private void checkRules(Tree given, String path) {
        String text = String.valueOf(given.plain());
        List<String> rules = List.of(text.strip().split(" +"));
        int wrong = new AclUser(rules).wrongRule();
        if (rules.stream().anyMatch(rule -> rule.matches("(?i)[><#!].*|nopass|reset(pass)?"))) {
            error(
                    given,
                    path,
                    "has a rule that sets or removes passwords",
                    "Remove it; the password is in existingSecret.");
        } else if (!text.matches("[^\"'\\p{Cntrl}]*") || !hasClosedSelectors(rules)) {
            error(
                    given,
                    path,
                    "has a quote, a line break or a bracket without its partner",
                    "Write the rules in one line, or after >- in YAML.");
        } else if (wrong > 0) {
            error(
                    given,
                    path,
                    "has an ACL rule that Redis refuses: number " + wrong,
                    "Write rules such as: ~app:* +@all.");
        } else {
            rules.forEach(rule -> checkCommand(given, path, rule.replaceAll("^\\(|\\|.*|\\)$", "")));
        }
    }

    private static boolean hasClosedSelectors(List<String> rules) {
        boolean open = false;
        for (String rule : rules) {
            if (rule.startsWith("(") ? open : !open && rule.matches("([^~&%].*)?\\)")) {
                return false;
            }
            open = (open || rule.startsWith("(")) && !rule.endsWith(")");
        }
        return !open;
    }

    private void checkCommand(Tree given, String path, String rule) {
        if (rule.matches("(?i)[+-](?!@all$)[^.]+")
                && !RedisCommands.has(rule.substring(1).toLowerCase(Locale.ROOT))) {
            boolean modules =
                    values.isOn("redis.bundledModules") || !new ServerSettings(values, "redis").lacks("loadmodule");
            values.add(
                    modules ? Severity.WARNING : Severity.ERROR,
                    given.where(),
                    path,
                    "names '" + rule.substring(1) + "', which is no command or category that redisha knows",
                    "Correct it: Redis does not start with an unknown one. ACL CAT lists the categories.");
        }
    }

    private void error(Tree given, String path, String problem, String hint) {
        values.add(Severity.ERROR, given.where(), path, problem, hint);
    }
}
