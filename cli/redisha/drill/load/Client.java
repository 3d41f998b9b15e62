package redisha.drill.load;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redisha.drill.stage.Stage.Endpoint;
import redisha.drill.timeline.Attempt;
import redisha.drill.timeline.Recorder;
import redisha.redis.Await;
import redisha.redis.Connections;
import redisha.redis.RedisInfo;

/**
 * One client with at most one connection, which it keeps until an attempt fails. An error reply counts as a failure too: a new
 * connection may lead to a server that accepts the command.
 */
final class Client implements Runnable {
    private final Job job;
    private final Schedule schedule;
    private final Connections connections;
    private final UnaryOperator<String> podOf;
    private final Recorder recorder;
    private Jedis jedis;
    private String runId = "";
    private long number;

    /** @param podOf the pod whose Redis has this run id, empty when it is not known yet */
    Client(Job job, Schedule schedule, Connections connections, UnaryOperator<String> podOf, Recorder recorder) {
        this.job = job;
        this.schedule = schedule;
        this.connections = connections;
        this.podOf = podOf;
        this.recorder = recorder;
    }

    /**
     * What a client does. A writer appends consecutive numbers to a list, each of them again until it is acknowledged; a reader
     * asks for the length of the list.
     *
     * @param name of the client
     * @param valueSize bytes of each value, more if the number itself needs them; 0 for a reader
     */
    record Job(String name, Load.Target target, String list, int valueSize) {
        boolean writes() {
            return valueSize > 0;
        }
    }

    /** The number in a value that was written. */
    static long number(String value) {
        return Long.parseLong(value.substring(0, value.indexOf(':')));
    }

    /** When attempts are due: at a fixed interval, without those that were missed because an earlier one took too long. */
    static final class Schedule {
        private final Await await;
        private final long interval;
        private long due;

        /**
         * @param first when the first attempt is due, on the clock
         * @param interval in nanoseconds
         */
        Schedule(Await await, long first, long interval) {
            this.await = await;
            this.interval = interval;
            this.due = first;
        }

        /** Waits until the next attempt is due; one that is late by less than an interval is due at once. */
        void awaitNext() {
            long late = Math.max(0, await.nanos() - due);
            due += late / interval * interval;
            await.sleepUntil(due);
            due += interval;
        }
    }

    /** Makes attempts until it is interrupted. */
    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                schedule.awaitNext();
                attempt();
            }
        } catch (CancellationException e) {
            // Interrupted between two attempts.
        } finally {
            disconnect();
        }
    }

    private void attempt() {
        double start = recorder.now();
        long attempted = job.writes() ? number : -1;
        String error = send();
        String server = runId.isEmpty() ? "" : podOf.apply(runId);
        recorder.record(new Attempt(
                job.name(), job.target().route(), job.writes(), attempted, start, recorder.now(), server, error));
        if (!error.isEmpty()) {
            disconnect();
        }
    }

    /** Empty, or the class of the error. */
    private String send() {
        try {
            if (jedis == null) {
                Optional<Endpoint> endpoint = job.target().endpoint().get();
                if (endpoint.isEmpty()) {
                    return "no endpoint";
                }
                jedis = connections.redis(
                        endpoint.get().address(), endpoint.get().port());
                runId = RedisInfo.runId(jedis);
            }
            if (job.writes()) {
                String value = number + ":";
                jedis.rpush(
                        Load.key(connections, job.list()),
                        value + "x".repeat(Math.max(0, job.valueSize() - value.length())));
                number++;
            } else {
                jedis.llen(Load.key(connections, job.list()));
            }
            return "";
        } catch (JedisException e) {
            return errorClass(e);
        }
    }

    private void disconnect() {
        runId = "";
        if (jedis != null) {
            jedis.close();
            jedis = null;
        }
    }

    /** What kind of failure a client saw: the first word of a reply, or a phrase about its connection. */
    static String errorClass(JedisException failure) {
        return failure instanceof JedisDataException
                ? String.valueOf(failure.getMessage()).split("[ :]", 2)[0]
                : connectionError(failure);
    }

    private static String connectionError(JedisException failure) {
        Throwable cause = innermost(failure);
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof SocketTimeoutException) {
            return message.toLowerCase(Locale.ROOT).contains("connect") ? "connect timed out" : "read timed out";
        }
        if (cause instanceof NoRouteToHostException || message.contains("unreachable")) {
            return "no route";
        }
        if (cause instanceof ConnectException) {
            return message.contains("refused") ? "connection refused" : "connect timed out";
        }
        if (message.contains("reset") || message.contains("Broken pipe")) {
            return "connection reset";
        }
        if (message.contains("end of stream") || message.contains("closed") || message.contains("terminated")) {
            return "connection closed";
        }
        return cause instanceof SSLException ? "TLS refused" : "connection failed";
    }

    /** Jedis tries all addresses of a host and hangs each failure on the exception that it throws. */
    private static Throwable innermost(Throwable failure) {
        Throwable at = failure;
        while (at.getCause() != null || at.getSuppressed().length > 0) {
            at = at.getCause() != null ? at.getCause() : at.getSuppressed()[0];
        }
        return at;
    }
}
