package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import redisha.support.Await;

/**
 * What the tests of a pair's scripts share. The Redis outside is the other side, and its title says what a release would show there.
 * The release has a single member where no other one matters.
 */
abstract class SideChecks extends ScriptChecks {
    static final String STANDBY = "side=standby term=0 used=0";
    static final String SOURCE = "side=source term=0 used=0";
    static final String NO_LOGIN = "redisha-standby-waits";
    static final String REFUSES = "NOREPLICAS Not enough good replicas to write.";

    /** One pass of the job that watches the other side of a source. */
    static final String WATCH = "sleep() { exit; }; await_change() { exit; }; (watch_other_side)";

    static final String ROUND = "SEEN=$(survey_own); ACTION=$(decide check \"$SEEN\");"
            + " if standby_step; then echo 'the round is over'; else echo 'the usual round follows'; fi";

    /** The first member has this record, or none if it is empty. No server runs yet. */
    void prepare(int replicas, String record) throws IOException {
        release(
                replicas,
                "{redis: {config: {appendonly: 'no', hz: 100, repl-diskless-sync: 'no'}},"
                        + " standby: {enabled: true, host: %s, port: %d}}".formatted(OUTSIDE, outsidePort));
        init(0);
        if (!record.isEmpty()) {
            put("side", record);
        }
    }

    /** The first member of a standby copies the other side, and no other one runs. */
    void copyOutside(int replicas) throws IOException {
        startOutside();
        prepare(replicas, STANDBY);
        follow(0, OUTSIDE, outsidePort);
        keepWaiting(0);
    }

    /** Starts a replica, and waits for its copy. */
    void follow(int index, String host, int port) throws IOException {
        members.addConfig(index, "replicaof " + host + " " + port);
        members.redisAlone(index);
        awaitLink(index);
    }

    void awaitLink(int index) {
        Await.containing("master_link_status:up", () -> ask(index, "INFO replication"));
    }

    /** Gives a member the login and the title that it has between two rounds of a standby with an order. */
    void keepWaiting(int index) {
        assertThat(ask(index, "CONFIG SET masteruser " + NO_LOGIN + " masterauth none"))
                .isEqualTo("OK");
        showInTitle(index, "history= " + STANDBY + " forwards=yes told=1");
    }

    void showInTitle(int index, String fields) {
        assertThat(members.askRedis(index, "CONFIG", "SET", "proc-title-template", "{title} " + fields))
                .isEqualTo("OK");
    }

    void showOutside(String fields) {
        assertThat(Wire.ask(OUTSIDE, outsidePort, null, "CONFIG", "SET", "proc-title-template", "{title} " + fields))
                .isEqualTo("OK");
    }

    /** The Sentinel could win an election. */
    void startVoter(int index) {
        if (index > 0) {
            init(index);
        }
        startSentinel(index);
        members.askSentinel(index, "SENTINEL", "SET", "mymaster", "quorum", "1");
    }

    /** A guard offers its copy, and claims the role of the master, by the name of a connection to its Sentinel. */
    void awaitNoOfferOrClaim() {
        Await.until("the guard has withdrawn them", () -> members.askSentinel(0, "CLIENT", "LIST")
                .lines()
                .noneMatch(client -> client.matches(".* name=(joins|claim) .*")));
    }

    boolean mayElect(int index) {
        return members.askSentinel(index, "SENTINEL", "MASTER", "mymaster").contains("\nquorum\n1\n");
    }

    String round() throws IOException {
        return guard(ROUND);
    }

    String guard(String text) throws IOException {
        return guard(0, text);
    }

    /** As in the guard, a step that fails does not end the shell. The guard does not rest. */
    String guard(int index, String text) throws IOException {
        Members.Outcome outcome = inGuard(
                index, "standby.sh", "set +e; STOPPER=$$; nap() { :; }; await_change() { :; }\n" + text + "\nexit 0");
        assertSucceeded(outcome);
        return outcome.output();
    }

    /** Runs shell text before the first member calls redis-cli with arguments that match the pattern. */
    void beforeCall(String pattern, String text) throws IOException {
        before(0, "redis-cli", "case $* in " + pattern + ") { " + text + "; } </dev/null >/dev/null 2>&1 ;; esac");
    }

    /** A command to the first member, as shell text for {@link #before}. */
    String toMember(String command) {
        return "real -p " + port() + " " + command;
    }

    String toOutside(String command) {
        return "real -h " + OUTSIDE + " -p " + outsidePort + " " + command;
    }

    String ask(int index, String command) {
        return members.askRedis(index, command.split(" "));
    }

    String setting(int index, String name) {
        return ask(index, "CONFIG GET " + name).substring(name.length() + 1);
    }

    int port() {
        return members.release().redis().ports().plain();
    }

    /** A path below /data of the first member. */
    Path file(String path) {
        return members.data(0).resolve(path);
    }

    void put(String path, String line) throws IOException {
        write(file(path), line + "\n");
    }

    String firstLine(String path) {
        return Members.read(file(path)).lines().findFirst().orElse("");
    }

    /** Nobody can write to a folder, not even root. */
    void breakRecord() throws IOException {
        Files.deleteIfExists(file("side"));
        Files.createDirectory(file("side"));
    }

    /** The master of a replica that copies nobody is its own host with the port 0. */
    void assertCopiesNobody(int index) {
        assertThat(ask(index, "ROLE")).startsWith("slave\n" + members.address(index) + "\n0\n");
    }
}
