package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A round of a member in a pair observes what the decision needs, and carries out what it says. */
@Tag("servers")
@Judges({
    "standby/standby.sh",
    "standby/sides.sh",
    "standby/calls.sh",
    "standby/source.sh",
    "standby/switch.sh",
    "standby/waiting.sh"
})
class SideRoundChecksTest extends SideChecks {
    private static final String OVER = "the round is over";
    private static final String USUAL = "the usual round follows";
    private static final String STAND_BY =
            "SEEN=$(survey_own) ACTION=repair; if stand_by; then echo 'is a replica'; fi";
    private static final String SUCCESSOR = "history=new.branch side=source term=1 source=old.branch blocks=there";

    @Test
    void a_standby_copies_without_a_quorum_until_an_order_promotes_it() throws IOException {
        copyOutside(1);
        startVoter(0);
        assertThat(guard("offer joins; " + ROUND)).contains(OVER);
        assertThat(mayElect(0)).isFalse();
        assertThat(setting(0, "replica-priority")).isEqualTo("0");
        askOutside("SET key last");
        Await.seen("last", () -> ask(0, "GET key"));
        guard("echo TAKE_OVER=1 >>/readonly-config/standby_settings.sh; " + ROUND);

        assertThat(round()).contains("is promoted with all writes");

        assertThat(firstLine("side")).startsWith("side=source ");
        assertThat(members.role(0)).isEqualTo("master");
        assertThat(ask(0, "GET key")).isEqualTo("last");
        assertThat(askOutside("CONFIG GET min-replicas-to-write")).endsWith("\n1000");
        awaitNoOfferOrClaim();
    }

    @Test
    void a_source_that_was_replaced_ends_its_redis_and_sets_its_data_aside() throws IOException {
        startOutside();
        prepare(1, "");
        members.redisAlone(0);
        ask(0, "SET key only-here");
        put("data-set", "old.branch");
        round();
        assertThat(firstLine("side")).as("a release that runs is a source").isEqualTo(SOURCE);
        put("conf/side-note", "other=standby");
        assertThat(round()).contains(USUAL);
        assertThat(firstLine("conf/side-note"))
                .as("only the job judges the other side")
                .isEqualTo("other=standby");
        showOutside(SUCCESSOR);

        guard(WATCH);
        assertThat(file("conf/woken")).exists();
        assertThat(round()).contains("becomes part of the standby", OVER);
        round();
        members.exitCode("redis", 0);
        assertThat(round()).contains("may have had writes that the release lacks", "starts as part of the standby");

        assertThat(file("dump.rdb")).doesNotExist();
        try (var copies = Files.newDirectoryStream(file("set-aside"), "*-newer")) {
            assertThat(copies.iterator().next().resolve("dump.rdb"))
                    .content(ISO_8859_1)
                    .contains("only-here");
        }
    }

    @Test
    void a_source_asks_the_other_side_before_its_redis_starts() throws IOException {
        startOutside();
        prepare(1, SOURCE);
        put("data-set", "old.branch");
        assertThat(round()).contains(USUAL);
        showOutside(SUCCESSOR);

        assertThat(round()).contains(OVER);

        assertThat(firstLine("side")).startsWith("side=standby").endsWith("unique=yes");
    }

    @Test
    void a_redis_that_cannot_save_what_only_it_has_keeps_that_in_memory_and_takes_no_more() throws IOException {
        prepare(1, STANDBY + " unique=yes");
        members.redisAlone(0);
        ask(0, "SET key only-here");
        Files.createDirectory(file("dump.rdb"));

        assertThat(round()).contains("cannot be set aside", OVER);

        assertThat(ask(0, "GET key")).isEqualTo("only-here");
        assertThat(ask(0, "SET key late")).isEqualTo(REFUSES);
        assertThat(file("conf/side-note")).as("nothing else is decided").doesNotExist();
    }

    @Test
    void a_member_of_a_standby_is_no_master_and_follows_no_member_of_its_old_source() throws IOException {
        prepare(2, STANDBY);
        members.redisAlone(0);
        assertThat(guard(STAND_BY)).contains("is a replica");
        assertCopiesNobody(0);
        assertThat(setting(0, "masteruser")).isEqualTo(NO_LOGIN);
        ask(0, "REPLICAOF " + members.address(1) + " " + port());
        put("conf/history", "old.branch");
        ask(0, "ACL SETUSER default -replicaof");
        assertThat(guard(STAND_BY)).doesNotContain("is a replica");
        ask(0, "ACL SETUSER default +@all");

        assertThat(guard(STAND_BY)).contains("is a replica");

        assertCopiesNobody(0);
        assertThat(file("conf/history")).doesNotExist();
    }

    @Test
    void no_file_moves_while_redis_is_about_to_start() throws IOException {
        prepare(1, STANDBY);
        put("dump.rdb", "REDIS0010");
        put("conf/damaged", "");
        put("conf/redis.conf", "# guarded");

        assertThat(round()).contains(OVER);

        assertThat(file("dump.rdb")).exists();
    }

