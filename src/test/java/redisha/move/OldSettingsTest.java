package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.redis.LocalRedis;
import redisha.support.Await;
import redisha.values.GivenValues;
import redisha.values.SetOption;
import redisha.values.ValuesReader;
import redisha.values.ValuesSchema;

@Tag("servers")
@Tag("gate")
class OldSettingsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            lua                        | image.repository=valkey/valkey   | false | ''
            vectorset                  | replicas=3                       | false | ''
            vectorset ReJSON bf search | replicas=3                       | true  | ''
            ReJSON                     | redis.bundledModules=false       | false | ''
            ReJSON                     | image.tag=7.4.1                  | false | ReJSON
            ReJSON                     | image.repository=valkey/valkey   | false | ReJSON
            ReJSON graph               | replicas=3                       | true  | graph
            graph                      | redis.config.loadmodule=/own.so  | false | ''
            """)
    void modules_are_taken_over_or_named(
            String modules, String values, boolean bundled, String missing, @TempDir Path folder) {
        String info = Stream.of(modules.split(" "))
                .map(name -> "module:name=" + name + ",ver=1,api=1\r\n")
                .collect(Collectors.joining());
        GivenValues given = new ValuesReader(ValuesSchema.load(), tree -> List.of(), InputStream.nullInputStream())
                .given(new ValuesReader.Request(
                        List.of(), List.of(), "", Map.of(SetOption.TYPED, List.of(values)), false));
        try (LocalRedis server = new LocalRedis(folder);
                Servers servers = new Servers(Await.millisForAnswer())) {
            OldServer old = OldServer.outside(Source.ofUrl("127.0.0.1:" + server.port()), LocalRedis.OPEN, servers);

            OldSettings settings = new OldSettings(old, Modules.names(info), given);

            assertThat(settings.adopted().addTo(given).merged().flag("redis.bundledModules"))
                    .isEqualTo(bundled);
            assertThat(String.join(" ", settings.missingModules())).isEqualTo(missing);
        }
    }
}
