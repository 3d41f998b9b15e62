package redisha.redis;

/** A server refused a command or did not answer. The message names both, and no secret. */
public final class RedisFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reply;

    RedisFailure(String message, String reply) {
        super(message);
        this.reply = reply;
    }

    /** Whether the server answered with an error. If not, it may or may not have run the command. */
    public boolean isRefusal() {
        return !reply.isEmpty();
    }

    /** Whether the server wants another password, or none. */
    public boolean isWrongLogin() {
        return reply.matches("(NOAUTH|WRONGPASS|ERR AUTH).*");
    }

    /** The error reply, such as {@code NOAUTH Authentication required.}; empty when there was none. */
    public String reply() {
        return reply;
    }
}
