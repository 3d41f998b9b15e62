package redisha.validate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;

/** Each port of a rendered release that lets a client in without its login has a finding. */
class LoginFindingsTest {
    private static final String TLS = "auth=false,tls.issuerRef.name=ca,redis.tlsPort=6380,sentinel.tlsPort=26380";
    private static final Pattern FINDING = Pattern.compile("(?m)^::(error|warning)|lends-certificate|without-login");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    auth=true,existingSecret=p                                                    | ''
                    auth=true,existingSecret=p,sentinel.openToChanges=true                        | without-login
                    TLS                                                                           | without-login without-login
                    TLS,redis.port=0,sentinel.port=0                                              | ::error lends-certificate
                    TLS,join.host=outside,join.tls=true                                           | without-login without-login ::warning lends-certificate
                    TLS,redis.port=0,sentinel.port=0,join.host=outside,join.tls=true              | ::error lends-certificate
                    TLS,redis.port=0,sentinel.port=0,auth=true,existingSecret=p                   | ::warning lends-certificate
                    TLS,redis.port=0,sentinel.port=0,haproxy.tls.enabled=true,redis.authClients=yes | ''
                    """)
    void an_open_port_is_reported(String values, String expected) {
        CommandRun rendered = CommandRun.of("", "render", "--no-validate", "--set", values.replace("TLS", TLS));
        assertThat(rendered.exitCode()).as(rendered.errors()).isZero();

        String report = CommandRun.of(rendered.output(), "validate", "-", "-o", "github")
                .output();

        assertThat(String.join(
                        " ",
                        FINDING.matcher(report)
                                .results()
                                .map(MatchResult::group)
                                .toList()))
                .as(report)
                .isEqualTo(expected);
    }
}
