package redisha.pod;

import redisha.model.Release;

/** Kinds of releases whose files differ. */
enum Variant {
    PLAIN("{}"),
    PASSWORDS("{auth: true, existingSecret: cache, sentinel: {auth: true, existingSecret: cache-sentinel}}"),
    TLS_ONLY(
            "{auth: true, existingSecret: cache, redis: {port: 0, tlsPort: 6379}, sentinel: {port: 0, tlsPort: 26379}}"),
    TLS_WITHOUT_CLIENT_CERTIFICATES(
            """
            auth: true
            existingSecret: cache
            redis: {port: 0, tlsPort: 6379, authClients: "no"}
            sentinel: {port: 0, tlsPort: 26379, authClients: "no"}
            """),
    BOTH_PORTS("{redis: {tlsPort: 6385}, sentinel: {tlsPort: 26385}}"),
    IPV6("haproxy: {IPv6: {enabled: true}, metrics: {enabled: true}}"),
    HOST_NAMES("sentinel: {announceHostnames: true}"),
    PROXY_LIMITS(
            """
            announceServices: {headless: true}
            haproxy: {backendMaxConn: 5, timeout: {queue: 9s}, resolvers: {enabled: true}, globalConfig: "global\\n  maxconn 300"}
            """),
    ONE_MEMBER("replicas: 1"),
    JOINING(
            "{auth: true, existingSecret: cache, join: {host: old.example}, redis: {tlsPort: 6385, tlsReplication: true}}"),
    TWELVE_MEMBERS("{replicas: 12, ro_replicas: '10,11'}"),
    CUSTOM_CONFIGURATIONS(
            """
            auth: true
            existingSecret: cache
            redis:
              customConfig: |-
                port 6379
                requirepass "replace-default-auth"
            sentinel: {customConfig: port 26379}
            haproxy:
              customConfig: |
                defaults
                  mode http
                  timeout connect 1s
                  timeout client 1s
                  timeout server 1s
                listen health
                  bind :8888
                  monitor-uri /healthz
            """),
    ROLE_WITHOUT_QUORUM("haproxy: {onNoQuorum: role, stickyBalancing: true}"),
    FRONT_TLS(
            """
            haproxy:
              containerPort: 6443
              tls: {enabled: true, secretName: pem, keyName: client.pem, certMountPath: /tls-certs}
            """);

    final String yaml;

    Variant(String yaml) {
        this.yaml = yaml;
    }

    Release release() {
        return new TestValues().with(yaml).release();
    }
}
