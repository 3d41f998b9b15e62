package redisha.status;

import java.util.List;
import java.util.stream.Collectors;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.manifest.Field;

/** Recognises logins that the applied values or the Secrets lack, and ports that are open although they have a password. */
final class LoginStates {
    /** Among the settings of {@link Answers}, before the name of a program that answers a client without a login. */
    static final String OPEN = "open ";

    /** Among the failures of {@link Answers}, before the name of a password file whose {@code secret} or {@code key} is not there. */
    static final String MISSING = "missing ";

    private static final String REFUSAL = "This member does not start without its login: ";

    private final Observation seen;
    private final Troubles found;
    private final List<String> settings;

    LoginStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.settings = seen.release().configs().entrySet().stream()
                .filter(file -> file.getKey().endsWith("/settings.sh"))
                .flatMap(file -> file.getValue().lines())
                .toList();
    }

    void check() {
        for (LivePod pod : seen.members()) {
            pod.passwordSources().forEach(source -> missingKey(pod, source));
            if (has(pod, "AUTH") && !isOpen(pod, "redis") && lacksPassword("REDIS")) {
                keeps(pod, "the password of Redis (auth)");
            } else if (has(pod, "AUTH_USER") && isByDefault("REDIS", "password")) {
                keeps(pod, "the user 'default' off (acl.defaultUser)");
            }
            if (has(pod, "SENTINELAUTH") && !isOpen(pod, "sentinel") && lacksPassword("SENTINEL")) {
                keeps(pod, "the password of Sentinel (sentinel.auth)");
            }
            seen.of(pod).containerLogs().values().stream()
                    .flatMap(String::lines)
                    .filter(line -> line.startsWith(REFUSAL))
                    .findFirst()
                    .ifPresent(line -> found.add(
                            "login-missing", pod, pod.name() + " does not start: " + line.substring(REFUSAL.length())));
        }
        openPorts("redis", "Redis");
        openPorts("sentinel", "Sentinel");
    }

    /** A random password does for a user, but as that of Redis it would lock out every client. */
    private void missingKey(LivePod pod, Field source) {
        Field item = source.at("items").items().get(0);
        String file = item.at("path").textOrEmpty();
        String lack = seen.of(pod).failure(MISSING + file);
        if (lack.isEmpty()) {
            return;
        }
        String secret = source.at("name").textOrEmpty();
        String key = item.at("key").textOrEmpty();
        boolean isOfUser = file.startsWith("user-");
        found.add(
                "secret-key-missing",
                seen.members().get(0),
                "The Secret " + secret + (lack.equals("key") ? " has no key " + key : " does not exist")
                        + ". It holds the password of " + file.replaceFirst("^user-", "the user ") + ".",
                lack.equals("key") ? "secret" : "new-secret",
                secret,
                "key",
                isOfUser ? key : "");
    }

    private void keeps(LivePod pod, String login) {
        found.add("login-missing", pod, pod.name() + " keeps " + login + ".");
    }

    private void openPorts(String program, String name) {
        List<LivePod> open =
                seen.members().stream().filter(pod -> isOpen(pod, program)).toList();
        if (!open.isEmpty()) {
            String pods = open.stream().map(LivePod::name).collect(Collectors.joining(", "));
            found.add("port-open", open.get(0), name + " lets everybody in without a password: " + pods + ".");
        }
    }

    /** After a rollback, the settings are those of a version that does not say what the user has written. */
    private boolean lacksPassword(String server) {
        return isByDefault(server, "open")
                || settings.contains(server + "_SECRET=")
                        && settings.stream().noneMatch(line -> line.startsWith(server + "_ACCESS="));
    }

    private boolean isByDefault(String server, String access) {
        return settings.containsAll(List.of(server + "_ACCESS=" + access, server + "_ACCESS_WRITTEN=false"));
    }

    private boolean isOpen(LivePod pod, String program) {
        return seen.of(pod).config().containsKey(OPEN + program);
    }

    private static boolean has(LivePod pod, String variable) {
        return pod.container(Program.REDIS)
                .flatMap(container -> container.variableOrFile(variable))
                .isPresent();
    }
}
