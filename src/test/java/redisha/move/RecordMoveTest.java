package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.cluster.NamespaceClient.Kind;
import redisha.compatibility.StoredFormat;
import redisha.manifest.Manifest;
import redisha.yaml.JsonWriter;

/** Has {@code -Dprogram} begin a move, and keeps the objects that it leaves in the cluster for {@link StoredMoveTest}. */
@Tag("servers")
@Tag("on-demand")
class RecordMoveTest {
    @ParameterizedTest
    @EnumSource(names = {"COPYING", "SWITCHED"})
    void the_program_begins_a_move(MoveState state, @TempDir Path folder) throws IOException {
        StoredFormat format = StoredFormat.toRecord();
        Path content = Files.createDirectory(folder.resolve("content"));
        try (MockMove move = new MockMove(folder)) {
            move.old.ask("CONFIG SET " + StoredMoveTest.OLD_SETTING);
            move.program = words -> MoveStateTest.run(StoredFormat.program(), words);

            move.reach(state);

            assertThat(move.served()).isSameAs(state == MoveState.SWITCHED ? move.first() : move.old);
            for (Kind kind : List.of(Kind.STATEFUL_SET, Kind.DEPLOYMENT, Kind.SERVICE, Kind.CONFIG_MAP, Kind.SECRET)) {
                for (Manifest object : move.cluster.client().list(kind)) {
                    Files.writeString(
                            content.resolve(object.kind() + "-" + object.name() + ".json"),
                            JsonWriter.compact(object.at().tree()));
                }
            }
        }
        new StoredFormat.Archive(format, "move+" + state.name().toLowerCase(Locale.ROOT)).pack(content);
    }
}
