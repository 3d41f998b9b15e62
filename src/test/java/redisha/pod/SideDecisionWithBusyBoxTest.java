package redisha.pod;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import redisha.support.Programs;

/** The same tables with the awk of the default images. */
@Tag("servers")
@Tag("gate")
class SideDecisionWithBusyBoxTest extends SideDecisionTest {
    private static String busybox;

    @BeforeAll
    static void findBusyBox() throws IOException {
        busybox = Programs.muslBusybox().toString();
    }

    @Override
    List<String> awk(List<String> arguments) {
        return Stream.concat(Stream.of(busybox, "awk"), arguments.stream()).toList();
    }
}
