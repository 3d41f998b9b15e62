package redisha.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.Supplier;
import redisha.cluster.ApiFailure.Reason;
import redisha.cluster.NamespaceClient.Permission;
import redisha.finding.UserError;
import redisha.manifest.Manifest;

/**
 * One request to the API server, as an error message describes it.
 *
 * @param name of the object; empty for a list
 */
record Request(ApiServer server, String namespace, Permission permission, String name) {

    /** Calls the client, and turns its exceptions into an {@link ApiFailure}. */
    <T> T send(Supplier<T> call) {
        try {
            return call.get();
        } catch (KubernetesClientException e) {
            throw failed(e);
        } catch (UserError e) {
            throw new ApiFailure(Reason.UNKNOWN, permission, e.getMessage(), e.hint());
        }
    }

    /** What is at a path. */
    byte[] bytes(String path) {
        ApiServer.Answer answer = send(() -> server.get(path));
        if (!answer.isFine()) {
            throw refused(answer.code(), server.message(new ApiServer.ApiList("", permission.resource()), answer));
        }
        return answer.body();
    }

    /** The same as objects; a list comes after its items. */
    List<Manifest> objects(String path) {
        byte[] body = bytes(path);
        return send(() -> Models.read(server + " " + (permission.resource() + " " + name).strip(), body));
    }

    ApiFailure failed(Exception failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof WebSocketHandshakeException refusal) {
                return refused(refusal.getResponse().code(), "");
            }
            if (each instanceof KubernetesClientException refusal && refusal.getCode() > 0) {
                return refused(
                        refusal.getCode(),
                        ApiServer.detail(
                                refusal.getStatus() == null
                                        ? null
                                        : refusal.getStatus().getMessage()));
            }
        }
        UserError fault = ConnectionFault.of(problem(), failure);
        return new ApiFailure(Reason.UNKNOWN, permission, fault.getMessage(), fault.hint());
    }

    /** @param detail the server's explanation after a colon; may be empty */
    ApiFailure refused(int code, String detail) {
        if (code == HttpURLConnection.HTTP_UNAUTHORIZED) {
            UserError login = server.unauthorized();
            return new ApiFailure(Reason.REFUSED, permission, login.getMessage(), login.hint());
        }
        Reason reason = Reason.of(code);
        String hint =
                switch (reason) {
                    case NOT_FOUND -> "Check the name, the namespace and the context.";
                    case FORBIDDEN -> "This needs a role that allows: " + permission + ".";
                    case CONFLICT -> "Something else has changed it meanwhile. Run the command again.";
                    case REFUSED -> "Correct this, and run the command again.";
                    case UNKNOWN -> "Run the command again when the API server is well: kubectl get --raw /readyz.";
                };
        return new ApiFailure(reason, permission, problem() + " (" + code + ")" + detail, hint);
    }

    ApiFailure unknown(String why) {
        return new ApiFailure(Reason.UNKNOWN, permission, problem() + ": " + why, "Run the command again.");
    }

    private String problem() {
        return server + ", namespace " + namespace + ": cannot " + (permission + " " + name).strip();
    }
}
