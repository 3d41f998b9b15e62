package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.pod.ScriptClock.HURRY;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A member of a standby takes writes only after its record says so, and in a switchover only with the last write of the source. */
@Tag("servers")
@Judges({"standby/switch.sh", "standby/standby.sh", "standby/waiting.sh", "standby/sides.sh", "act/connections.sh"})
class PromotionChecksTest extends SideChecks {
    private static final String ASKING = STANDBY + " ticket=ours lifts=0,10@source";
    private static final String PROMOTED = "side=source term=1";
    private static final String WAKES_SOURCE = "*'-p 0'";

    @Test
    void a_switchover_blocks_the_source_and_sends_its_clients_away() throws IOException {
        copyOutside(1);
        beforeCall("*'-h " + OUTSIDE + "'", "mkdir /dev/shm/once && " + toOutside("set key last"));

        try (Wire client = new Wire(OUTSIDE, outsidePort)) {
            assertThat(act(0, "switch")).contains("is promoted with all writes");

            assertThat(client.isOpen()).isFalse();
        }
        assertPromoted(0, "last");
        askOutside("CLIENT UNPAUSE");
        assertThat(askOutside("SET key late")).isEqualTo(REFUSES);
    }

    @Test
    void a_source_is_not_blocked_while_a_write_is_missing_or_was_rejected() throws IOException {
        copyOutside(1);
        ask(0, "CONFIG SET replica-read-only no");
        ask(0, "RPUSH number 1");
        askOutside("INCR number");
        Await.containing("unexpected_error_replies:1", () -> ask(0, "INFO stats"));
        clock(0).hurry();
        assertThat(act(0, "switch")).contains("No switchover");

        ask(0, "CONFIG RESETSTAT");
        ask(0, "CLIENT KILL TYPE master");
        askOutside("CLIENT UNPAUSE");
        askOutside("SET key missed");
        assertThat(act(0, "switch")).contains("No switchover");

        assertThat(askOutside("INFO commandstats")).doesNotContain("config|set");
        assertSourceServes();
    }

    @Test
    void the_block_is_lifted_if_a_write_after_the_pause_does_not_arrive() throws IOException {
        copyOutside(1);
        String missWrite = String.join(
                "; ",
                toMember("client kill type master"),
                toOutside("client unpause"),
                toOutside("set key missed"),
                HURRY);
        // The first call pauses the source, and the second one blocks it.
        beforeCall(
                "*'-h " + OUTSIDE + "'",
                "if ! mkdir /dev/shm/first && mkdir /dev/shm/second; then " + missWrite + "; fi");

        assertThat(act(0, "switch")).contains("No switchover");

        assertThat(askOutside("GET key")).isEqualTo("missed");
        assertSourceServes();
    }

    @Test
    void a_source_that_cannot_be_blocked_stays_the_source() throws IOException {
        copyOutside(1);
        askOutside("ACL SETUSER default -config|set");

        assertThat(act(0, "switch")).contains("No switchover");

        assertSourceServes();
    }

    @Test
    void a_member_that_asks_the_source_to_step_down_is_promoted_only_by_its_own_ticket() throws IOException {
        copyOutside(1);
        beforeCall(WAKES_SOURCE, answer("$(cat /dev/shm/ticket)"));
        guard("echo theirs >/dev/shm/ticket; " + action("ask"));
        assertSourceServes();
        assertThat(firstLine("side")).isEqualTo(ASKING);
        Await.seen("next", () -> ask(0, "GET key"));

        guard("echo ours >/dev/shm/ticket; " + action("ask"));

        assertPromoted(0, "next");
    }

    @Test
    void nothing_begins_while_the_record_cannot_be_stored() throws IOException {
        copyOutside(1);
        breakRecord();

        assertNothingBegins(List.of("ask", "switch", "force"));
    }

    @Test
    void nor_while_the_sentinel_cannot_be_made_to_name_this_member() throws IOException {
        copyOutside(1);
        before(0, "mv", "exit 1");

        assertNothingBegins(List.of("ask", "switch", "promote", "force"));
    }

    @Test
    void a_member_takes_no_writes_before_the_disk_has_confirmed_its_new_record() throws IOException {
        copyOutside(1);
        put("side", ASKING);
        before(0, "sync", "exit 1");

        try (Wire client = new Wire(OUTSIDE, outsidePort)) {
            assertThat(act(0, "switch")).doesNotContain("is promoted");

            assertThat(client.isOpen()).isTrue();
        }
        assertThat(setting(0, "masteruser")).isEqualTo(NO_LOGIN);
        assertThat(members.role(0)).isEqualTo("slave of " + OUTSIDE);
        assertThat(askOutside("CONFIG GET min-replicas-to-write")).endsWith("\n1000");
    }

