package redisha.cluster;

import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.UserError;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The program that gives a context its credentials. As with kubectl, no shell reads its arguments, the user sees its standard
 * error, and it may ask on the terminal.
 */
record CredentialPlugin(String context, Cluster cluster, ExecConfig exec) {
    private static final String EXTENSION = "client.authentication.k8s.io/exec";

    /** A token, or a certificate with its key. It has no time limit, since the user may be logging in. */
    Config.ExecCredentialStatus run() {
        Process process = start();
        try (InputStream out = process.getInputStream()) {
            process.getOutputStream().close();
            String answer = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw failure("fails with exit code " + process.exitValue());
            }
            return credentials(answer).orElseThrow(() -> failure("gives no credentials"));
        } catch (IOException e) {
            throw failure("cannot be read");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("was interrupted");
        } finally {
            process.destroy();
        }
    }

    private Process start() {
        boolean interactive = !"Never".equals(exec.getInteractiveMode()) && hasTerminal();
        if (!interactive && "Always".equals(exec.getInteractiveMode())) {
            throw failure("has interactiveMode: Always, and standard input is not a terminal");
        }
        ProcessBuilder command = new ProcessBuilder(Stream.concat(Stream.of(exec.getCommand()), items(exec.getArgs()))
                        .map(word -> Objects.toString(word, ""))
                        .toList())
                .redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE)
                .redirectError(Redirect.INHERIT);
        try {
            items(exec.getEnv()).forEach(variable -> command.environment()
                    .put(String.valueOf(variable.getName()), Objects.toString(variable.getValue(), "")));
            command.environment().put("KUBERNETES_EXEC_INFO", information(interactive));
            return command.start();
        } catch (IllegalArgumentException e) {
            throw failure("has an invalid variable in env");
        } catch (IOException e) {
            String hint = exec.getInstallHint();
            throw new UserError(
                    this + " is not installed",
                    Utils.isNullOrEmpty(hint) ? "Install it, or put it on the PATH." : hint.strip());
        }
    }

    /** Java tells this only of standard input and output together. */
    private static boolean hasTerminal() {
        try {
            return new ProcessBuilder("sh", "-c", "test -t 0")
                            .redirectInput(Redirect.INHERIT)
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private String information(boolean interactive) {
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("kind", "ExecCredential")
                .put("apiVersion", exec.getApiVersion());
        ObjectNode spec = request.putObject("spec").put("interactive", interactive);
        if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
            ObjectNode told = Models.JSON
                    .convertValue(cluster, ObjectNode.class)
                    .remove(List.of("extensions", "certificate-authority"));
            told.put(
                    "certificate-authority-data",
                    ClusterAccess.authority(cluster).getBytes(StandardCharsets.UTF_8));
            items(cluster.getExtensions())
                    .filter(each -> EXTENSION.equals(each.getName()))
                    .forEach(each -> told.putPOJO("config", each.getExtension()));
            spec.set("cluster", told);
        }
        return Models.JSON.asJson(request);
    }

    private Optional<Config.ExecCredentialStatus> credentials(String answer) {
        try {
            return Optional.ofNullable(Models.JSON.unmarshal(answer, Config.ExecCredential.class))
                    .filter(credential -> Objects.equals(credential.apiVersion, exec.getApiVersion()))
                    .map(credential -> credential.status)
                    .filter(status ->
                            Utils.isNotNullOrEmpty(status.token) || Utils.isNotNullOrEmpty(status.clientKeyData));
        } catch (RuntimeException e) {
            // The message of a parser would quote the answer.
            return Optional.empty();
        }
    }

    /** kubectl writes null for an empty list. */
    private static <T> Stream<T> items(List<T> list) {
        return Stream.ofNullable(list).flatMap(List::stream).filter(Objects::nonNull);
    }

    private UserError failure(String problem) {
        return new UserError(this + " " + problem, "See what 'kubectl get nodes --context " + context + "' says.");
    }

    @Override
    public String toString() {
        return "the credential plugin '" + exec.getCommand() + "' of context " + context;
    }
}
