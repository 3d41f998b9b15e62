package redisha.cluster;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import redisha.cluster.ApiFailure.Reason;
import redisha.cluster.NamespaceClient.Permission;

/** Decides what a forbidden request means to a command: its end, or a gap that its report names. */
public final class Permissions {
    private final boolean required;
    private final Set<Permission> missing = new ConcurrentSkipListSet<>();

    private Permissions(boolean required) {
        this.required = required;
    }

    /** For commands that change something. */
    public static Permissions required() {
        return new Permissions(true);
    }

    /** For commands that report as much as the user may see. */
    public static Permissions optional() {
        return new Permissions(false);
    }

    /** For a request that no command depends on. */
    public Permissions asOptional() {
        return required ? optional() : this;
    }

    /**
     * The answer to a request.
     *
     * @param forbidden stands for the answer if an optional permission is missing
     * @throws ApiFailure for every other failure
     */
    public <T> T ask(Supplier<T> request, T forbidden) {
        try {
            return request.get();
        } catch (ApiFailure e) {
            if (required || e.reason() != Reason.FORBIDDEN) {
                throw e;
            }
            missing.add(e.permission());
            return forbidden;
        }
    }

    /** Remembers the permission if its lack is the cause of a failure. */
    public void note(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof ApiFailure refusal && refusal.reason() == Reason.FORBIDDEN) {
                missing.add(refusal.permission());
            }
        }
    }

    /** Those that were needed so far. */
    public Set<Permission> missing() {
        return new TreeSet<>(missing);
    }
}
