package redisha.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.finding.Position;
import redisha.yaml.Tree;

class ValuesSchemaTest {
    private final ValuesSchema schema = Given.SCHEMA;

    @Test
    void aKeyTellsWhatTheSchemaSaysAboutIt() {
        Key port = schema.key("redis.port").orElseThrow();
        assertThat(port.types()).containsExactly("integer");
        assertThat(port.defaultValue().plain()).isEqualTo(6379L);
        assertThat(port.description()).isNotBlank();
        assertThat(schema.key("redisPassword").orElseThrow().secret()).isTrue();
        assertThat(schema.key("redis.masterGroupName").orElseThrow().template()).isTrue();
        assertThat(schema.key("existingSecret").orElseThrow().exact()).isTrue();
        assertThat(schema.key("haproxy.onNoQuorum").orElseThrow().ours()).isTrue();
        assertThat(schema.key("haproxy.onNoQuorum").orElseThrow().closedValues())
                .containsExactly("reject", "role");
        assertThat(schema.key("podAnnotations").orElseThrow().dead()).isNotEmpty();
        assertThat(schema.key("redis.nothing")).isEmpty();
    }

    @Test
    void everyKeyIsListedAndIsAChildOfItsParent() {
        assertThat(schema.keys()).hasSizeGreaterThan(306);
        assertThat(schema.key("image").orElseThrow().properties().values())
                .extracting(Key::name)
                .containsExactly("repository", "tag", "pullPolicy");
        assertThat(schema.root().properties().values()).extracting(Key::path).contains("redis", "replicas");
        assertThat(schema.key("redis.port").orElseThrow().properties().values()).isEmpty();
    }

    @Test
    void theDefaultsAreATreeInTheOrderOfTheSchemaAndEachPlaceSaysDefault() {
        Tree.Mapping defaults = schema.defaults();
        Map<?, ?> plain = (Map<?, ?>) defaults.plain();
        assertThat(plain.get("replicas")).isEqualTo(3L);
        assertThat(plain.get("image"))
                .asInstanceOf(InstanceOfAssertFactories.MAP)
                .containsOnlyKeys("repository", "tag", "pullPolicy")
                .containsEntry("pullPolicy", "IfNotPresent");
        assertThat(plain.containsKey("podAnnotations")).isFalse();
        assertThat(plain.containsKey("redisPassword")).isTrue();
        assertThat(plain.get("redisPassword")).isNull();
        assertThat(List.copyOf(defaults.entries().keySet()))
                .isSubsetOf(schema.root().properties().values().stream()
                        .map(Key::name)
                        .toList());
        assertThat(defaults.get("replicas").where()).isEqualTo(Position.of("default"));
    }

    @ParameterizedTest(name = "{0} . {1}")
    @CsvSource({
        "redis, replcas, Did you mean 'replicas' at the top level?",
        "'', replcas, Did you mean 'replicas'?",
        "redis, masterGroupname, Did you mean 'masterGroupName'?",
        "redis, prot, Did you mean 'port'?",
        "haproxy, replicsa, Did you mean 'replicas'?",
        "'', masterGroupName, Did you mean 'redis.masterGroupName'?",
        "sentinel, redisPassword, Did you mean 'redisPassword' at the top level?",
        "'', pasword, ''",
        "sentinel, pasword, Did you mean 'password'?",
        "persistentVolume, existingClaim, ''",
        "backup.s3, access_key, ''",
        "'', type, ''",
        "sentinel, parallelSyncs, Did you mean 'sentinel.config.parallel-syncs'?",
        "'', zzz, ''",
        "redis, '', ''",
        "'', x, ''",
    })
    void anUnknownKeyIsAnsweredWithTheNearestOne(String parent, String name, String answer) {
        assertThat(schema.didYouMean(parent, name)).isEqualTo(answer);
    }

    @Test
    void aPathIsAnsweredWithTheNearestPath() {
        assertThat(schema.nearest("redis.confg")).contains("redis.config");
        assertThat(schema.nearest("qqqqqq")).isEmpty();
    }

    @Test
    void aKeyThatNeedsAValueCannotBeRemoved() {
        assertThat(schema.key("redis.port").orElseThrow().removable()).isFalse();
        assertThat(schema.key("global").orElseThrow().removable()).isFalse();
        assertThat(schema.key("image.repository").orElseThrow().removable()).isFalse();
        assertThat(schema.key("sentinel.quorum").orElseThrow().removable()).isTrue();
        assertThat(schema.key("nodeSelector").orElseThrow().removable()).isTrue();
        assertThat(schema.key("redis.lifecycle").orElseThrow().removable()).isTrue();
    }
}