    @Test
    void a_copy_that_may_have_more_than_the_successor_is_saved_for_a_comparison() throws IOException {
        copyOutside(1);
        put("in-sync", "id=copied");
        String compare = "NEXT_SIDE='" + SOURCE + "' SIDE_ACTION=compare; act_on_sides";
        breakRecord();
        guard(compare);
        Files.delete(file("side"));
        askOutside("SET key further");
        assertThat(ask(0, "PING")).as("Redis runs until the record is stored").isEqualTo("PONG");
        Await.seen("further", () -> ask(0, "GET key"));
        put("conf/starts", "once");

        guard(compare);

        members.exitCode("redis", 0);
        assertThat(file("dump.rdb")).content(ISO_8859_1).contains("further");
        assertThat(firstLine("side")).isEqualTo(SOURCE);
        assertThat(file("in-sync")).doesNotExist();
        assertThat(file("conf/starts"))
                .as("the next start is not taken for a crash loop")
                .doesNotExist();
    }

    @Test
    void the_decision_learns_of_each_file_only_while_it_is_there() throws IOException {
        prepare(1, "");
        String[] all = {"touched=", "called=", "accepts=", "on_disk=", "diverged=", "resync=", "ran=", "data="};
        assertThat(guard("own_facts")).doesNotContain(all);
        put("dump.rdb", "REDIS0010");
        assertThat(guard("own_facts")).as("a restored backup").contains(" data=yes");
        put("side", STANDBY);
        assertThat(guard("own_facts")).doesNotContain(all);
        Files.createDirectory(file("diverged"));
        for (String path : List.of(
                "conf/take-over",
                "conf/source-lives",
                "conf/accept-source",
                "conf/ready",
                "conf/side-note",
                "last-master",
                "data-set",
                "in-sync")) {
            put(path, Path.of(path).getFileName().toString());
        }
        assertThat(guard("own_facts"))
                .contains(all)
                .contains("resync=due", " history=data-set\nnote side-note\nrecord " + STANDBY + "\nkept in-sync\n");
        put("conf/resync", "");
        assertThat(guard("own_facts")).contains("resync=begun");
    }

    @Test
    void neither_a_decision_that_fails_nor_values_that_lose_the_section_change_anything() throws IOException {
        prepare(1, STANDBY);
        put("conf/side-note", "tries=3");
        before(0, "awk", "case $* in *side.awk*) exit 2 ;; esac");

        guard("rm /readonly-config/standby_settings.sh; read_orders; judge_sides; act_on_sides");

        assertThat(firstLine("side")).isEqualTo(STANDBY);
        assertThat(firstLine("conf/side-note")).isEqualTo("tries=3");
    }

    @Test
    void a_source_that_refuses_the_login_or_answers_only_a_later_connection_is_not_taken_for_lost() throws IOException {
        prepare(1, STANDBY);
        String ask = "ask_other_side any; echo \"[$OTHER]\"";
        assertThat(guard("OTHER_HOST= OTHER=earlier; " + ask)).isEqualTo("[]\n");
        assertThat(guard(ask)).contains("state=silent");
        startOutside();
        askOutside("CONFIG SET requirepass secret");
        assertThat(guard(ask)).contains("state=refusing");
        assertThat(guard("AUTH=secret; describe_other any")).contains("state=master");
        beforeCall("*'-p 0'", "if mkdir /dev/shm/first; then while [ -e /data/hangs ]; do sleep 0.05; done; exit; fi");
        before(0, "sleep", "case $1 in *.*) ;; *) until [ -e /dev/shm/first ]; do real 0.01; done ;; esac");

        assertThat(guard("AUTH=secret; : >/data/hangs; " + ask + "; rm /data/hangs"))
                .contains("state=master");
    }

    @Test
    void a_call_is_only_noted_and_a_sign_of_life_reaches_the_other_members() throws IOException {
        prepare(2, SOURCE);
        members.redisAlone(0);
        members.redisAlone(1);
        beforeCall(
                "*'subscribe redisha:sides'",
                "(until %s | grep -qx 1; do sleep 0.01; done; for word in $(cat /data/calls); do %s; done; %s) & :"
                        .formatted(
                                toMember("pubsub numsub redisha:sides"),
                                toMember("publish redisha:sides $word"),
                                toMember("client kill type pubsub")));
        String listen = "sleep() { [ -z \"${slept-}\" ] || exit 0; slept=yes; }; listen_for_calls";

        put("calls", "stepped-down from-2 lives");
        guard(listen);

        assertThat(file("conf/side-news")).exists();
        assertThat(firstLine("conf/side-caller")).isEqualTo("2");
        assertThat(file("conf/source-lives")).exists();
        Await.containing("cmdstat_publish", () -> ask(1, "INFO commandstats"));
        Files.delete(file("conf/side-news"));
        Files.delete(file("conf/source-lives"));
        put("side", STANDBY);
        put("calls", "stepped-down lives-too");
        guard(listen);
        assertThat(file("conf/side-news")).doesNotExist();
        assertThat(file("conf/source-lives")).exists();
    }
}
