package redisha.values.check;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.values.check.ServerSettings.Setting;

/**
 * Passwords, ACL users and disabled commands. Scripts, replicas, Sentinels and HAProxy all log in as the user {@code default}, with
 * the password from the values. No message repeats a value.
 */
record AccessSettings(CheckedValues values, ServerSettings settings) {
    /** The keys of a password, and the text that the scripts replace with it. */
    private record Login(String auth, String literal, String secret, String mark) {}

    private static final Login REDIS = new Login("auth", "redisPassword", "existingSecret", "replace-default-auth");
    private static final Login SENTINEL =
            new Login("sentinel.auth", "sentinel.password", "sentinel.existingSecret", "replace-default-sentinel-auth");

    void check() {
        Set<String> users = new HashSet<>();
        Set<String> renamed = new HashSet<>();
        if (!settings.isSentinel() && !settings.isCustom() && values.isOn("redis.disableCommands")) {
            values.merged()
                    .items("redis.disableCommands")
                    .forEach(item ->
                            rename(String.valueOf(item.plain()), item.where(), "redis.disableCommands", renamed));
        }
        for (Setting setting : settings.certain()) {
            switch (setting.name()) {
                case "requirepass" -> password(setting, own());
                case "masterauth", "primaryauth", "auth-pass" -> password(setting, REDIS);
                case "masteruser", "primaryuser", "auth-user" -> linkUser(setting);
                case "aclfile" -> aclFile(setting);
                case "user" -> user(setting, users);
                case "rename-command" -> {
                    if (!settings.isSentinel()) {
                        rename(setting.line().argument(0), setting.where(), setting.path(), renamed);
                    }
                }
                default -> {}
            }
        }
        if (settings.isCustom()) {
            customPasswords();
        }
    }

    private Login own() {
        return settings.isSentinel() ? SENTINEL : REDIS;
    }

    private void customPasswords() {
        String path = settings.key("customConfig");
        if (values.isOn(own().auth()) && settings.lacks("requirepass", "aclfile") && !defines(settings, "default")) {
            values.error(
                    path,
                    "sets no password, although " + own().auth() + " is true",
                    "Add the line 'requirepass " + own().mark() + "'.");
        }
        if (values.isOn("auth")
                && values.merged().integer("replicas") > 1
                && settings.lacks("masterauth", "primaryauth", "auth-pass")) {
            String line =
                    settings.isSentinel() ? "sentinel auth-pass " + values.text("redis.masterGroupName") : "masterauth";
            values.error(
                    path,
                    "has no password for the master, although auth is true",
                    "Add the line '" + line + " " + REDIS.mark() + "'.");
        }
    }

    private void password(Setting setting, Login login) {
        String hint = "Set " + login.auth() + " to true, and give the password in " + login.secret() + " or "
                + login.literal() + ".";
        boolean ofOtherUser = !setting.name().equals("requirepass")
                && Stream.of("masteruser", "primaryuser", "auth-user")
                        .flatMap(settings::named)
                        .findAny()
                        .isPresent();
        if (!values.isOn(login.auth())) {
            if (!setting.value().isEmpty() && !ofOtherUser) {
                settings.error(setting, "sets a password that the rest of the release does not know", hint);
            }
        } else if (!settings.isCustom()) {
            if (!isPassword(setting.value(), login)) {
                settings.error(
                        setting,
                        "has no effect, because redisha writes the password of the release after it",
                        "Remove it.");
            }
        } else if (!isPassword(setting.value(), login) && !ofOtherUser) {
            otherPassword(setting, login, !setting.value().isEmpty() && values.isOn(login.secret()));
        }
    }

    private boolean isPassword(String text, Login login) {
        return text.equals(login.mark()) || !values.isOn(login.secret()) && text.equals(values.text(login.literal()));
    }

    /** @param mayBeRight whether one of the two cannot be seen: it is in a Secret, or a hash */
    private void otherPassword(Setting setting, Login login, boolean mayBeRight) {
        settings.add(
                mayBeRight ? Severity.WARNING : Severity.ERROR,
                setting,
                (mayBeRight ? "may lack" : "lacks")
                        + " the password with which scripts, replicas, Sentinels and HAProxy log in",
                "Write " + (setting.name().equals("user") ? ">" : "") + login.mark()
                        + ", which stands for that password.");
    }

