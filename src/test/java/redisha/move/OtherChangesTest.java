package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.move.MockMove.VALUES;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.cluster.Models;
import redisha.cluster.NamespaceClient.Kind;
import redisha.command.QuickMove;

/** A move is not alone in its namespace: other commands run, Services change, and masters fail. */
@Tag("servers")
@Tag("gate")
class OtherChangesTest {
    private MockMove move;

    @BeforeEach
    void start(@TempDir Path folder) {
        move = new MockMove(folder);
    }

    @AfterEach
    void stop() {
        move.close();
    }

    @Test
    void a_second_way_back_does_not_copy_over_newer_writes() {
        move.reach(MoveState.COPYING_BACK);
        beforeTheAnswer(() -> {
            move.expect(0, "--back --yes");
            assertThat(move.write()).isTrue();
        });

        move.expect(2, "--back");

        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void a_way_back_that_finish_has_overtaken_leaves_the_release_writable() {
        move.reach(MoveState.SWITCHED);
        move.fault = request -> {
            if (move.old.info().isLinked()) {
                ConfigMap record = Models.typed(
                        move.cluster.get(Kind.CONFIG_MAP, MockMove.RECORD).orElseThrow(), ConfigMap.class);
                record.getData().put("state", MoveState.FINISHING.name());
                move.cluster.put(record);
            }
            return 0;
        };

        move.expect(2, "--back --yes");

        move.assertClientsHaveAllWritesOn(move.first());
    }

    @Test
    void clients_that_were_routed_to_a_third_server_stay_there() {
        move.reach(MoveState.COPYING);
        beforeTheAnswer(() -> move.cluster.put(MockMove.SERVICE.replace("app: redis", "app: third")));

        for (String options : List.of("", "--switch --force", "--back --yes")) {
            assertThat(move.expect(2, options)).contains("routes neither to the old server nor to cache");
        }

        move.expect(0, "--back --force");
        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void a_standby_is_no_target() {
        assertThat(move.expect(2, MockMove.options(Step.COPY) + " --set standby.enabled=true"))
                .contains("standby");
        assertThat(move.state()).isEqualTo(MoveState.NEW);

        move.reach(MoveState.COPYING);
        move.first().ask("CONFIG SET proc-title-template side=standby");

        assertThat(move.expect(2, "--switch")).contains("cache is a standby");
        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void force_alone_does_not_abandon_writes_during_a_failover() {
        move.reach(MoveState.SWITCHED);
        move.first().close();
        move.cluster.remove(Kind.POD, MockMove.MEMBERS + "-0");

        assertThat(move.expect(2, "--back --force")).contains("may become master", "--yes");
        assertThat(move.state()).isEqualTo(MoveState.SWITCHED);

        move.expect(0, "--back --force --yes");
    }

    @Test
    void the_release_takes_neither_the_labels_nor_the_names_of_others() {
        move.cluster.put("--- {apiVersion: v1, kind: ConfigMap, metadata: {name: cache-redis-configmap}}");
        // Without the checks, the command would wait for pods.
        move.fail("PATCH .*/statefulsets/(?!.*dryRun)", 503);

        assertThat(move.expect(2, VALUES + ",nameOverride=redis --only ha/even-members"))
                .contains("would also select", "ConfigMap/cache-redis-configmap: it exists");

        assertThat(move.state()).isEqualTo(MoveState.NEW);
    }

    /** The next command runs in a terminal, and this happens while it waits for a yes. */
    private void beforeTheAnswer(Runnable change) {
        move.program = words -> {
            move.program = QuickMove::run;
            return QuickMove.agreeAfter(change, words);
        };
    }
}
