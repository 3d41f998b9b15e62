package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;

/** A pod of DandyDeveloper's chart has no guard, so it starts only as a replica of a master with its data, and hands over by itself. */
@Tag("servers")
class AdoptedChecksTest extends MemberChecks {
    private static final String WAITING = "waits for a master with its data";

    @Test
    void it_starts_as_a_replica_with_its_own_address_and_the_password_of_its_pod() throws IOException {
        startMaster();
        members.makePod(1, values.copy().withRedisPassword().release(), "a \"word\"");

        assertThat(startPod()).isEmpty();

        assertThat(Files.readAllLines(file(1, "conf/redis.conf")))
                .contains("replicaof " + members.address(0) + " " + port())
                .contains("replica-announce-ip " + members.address(1))
                .contains("requirepass \"a \\\"word\\\"\"", "masterauth \"a \\\"word\\\"\"");
        assertThat(file(1, "conf/sentinel.conf"))
                .content()
                .contains("monitor mymaster " + members.address(0) + " ", "auth-pass mymaster \"a ");
    }

    @Test
    void it_waits_while_the_named_member_has_other_data_or_is_no_master() throws IOException {
        startMaster();
        write(file(1, "data-set"), "aa.ours,earlier\n");
        members.askRedis(0, "CONFIG", "SET", "proc-title-template", "{title} history=bb.other");
        assertThat(startPod()).contains(WAITING);
        members.askRedis(0, "CONFIG", "SET", "proc-title-template", "{title} history=aa.ours");
        tell(0, "REPLICAOF " + OUTSIDE + " " + outsidePort);
        assertThat(startPod()).contains(WAITING);
        assertThat(file(1, "conf/redis.conf")).doesNotExist();
        tell(0, "REPLICAOF NO ONE");

        assertThat(startPod()).isEmpty();

        assertThat(file(1, "conf/redis.conf")).exists();
    }

    /** From 8.12 on, redis-cli wants the address that it dials in the certificate. Older ones refuse the option that ends that. */
    @ParameterizedTest
    @ValueSource(strings = {"*--no-verify-hostname*) ;; *--tls*) exit 1", "*--no-verify-hostname*) exit 1"})
    void with_tls_it_finds_a_master_whose_address_the_certificate_lacks(String refusal) throws IOException {
        startMaster();
        Path settings = members.home(1).resolve("readonly-config/settings.sh");
        write(
                settings,
                Files.readString(settings) + "REDIS_TLS=--tls SENTINEL_TLS=--tls TLS_CERT=c TLS_KEY=k TLS_CA=\n");
        // The servers have no TLS, so its options are left out.
        String withoutTls = "until [ $1 = -p ] || [ $1 = --version ]; do shift; done";
        before(1, "redis-cli", "case $* in " + refusal + " ;; esac; " + withoutTls);

        assertThat(startPod()).isEmpty();

        assertThat(file(1, "conf/redis.conf")).content().contains("replicaof " + members.address(0));
    }

    @Test
    void it_never_starts_as_the_master() throws IOException {
        pods(2, "{}");
        startSentinels(1);
        members.redisAlone(1);
        AdoptedPodsTest.seeUpdate(members, 1);

        assertThat(startPod()).contains(WAITING);
    }

    @Test
    void a_master_asks_for_a_failover_only_when_its_replica_has_the_last_write_and_then_follows() throws IOException {
        startPair(2);
        AdoptedPodsTest.seeUpdate(members, 1);
        before(
                1,
                "redis-cli",
                "case $* in *' sentinel failover '*) : >/data/asked; echo OK; exit ;; *get-master-addr*) echo %s; exit ;; esac"
                        .formatted(members.address(0)));
        link.cut();
        tell(1, "SET key last");
        clock(1).hurry();
        assertThat(handOver()).contains("no hand-over");
        assertThat(file(1, "asked")).doesNotExist();
        assertThat(members.askRedis(1, "INFO", "commandstats")).contains("|pause");
        clock(1).stopHurrying();
        tell(1, "CLIENT UNPAUSE");
        link.mend();
        Await.seen("last", () -> key(0));

        assertThat(handOver()).contains("handed over to " + members.address(0));

        assertThat(members.role(1)).isEqualTo("slave of " + members.address(0));
    }

