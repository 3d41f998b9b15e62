package redisha.cluster;

import io.fabric8.kubernetes.client.dsl.internal.ExecWebSocketListener;
import io.fabric8.kubernetes.client.dsl.internal.PodOperationContext;
import io.fabric8.kubernetes.client.dsl.internal.PodOperationContext.StreamContext;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import redisha.cluster.NamespaceClient.Output;

/**
 * Runs a command with the client's exec. It gives that its WebSocket itself: {@code PodResource.exec} would also read and watch
 * the pod, which needs more permissions, and would wait a minute for a node that is gone.
 */
final class PodCommand {
    private PodCommand() {}

    /** @param path of the subresource, with its query */
    static Output run(Request request, String path, int millis) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PodOperationContext streams = new PodOperationContext()
                .toBuilder()
                        .output(new StreamContext(out))
                        .error(new StreamContext(err))
                        .build();
        ExecWebSocketListener command =
                new ExecWebSocketListener(streams, request.server().tasks(), Models.JSON);
        CompletableFuture<WebSocket> opening = request.server().webSocket(path, command);
        try {
            Integer exitCode = opening.thenCompose(opened -> command.exitCode()).get(millis, TimeUnit.MILLISECONDS);
            if (exitCode == null || exitCode < 0) {
                throw request.unknown("the command did not start, or the connection broke");
            }
            return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        } catch (ExecutionException e) {
            throw request.failed(e);
        } catch (TimeoutException e) {
            throw request.unknown("the command timed out after " + millis + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw request.unknown("interrupted");
        } finally {
            opening.thenRun(command::close);
        }
    }
}