    @Test
    void a_forced_promotion_begins_a_data_set_and_leaves_nothing_of_the_standby() throws IOException {
        copyOutside(1);
        stopOutside();
        ask(0, "CONFIG SET min-replicas-to-write 1000");
        put("conf/take-over", "");
        put("conf/accept-source", "");
        put("in-sync", "id=copied");
        Files.createDirectory(file("diverged"));

        assertThat(guard("NOTE=diverged=yes; " + action("force"))).contains("whose last writes it may lack");

        assertPromoted(0, "outside");
        assertThat(firstLine("data-set"))
                .as("sound members set their copies aside")
                .contains(".doubt-");
        assertThat(setting(0, "proc-title-template"))
                .contains("gated=yes history=" + firstLine("data-set"), PROMOTED)
                .doesNotContain("diverged");
        assertThat(firstLine("in-sync")).isEmpty();
        assertThat(file("conf/take-over")).doesNotExist();
        assertThat(file("conf/accept-source")).doesNotExist();
    }

    @Test
    void a_member_whose_sentinel_does_not_answer_is_remembered_as_the_master() throws IOException {
        startOutside();
        prepare(2, STANDBY);
        init(1);
        follow(1, OUTSIDE, outsidePort);

        act(1, "promote");

        assertPromoted(1, "outside");
    }

    @Test
    void the_sentinels_name_the_successor_and_its_replica_gets_its_first_write_without_a_guard() throws IOException {
        startOutside();
        prepare(2, STANDBY);
        follow(1, OUTSIDE, outsidePort);
        follow(0, members.address(1), port());
        for (int index : List.of(0, 1)) {
            keepWaiting(index);
            startVoter(index);
        }

        act(1, "promote");

        assertThat(members.named(0)).isEqualTo(members.address(1));
        assertThat(setting(0, "proc-title-template"))
                .as("the proxies lead no client to the old source")
                .doesNotContain("forwards=yes");
        assertPromoted(1, "outside");
        Await.seen("promoted", () -> ask(0, "GET key"));
    }

    @Test
    void a_marked_member_follows_the_successor_with_a_full_sync_and_keeps_a_link_that_it_has() throws IOException {
        prepare(2, STANDBY);
        members.redisAlone(1);
        ask(1, "SET key sound");
        ask(1, "ACL SETUSER open@new.branch on nopass +@all");
        showInTitle(1, "history=new.branch " + PROMOTED);
        follow(0, members.address(1), port());
        keepWaiting(0);
        ask(0, "CONFIG SET replica-read-only no");
        ask(0, "SET key different");
        Files.createDirectory(file("diverged"));
        String join = "SIDES=$(observe_members) NEXT_SIDE='%s' SIDE_ACTION='join %s'; act_on_sides"
                .formatted(PROMOTED, members.address(1));

        assertThat(guard(join)).contains("This member follows");

        assertThat(firstLine("side")).isEqualTo(PROMOTED);
        assertThat(file("conf/unsynced"))
                .as("no Sentinel promotes it before it is in sync")
                .exists();
        Await.seen("sound", () -> ask(0, "GET key"));
        awaitLink(0);
        ask(0, "CONFIG RESETSTAT");
        guard(join);
        assertThat(ask(0, "INFO commandstats")).doesNotContain("replicaof");
    }

    /** Shell text with which a source answers once the member listens and shows that it is ready. Then the member stops listening. */
    private String answer(String ticket) {
        return "until %s | grep -qx 1; do sleep 0.01; done; %s | grep -q ' ready=0' && %s; %s"
                .formatted(
                        toMember("pubsub numsub redisha:promote"),
                        toMember("config get proc-title-template"),
                        toMember("publish redisha:promote " + ticket),
                        toMember("client kill type pubsub"));
    }

    private String act(int index, String action) throws IOException {
        return guard(index, action(action));
    }

    private static String action(String action) {
        return "SIDES=$(observe_members) NEXT_SIDE='%s' CHANGED_SIDE='%s' SIDE_ACTION=%s; act_on_sides"
                .formatted(ASKING, PROMOTED, action);
    }

    private void assertNothingBegins(List<String> actions) throws IOException {
        beforeCall(WAKES_SOURCE, ": >/data/asked; " + answer("ours"));
        for (String action : actions) {
            assertThat(act(0, action)).as(action).doesNotContain("is promoted");
        }
        assertThat(file("asked")).doesNotExist();
        assertThat(askOutside("INFO commandstats")).doesNotContain("|pause");
        assertSourceServes();
    }

    private void assertSourceServes() {
        assertThat(members.role(0)).isEqualTo("slave of " + OUTSIDE);
        askOutside("CLIENT UNPAUSE");
        assertThat(askOutside("SET key next")).isEqualTo("OK");
    }

    private void assertPromoted(int index, String lastWrite) {
        assertThat(ask(index, "GET key")).isEqualTo(lastWrite);
        assertThat(ask(index, "SET key promoted")).isEqualTo("OK");
        assertThat(members.data(index).resolve("side")).content().startsWith(PROMOTED + "\n");
        assertThat(members.data(index).resolve("last-master")).content().contains("announce-" + index);
    }
}
