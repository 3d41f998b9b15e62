package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import redisha.render.ConfigFiles;

/** What redis.conf and sentinel.conf say of the values; that servers start with them is for {@link MembersTest}. */
class RedisConfTest {
    private final TestValues values = new TestValues();

    @Test
    void eachServerSpeaksTlsByItsOwnPort() {
        values.with("redis: {tlsPort: 6385}");
        assertThat(conf("redis.conf"))
                .contains("tls-port 6385", "tls-cert-file /tls-certs/redis.crt", "tls-replication no");
        assertThat(conf("sentinel.conf")).doesNotContain("tls-");

        values.with("{redis: {tlsPort: null}, sentinel: {tlsPort: 26385}}");
        assertThat(conf("redis.conf")).doesNotContain("tls-");
        assertThat(conf("sentinel.conf")).contains("tls-port 26385", "tls-ca-cert-file /tls-certs/ca.crt");
    }

    @Test
    void clientCertificatesAreAskedForByEachServersOwnSetting() {
        values.with("{redis: {tlsPort: 6385, authClients: 'no'}, sentinel: {tlsPort: 26385}}");

        assertThat(conf("redis.conf")).contains("tls-auth-clients no");
        assertThat(conf("sentinel.conf")).doesNotContain("tls-auth-clients");
    }

    @Test
    void scriptsShowACertificateToTheServersThatAskForOne() {
        values.with("{redis: {port: 0, tlsPort: 6385}, sentinel: {port: 0, tlsPort: 26385, authClients: 'no'}}");

        assertThat(conf("settings.sh")).contains("REDIS_WANTS_CERTIFICATE=true", "SENTINEL_WANTS_CERTIFICATE=false");
        assertThat(conf("haproxy.cfg").lines().filter(line -> line.contains(" ssl ")))
                .isNotEmpty()
                .allMatch(line -> line.contains("client.pem"));
    }

    @Test
    void hostNamesAreResolvedWhereTheyAreAnnounced() {
        values.with("sentinel: {announceHostnames: true}");

        assertThat(conf("sentinel.conf")).contains("sentinel resolve-hostnames yes", "sentinel announce-hostnames yes");
    }

    @Test
    void aDirectiveThatIsNullHasNoLine() {
        values.with("redis: {config: {hz: null}}");
        assertThat(conf("redis.conf")).doesNotContain("hz");
    }

    @Test
    void noFileHoldsAPassword() {
        values.withRedisPassword();
        values.withSentinelPassword();

        assertThat(conf("redis.conf"))
                .contains("requirepass replace-default-auth\n", "masterauth replace-default-auth\n");
        assertThat(conf("sentinel.conf"))
                .contains("sentinel auth-pass mymaster replace-default-auth\n")
                .contains("requirepass replace-default-sentinel-auth\n");
    }

    @Test
    void aSentinelThatKnowsAPasswordStartsThroughAScript() {
        values.withRedisPassword();
        assertThat(healthFiles()).containsKey("sentinel_start.sh");
        assertThat(values.release().mendsSentinelConfig()).isTrue();

        values.with("sentinel: {customConfig: port 26379, customArgs: [/own.conf]}");
        assertThat(values.release().mendsSentinelConfig()).isFalse();
    }

    @Test
    void thePasswordOfAUserLineBecomesItsHash() {
        values.with("redis: {config: {user: ['app on >abc ~* +get']}}");

        assertThat(conf("redis.conf"))
                .contains("user app on #ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad ~* +get\n");
    }

    private String conf(String name) {
        return files().get(name);
    }

    private Map<String, String> files() {
        return ConfigFiles.of(values.release()).mounted();
    }

    private Map<String, String> healthFiles() {
        return ConfigFiles.of(values.release()).health();
    }
}
