package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** Another release with the same group name talks to this one, or answers at the address of a member. */
@Tag("servers")
class StrangersTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @Test
    void a_neighbour_at_the_address_of_a_lost_replica_is_neither_heard_nor_obeyed() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX);
                Neighbour neighbour = new Neighbour(folder, members)) {
            members.startAll();
            members.set(0, "value", 1, 2);
            members.crash(2);

            neighbour.start(members.address(2));

            Await.until(
                    "a Sentinel has had messages of the neighbour",
                    () -> members.askSentinel(0, "ACL", "LOG").contains(Neighbour.ADDRESS)
                            || members.said("sentinel", 0).contains(Neighbour.ADDRESS));
            assertThat(members.said("sentinel", 0)).doesNotContain(Neighbour.ADDRESS);
            for (int index : List.of(0, 1)) {
                members.awaitSaid("guard", index, "Sentinel forgets");
            }
            neighbour.start();
            members.start(2);
            members.awaitReady(2);
            assertThat(members.askRedis(0, "SLAVEOF", Neighbour.ADDRESS, "1")).startsWith("NOPERM");
            members.crash(0);

            members.awaitMasterOtherThan(0);
            assertThat(members.askRedis(members.masterIndex(), "GET", "key")).isEqualTo("value");
            assertThat(members.said("sentinel", 1) + members.said("sentinel", 2))
                    .doesNotContain(Neighbour.ADDRESS);
            assertThat(neighbour.askRedis("GET", "key")).isEqualTo("of the neighbour");
        }
    }

    /** Sentinel finds a master there, so it begins no failover. */
    @Test
    void a_replica_takes_over_from_a_neighbour_at_the_address_of_the_lost_master() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH, "secret", "other");
                Neighbour neighbour = new Neighbour(folder, members)) {
            members.startAll();
            members.set(0, "value", 1, 2);
            members.crash(0);

            neighbour.start(members.address(0));

            Await.until(
                    "a replica is the master",
                    () -> members.role(1).equals("master") || members.role(2).equals("master"));
            int master = members.role(1).equals("master") ? 1 : 2;
            assertThat(members.askRedis(master, "GET", "key")).isEqualTo("value");
            Await.seen("slave of " + members.address(master), () -> members.role(3 - master));
            members.set(master, "later", 3 - master);
            members.awaitSaid("guard", 3 - master, "Sentinel forgets");
        }
    }

    /**
     * A user's own definition of 'default' keeps the guard from refusing messages. The neighbour has no protection and hears
     * of the failover, so it may lose its data (docs/reference/rare-failures.md).
     */
    @Test
    void sentinels_that_have_followed_a_neighbour_return_to_their_master_and_forget_it_once_it_is_quiet()
            throws IOException {
        values.with("sentinel: {config: {user: 'default on nopass ~* &* +@all'}}");
        try (Members members = new Members(folder, values, Shell.DASH);
                Neighbour neighbour = new Neighbour(folder, members)) {
            members.startAll();
            members.set(0, "value", 1, 2);

            neighbour.start();

            members.release().indexes().forEach(index -> members.awaitSaid("sentinel", index, "+switch-master"));
            Await.until("a member is the master again", () -> {
                int master = members.masterIndex();
                return master >= 0 && members.role(master).equals("master");
            });
            Await.containing("belongs to another release", () -> {
                members.restartEndedRedis();
                return members.said("guard", 0);
            });
            neighbour.forgetMembers();
            awaitTwoOthers(members);
            DataSetTest.awaitEverywhere(members, "value");
        }
    }

    @Test
    void sentinels_hear_an_adopted_member_and_find_each_other_again_after_a_reset_of_all() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH)) {
            members.startAll();
            members.stop(2);
            AdoptedPodsTest.seeUpdate(members, 2);
            members.start(2);
            AdoptedPodsTest.awaitProbe(members, 2);
            awaitOpenDoors(members);

            members.failOver();

            members.awaitReady(0, 1);
            AdoptedPodsTest.awaitProbe(members, 2);
            members.stop(2);
            members.configure(2, members.release());
            members.start(2);
            members.awaitReady(0, 1, 2);
            for (int index : members.release().indexes()) {
                Await.containing("-publish", () -> members.askSentinel(index, "ACL", "LIST"));
            }
            for (int index : members.release().indexes()) {
                Await.seen(
                        "__sentinel__:hello\n0",
                        () -> members.askRedis(index, "PUBSUB", "NUMSUB", "__sentinel__:hello"));
            }

            for (int index : members.release().indexes()) {
                assertThat(members.askSentinel(index, "SENTINEL", "RESET", "*")).isEqualTo("1");
            }

            awaitTwoOthers(members);
        }
    }

    /** Until their next round, the others refuse the SLAVEOF of the old Sentinel, whose failover would then wait for its timeout. */
    private static void awaitOpenDoors(Members members) {
        String old = "conf/peers/" + members.release().names().announce().get(2);
        for (int index : List.of(0, 1)) {
            Await.seen("different", () -> Members.read(members.data(index).resolve(old)));
            Await.seen("OK", () -> members.askRedis(index, "ACL", "DRYRUN", "default", "SLAVEOF", "NO", "ONE"));
        }
    }

    private static void awaitTwoOthers(Members members) {
        for (int index : members.release().indexes()) {
            Await.containing("num-other-sentinels\n2", () -> {
                members.restartEndedRedis();
                return members.askSentinel(index, "SENTINEL", "MASTER", "mymaster");
            });
        }
    }
}
