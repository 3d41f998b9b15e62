package redisha.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.finding.UserError;

class ProfileTest {

    @Test
    void everyProfileFileIsListedAndSaysWhatItIsFor() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("profiles"))) {
            assertThat(Profile.all())
                    .extracting(Profile::name)
                    .containsExactlyInAnyOrderElementsOf(
                            files.map(file -> file.getFileName().toString().replace(".yaml", ""))
                                    .toList());
        }
        assertThat(Profile.all())
                .allSatisfy(profile -> assertThat(profile.summary()).isNotBlank());
        assertThat(Profile.all().get(0).name()).isEqualTo(Profile.STANDARD);
    }

    @ParameterizedTest(name = "[{0}]")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    fast-failover               | fast-failover
                    redis-ha home-lab           | redis-ha, home-lab
                    home-lab redis-ha home-lab  | home-lab, redis-ha
                    """)
    void profilesLieAboveEachOtherAsNamed(String given, String layers) {
        List<String> names = Arrays.asList(given.split(" "));
        assertThat(Profile.layers(names))
                .extracting(Layer::name)
                .containsExactly(Stream.of(layers.split(", "))
                        .map(name -> "profile " + name)
                        .toArray(String[]::new));
    }

    @Test
    void recommendedIsAnotherNameForTheDefaults() {
        MergedValues merged = MergedValues.of(Given.SCHEMA, Profile.layers(List.of("recommended")));
        assertThat(merged.root().plain()).isEqualTo(Given.SCHEMA.defaults().plain());
        assertThat(merged.flag("haproxy.enabled")).isTrue();
    }

    @Test
    void aValueOfAProfileKnowsItsLine() {
        MergedValues merged = MergedValues.of(Given.SCHEMA, Profile.layers(List.of("redis-ha")));
        assertThat(merged.flag("haproxy.enabled")).isFalse();
        assertThat(merged.at("haproxy.enabled").where().toString()).matches("profile redis-ha:[0-9]+:[0-9]+");
        assertThat(merged.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    fast-failver | Did you mean 'fast-failover'? Profiles: recommended, fast-failover, home-lab, single, valkey, argo-cd, redis-ha.
                    ../x         | Profiles: recommended, fast-failover, home-lab, single, valkey, argo-cd, redis-ha.
                    """)
    void anUnknownProfileIsAnsweredWithTheKnownOnes(String name, String hint) {
        UserError error = catchThrowableOfType(UserError.class, () -> Profile.layers(List.of(name)));
        assertThat(error.text()).isEqualTo("redisha: there is no profile '" + name + "'. " + hint);
    }
}
