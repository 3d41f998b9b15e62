package redisha.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergedValuesTest {
    private final MergedValues merged = Given.merged(
            """
            replicas: 5
            sentinel: {quorum: null}
            topologySpreadConstraints: {maxSkew: 2}
            redis:
              podAnnotations: {prometheus.io/scrape: "true"}
              disableCommands: [A, B]
            """);

    @Test
    void everyKeyIsThereWhetherGivenOrNot() {
        assertThat(merged.integer("replicas")).isEqualTo(5);
        assertThat(merged.integer("redis.port")).isEqualTo(6379);
        assertThat(merged.flag("hardAntiAffinity")).isTrue();
        assertThat(merged.text("image.tag")).matches("[0-9.]+-alpine");
        assertThat(merged.items("redis.disableCommands")).hasSize(2);
        assertThat(merged.text("redis.podAnnotations.prometheus\\.io/scrape")).isEqualTo("true");
    }

    @Test
    void whatIsNotThereIsEmptyButAMissingNumberIsABug() {
        assertThat(merged.at("podAnnotations")).isNull();
        assertThat(merged.plain("sentinel.quorum")).isNull();
        assertThat(merged.text("redisPassword")).isEmpty();
        assertThat(merged.flag("exporter.sslEnabled")).isFalse();
        assertThat(merged.items("no.such.key")).isEmpty();
        assertThatThrownBy(() -> merged.integer("sentinel.quorum")).hasMessage("sentinel.quorum");
    }

    @Test
    void thePlaceOfAValueTellsWhereItCameFrom() {
        assertThat(merged.at("replicas").where()).hasToString("values.yaml:1:11");
        assertThat(merged.at("redis.port").where()).hasToString("default");
    }

    @ParameterizedTest
    @CsvSource({
        "true, true",
        "1, true",
        "x, true",
        "'\"false\"', true",
        "[0], true",
        "{a: null}, true",
        "false, false",
        "0, false",
        "0.0, false",
        "'\"\"', false",
        "[], false",
        "{}, false",
        "null, false",
    })
    void truthIsThatOfAHelmTemplate(String yaml, boolean truth) {
        assertThat(Given.merged("anything: " + yaml).truthy("anything")).isEqualTo(truth);
    }

    @Test
    void anUnknownPathIsNotTruthy() {
        assertThat(MergedValues.of(Given.SCHEMA, List.of()).truthy("no.such.key"))
                .isFalse();
    }
}
