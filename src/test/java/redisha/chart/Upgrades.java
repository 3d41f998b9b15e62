package redisha.chart;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import redisha.cluster.MockCluster;
import redisha.support.CommandRun;
import tools.jackson.databind.ObjectMapper;

/** The base of tests in which the chart looks up what is installed in a cluster. */
abstract class Upgrades {
    static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path folder;

    @AutoClose
    static MockCluster cluster;

    static Installation chart;

    @BeforeAll
    static void make() throws IOException {
        cluster = new MockCluster(folder);
        chart = Installation.of(folder, Given.profile("recommended")).upgradingIn(cluster);
    }

    /** Runs redisha with these values for the release of the chart. It can read the installed objects with {@code --from -}. */
    static CommandRun redisha(String command, Given given, List<?> installed) throws IOException {
        String list = JSON.writeValueAsString(Map.of("apiVersion", "v1", "kind", "List", "items", installed));
        String words = command + " cache -n prod -f " + given.files().get(0);
        return CommandRun.of(list, (Object[]) words.split(" "));
    }
}
