package redisha.cluster;

import java.net.HttpURLConnection;
import redisha.cluster.NamespaceClient.Permission;
import redisha.finding.UserError;

/** A request to the API server did not succeed. Unless a caller handles its reason, it ends the command. */
public final class ApiFailure extends UserError {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final transient Permission permission;

    /** What a failure says about the cluster. */
    public enum Reason {
        NOT_FOUND,
        FORBIDDEN,
        /** The object exists already, or has changed since it was read. */
        CONFLICT,
        /** The server has rejected the request for another reason, and has changed nothing. */
        REFUSED,
        /** There is no answer, or an error of the server. A change may or may not have happened. */
        UNKNOWN;

        static Reason of(int httpCode) {
            return switch (httpCode) {
                case HttpURLConnection.HTTP_NOT_FOUND -> NOT_FOUND;
                case HttpURLConnection.HTTP_FORBIDDEN -> FORBIDDEN;
                case HttpURLConnection.HTTP_CONFLICT -> CONFLICT;
                default -> httpCode / 100 == 4 ? REFUSED : UNKNOWN;
            };
        }
    }

    ApiFailure(Reason reason, Permission permission, String problem, String hint) {
        super(problem, hint);
        this.reason = reason;
        this.permission = permission;
    }

    public Reason reason() {
        return reason;
    }

    /** What a role must allow for the request. */
    public Permission permission() {
        return permission;
    }
}