    @Test
    void a_master_that_has_crashed_stays_down_until_its_replica_has_taken_over() throws IOException {
        startPair(2);
        startSentinels(0);
        members.kill("sentinel", 1);
        crashMaster();
        assertThat(restartRedis())
                .contains("waits until a replica has taken over")
                .doesNotContain("redis-server");
        tell(0, "REPLICAOF NO ONE");

        assertThat(restartRedis()).contains("redis-server with its.conf");

        assertThat(file(1, "conf/redis.conf")).content().contains("replicaof " + members.address(0) + " " + port());
    }

    @Test
    void a_replica_starts_at_once_and_so_does_a_master_that_nobody_can_replace() throws IOException {
        startPair(2);
        crashMaster();
        write(file(1, "conf/redis.conf"), "slaveof 127.0.0.99 1\n");
        assertThat(restartRedis()).startsWith("redis-server");
        write(file(1, "conf/redis.conf"), "");
        tell(0, "CONFIG SET replica-priority 0");

        assertThat(restartRedis()).startsWith("redis-server");
    }

    @Test
    void a_master_that_starts_again_asks_for_its_failover_if_only_its_own_sentinel_is_missing() throws IOException {
        pods(3, "{}");
        startSentinels(1);
        members.kill("sentinel", 1);
        AdoptedPodsTest.seeUpdate(members, 1);
        before(1, "redis-cli", "case $* in *' sentinel failover '*) echo OK; exit ;; esac");
        String thirtySeconds =
                "#!/bin/sh\necho >>/data/naps; [ $(grep -c '' /data/naps) -le 15 ] || { rm /data/naps; exit 1; }\n";
        Members.executable(members.home(1).resolve("bin/sleep"), members.local(1, thirtySeconds));
        assertThat(members.run(1, "readonly-config/init.sh").output()).contains("Asked cache-announce-0 to replace");
        members.kill("sentinel", 0);

        assertThat(members.run(1, "readonly-config/init.sh").output())
                .contains(WAITING)
                .doesNotContain("Asked");
    }

    @Test
    void a_master_starts_with_its_own_data_if_sentinel_finds_no_replica_fit() throws IOException {
        startPair(2);
        startSentinels(1);
        crashMaster();
        before(1, "redis-cli", "case $* in *' sentinel failover '*) echo NOGOODSLAVE; exit ;; esac");
        Members.executable(members.home(1).resolve("bin/redis-server"), "#!/bin/sh\necho redis-server\n");

        assertThat(members.run(1, "readonly-config/redis-start.sh").output())
                .containsSubsequence("waits", "redis-server");

        assertThat(file(1, "conf/redis.conf")).isEmptyFile();
    }

    @Test
    void a_master_finds_the_offset_of_a_replica_with_an_ipv6_address() throws IOException {
        startPair(2);
        AdoptedPodsTest.seeUpdate(members, 1);
        String info = "slave0:ip=fd00::2,port=6379,state=online,offset=90,lag=0\\r\\nmaster_repl_offset:90\\r\\n";
        before(
                1,
                "redis-cli",
                "case $* in *'info replication') printf '%s'; exit ;; *' sentinel failover '*) : >/data/asked ;; esac"
                        .formatted(info));
        clock(1).hurry();

        handOver();

        assertThat(file(1, "asked")).exists();
    }

    private void crashMaster() throws IOException {
        members.kill("redis", 1);
        AdoptedPodsTest.seeUpdate(members, 1);
        write(file(1, "conf/redis.conf"), "");
    }

    /** The container of member 1, until it would wait or become Redis. */
    private String restartRedis() throws IOException {
        Members.executable(members.home(1).resolve("bin/sleep"), "#!/bin/sh\nexit 1\n");
        Members.executable(members.home(1).resolve("bin/redis-server"), "#!/bin/sh\necho redis-server with $1\n");
        return members.runText(1, "sh /readonly-config/redis-start.sh its.conf").output();
    }

    private void startMaster() throws IOException {
        pods(2, "{}");
        startSentinels(0);
        members.kill("sentinel", 1);
        members.redisAlone(0);
        AdoptedPodsTest.seeUpdate(members, 1);
    }

    /** The init container of member 1, until it would wait. */
    private String startPod() throws IOException {
        Members.executable(members.home(1).resolve("bin/sleep"), "#!/bin/sh\nexit 1\n");
        return members.run(1, "readonly-config/init.sh").output();
    }

    private String handOver() {
        return members.run(1, "readonly-config/trigger-failover-if-master.sh").output();
    }
}
