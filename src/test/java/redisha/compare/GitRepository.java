package redisha.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.support.Checkout;
import redisha.support.CommandRun;

/** A real repository, and the texts of releases to put into it. */
record GitRepository(Path top) {
    static final String LOGIN = "passwordSecret: login";
    static final String TLS = LOGIN + ", tls: {enabled: true, secretName: certificates}";

    static GitRepository in(Path folder) throws Exception {
        GitRepository repository = new GitRepository(Files.createDirectories(folder));
        repository.run("git init -q -b main");
        return repository;
    }

    static String flux(String name, String values) {
        return """
                apiVersion: helm.toolkit.fluxcd.io/v2
                kind: HelmRelease
                metadata: {name: %s, namespace: shop}
                spec:
                  chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
                  values: {profile: recommended, %s}
                """
                .formatted(name, values);
    }

    static String argo(String name, String values) {
        return argo(name, "HEAD", "in-cluster", values);
    }

    static String argo(String name, String version, String cluster, String values) {
        return """
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: {name: %s, namespace: argocd}
                spec:
                  destination: {namespace: shop, name: %s}
                  source:
                    repoURL: example.org/redisha
                    chart: redis-ha
                    targetRevision: "%s"
                    helm: {valuesObject: {%s}}
                """
                .formatted(name, cluster, version, values);
    }

    static String manifests(String name, String values) {
        return CommandRun.of("{" + values + "}", "render", name, "-n", "shop", "-f", "-", "--no-validate")
                .output();
    }

    static CommandRun validate(Object... arguments) {
        return CommandRun.of(
                "",
                Stream.concat(Stream.of("validate", "--skip", "schema/no-schema"), Stream.of(arguments))
                        .toArray());
    }

    Path file(String name) {
        return top.resolve(name);
    }

    Path write(String name, String text) throws IOException {
        Files.createDirectories(file(name).getParent());
        return Files.writeString(file(name), text);
    }

    void commit(String name, String text) throws Exception {
        write(name, text);
        run("commit");
    }

    /** Validates the whole repository against the commit before the last. */
    CommandRun validateLastCommit() {
        return validate(top, "--base", "HEAD^");
    }

    /** Shell text, in which {@code commit} commits all files. */
    void run(String commands) throws Exception {
        String commit =
                "commit() { git add -A && git -c user.name=a -c user.email=a@b commit -qm change --allow-empty; }; ";
        assertThat(Checkout.run(top, Map.of(), new byte[0], List.of("sh", "-ec", commit + commands))
                        .exitCode())
                .as(commands)
                .isZero();
    }
}