    private void linkUser(Setting setting) {
        ServerSettings redis = new ServerSettings(values, "redis");
        if (values.isOn("auth")
                && !setting.value().matches("|default")
                && redis.lacks("aclfile")
                && !defines(redis, setting.value())) {
            settings.error(
                    setting,
                    "names a user that Redis does not have",
                    "Remove it, or add the user to redis.config.user.");
        }
    }

    private static boolean defines(ServerSettings server, String user) {
        return server.named("user").anyMatch(each -> each.line().argument(0).equals(user));
    }

    private void aclFile(Setting setting) {
        if (setting.value().isEmpty()) {
            return;
        }
        if (settings.named("user").findAny().isPresent()) {
            settings.error(setting, "cannot be combined with 'user' lines", "Keep all users in one of the two places.");
        } else if (values.isOn(own().auth())) {
            settings.add(
                    Severity.WARNING,
                    setting,
                    "switches the password off for some seconds after each start, unless the ACL file gives it to the user 'default'",
                    "Put 'user default on >PASSWORD ~* &* +@all' into that file, or list the users in "
                            + (settings.isSentinel() ? "sentinel.config.user" : "acl.users") + ".");
        }
    }

    private void user(Setting setting, Set<String> users) {
        String name = setting.line().argument(0);
        AclUser user = new AclUser(setting.line().arguments().stream().skip(1).toList());
        if (!users.add(name)) {
            settings.error(setting, "defines a user for the second time", "Write all rules of a user in one line.");
        } else if (user.wrongRule() > 0) {
            settings.error(
                    setting,
                    "has an ACL rule that Redis refuses: number " + user.wrongRule() + " after the name",
                    "Write rules such as: on >password ~* +@all.");
        } else if (name.equals("default")) {
            defaultUser(setting, user);
        }
    }

    private void defaultUser(Setting setting, AclUser user) {
        boolean auth = values.isOn(own().auth());
        // Before Redis 7, a user has all channels without asking.
        boolean channels = values.text("image.tag").matches("6\\b.*")
                || settings.named("acl-pubsub-default")
                        .anyMatch(each -> each.value().equals("allchannels"));
        if (!user.canRunRelease(channels) || !auth && !user.needsNoPassword()) {
            settings.error(
                    setting,
                    "locks out scripts, replicas, Sentinels and HAProxy, which log in as the user 'default'",
                    "Remove this user, and set its password with " + own().auth()
                            + (settings.isSentinel() ? "." : ". acl.defaultUser switches it off."));
        } else if (auth && user.needsNoPassword()) {
            settings.error(
                    setting,
                    "switches the password off, although " + own().auth() + " is true",
                    "Write >" + own().mark() + " instead of nopass.");
        } else if (auth && user.passwords().stream().noneMatch(rule -> isPassword(rule.substring(1), own()))) {
            otherPassword(
                    setting,
                    own(),
                    user.passwords().stream().anyMatch(rule -> rule.startsWith("#") || values.isOn(own().secret())));
        }
    }

    /** Redis does not start when it is told to rename a command that it does not have, or no longer has. */
    private void rename(String command, Position where, String path, Set<String> renamed) {
        String name = command.toLowerCase(Locale.ROOT);
        if (!renamed.add(name)) {
            values.add(
                    Severity.ERROR,
                    where,
                    path,
                    "disables or renames " + command + " a second time, so Redis would not start",
                    "Name it once; redis.disableCommands has FLUSHDB and FLUSHALL by default.");
        } else if (!where.isBuiltIn() && !RedisCommands.has(name)) {
            boolean wrong = !name.matches("[\\w-]+") || RedisCommands.isTypo(name);
            values.add(
                    wrong ? Severity.ERROR : Severity.WARNING,
                    where,
                    path,
                    "names '" + command
                            + "', which is no command that redisha knows; Redis does not start with an unknown one",
                    "Give one command per item, without a subcommand.");
        }
    }
}
