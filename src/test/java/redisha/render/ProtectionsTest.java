package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;

/** The examples switch passwords, TLS and monitoring on together. Here each reason for a protection or a login stands alone. */
class ProtectionsTest {
    private static final String PASSWORD = "auth=true,existingSecret=logins";
    private static final String TLS = "tls.enabled=true,tls.secretName=certs";

    @ParameterizedTest(name = "{1}: {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    auth=false | exporter.enabled=true | REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT
                    exporter.enabled=true,auth=false | PASSWORD | subPath: exporter.json
                    exporter.enabled=true | TLS | subPath: tls
                    auth=false | PASSWORD | mountPath: /usr/local/sbin/redis-cli
                    exporter.enabled=true | exporter.script=return | mountPath: /script
                    PASSWORD | acl.users[0].name=app,acl.users[0].existingSecret=app,acl.users[0].rules=+get | ' HAS_ACCOUNT=true'
                    TLS,haproxy.tls.enabled=false,redis.authClients=no,sentinel.authClients=no \
                    | redis.authClients=yes | REDISHA_SHOWS_CERT yes
                    TLS,haproxy.tls.enabled=false,redis.authClients=no,sentinel.authClients=no \
                    | sentinel.authClients=yes | REDISHA_SHOWS_CERT yes
                    networkPolicy.clients[0].namespace=shop,haproxy.metrics.enabled=true,networkPolicy.monitoring=false \
                    | networkPolicy.monitoring=true | - port: 9101
                    backup.enabled=true,backup.s3.destination=s3://b | backup.s3.existingSecret=bucket | envFrom
                    """)
    void one_reason_is_enough(String settings, String reason, String text) {
        assertThat(render(settings)).doesNotContain(text);
        assertThat(render(settings + "," + reason)).contains(text);
    }

    private static String render(String settings) {
        String all = settings.replace("PASSWORD", PASSWORD).replace("TLS", TLS);
        CommandRun run = CommandRun.of("", "render", "--set", all);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.output();
    }
}
