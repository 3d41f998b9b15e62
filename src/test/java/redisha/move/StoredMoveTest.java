package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.cluster.NamespaceClient.Kind;
import redisha.compatibility.StoredFormat;
import redisha.compatibility.StoredFormat.Archive;
import redisha.yaml.JsonWriter;

/** Moves that earlier versions have begun. The archives have the objects in the cluster; the servers are new. */
@Tag("servers")
@Tag("gate")
class StoredMoveTest {
    /** Not the default, so that only the stored state can bring it back. */
    static final String OLD_SETTING = "min-replicas-to-write 1";

    static Stream<Archive> moves() throws IOException {
        return StoredFormat.allArchives().filter(archive -> archive.has("move"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("moves")
    void the_move_goes_on_and_its_way_back_restores_what_the_user_had(Archive archive, @TempDir Path folder)
            throws IOException {
        try (MockMove move = new MockMove(folder);
                Stream<Path> objects = Files.list(archive.unpackTo(folder.resolve("stored")))) {
            String service = service(move);
            move.old.ask("CONFIG SET " + OLD_SETTING);
            for (Path object : objects.toList()) {
                move.cluster.put(Files.readString(object));
            }
            // The first request starts the pods of the release.
            move.cluster.client().list(Kind.POD);

            if (archive.has("switched")) {
                move.takeOver();
            } else {
                move.expect(0, MockMove.options(Step.SWITCH));
            }
            move.assertClientsHaveAllWritesOn(move.first());
            move.expect(0, MockMove.options(Step.BACK));

            assertThat(service(move)).isEqualTo(service);
            assertThat(move.old.reply("CONFIG GET min-replicas-to-write")).isEqualTo(OLD_SETTING);
            move.old.ask("CONFIG SET min-replicas-to-write 0");
            move.assertClientsHaveAllWritesOn(move.old);
        }
    }

    private static String service(MockMove move) {
        return JsonWriter.compact(
                move.cluster.get(Kind.SERVICE, "redis").orElseThrow().at("spec").tree());
    }
}
