package redisha.incluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import redisha.support.CommandRun;
import redisha.support.GoldenRun;
import redisha.support.Namespace;

/** The release {@code redis-ha}, installed by Helm in a namespace with the Pod Security level "restricted", and its data. */
record DataRelease(Namespace namespace) implements AutoCloseable {
    private static final String FILL =
            """
            for i = ARGV[1], ARGV[1] + 4999 do
              local k, v = 'k' .. i, redis.sha1hex(i)
              redis.call(unpack(({{'set', k, v}, {'rpush', k, v, i}, {'sadd', k, v, i}, {'zadd', k, i / 4, v}, {'hset', k, v, i},
                {'xadd', k, '1-' .. i, v, i}, {'pfadd', k, v}})[i % 7 + 1]))
              if i % 3 == 0 then redis.call('expire', k, 86400 + i) end
            end""";
    private static final String READ =
            """
            local lines = {}
            for i = ARGV[1], ARGV[1] + 4999 do
              local k = 'k' .. i
              local t = redis.call('type', k).ok
              local v = redis.call(unpack(({list = {'lrange', k, 0, -1}, set = {'smembers', k}, hash = {'hgetall', k},
                zset = {'zrange', k, 0, -1, 'withscores'}, stream = {'xrange', k, '-', '+'}})[t] or {'get', k}))
              if t == 'set' then table.sort(v) end
              lines[#lines + 1] = k .. ' ' .. t .. ' ' .. redis.call('pexpiretime', k) .. ' ' .. redis.sha1hex(cjson.encode(v))
            end
            return lines""";
    private static final String DELETE = "for i = ARGV[1], ARGV[1] + 4999, 2 do redis.call('del', 'k' .. i) end";

    static DataRelease prepare() {
        Namespace namespace = Namespace.create();
        namespace.kubectl("label namespace " + namespace + " pod-security.kubernetes.io/enforce=restricted");
        return new DataRelease(namespace);
    }

    void install(String values) {
        Namespace.run(values, ClusterTest.helms().get(0) + " install redis-ha charts/redis-ha -f - -n " + namespace);
        namespace.awaitReady();
    }

    /** What the command prints on both outputs. */
    String redisha(int exitCode, String arguments) {
        CommandRun run = CommandRun.of(
                "", GoldenRun.words(arguments + " -n " + namespace).toArray());
        assertThat(run.exitCode()).as(run.output() + run.errors()).isEqualTo(exitCode);
        return run.output() + run.errors();
    }

    List<String> members() {
        return List.of(namespace
                .kubectl("get pods -l app=redis-ha -o jsonpath={.items[*].metadata.name}")
                .split(" "));
    }

    /** Runs a script in which {@code r} is redis-cli. */
    String shell(String pod, String script, String... arguments) {
        String start = ". /readonly-config/redisha.sh; r() { LIMIT=60 redis_at localhost \"$@\"; }; ";
        return namespace
                .shell(pod, "split-brain-fix", start + script, List.of(arguments))
                .strip();
    }

    /** Waits until no restore runs, one member is the master, and all others are in sync with it. */
    String master() {
        String[] master = {""};
        Namespace.await("all members follow one master", () -> {
            try {
                List<String> pods = members();
                List<String> states = pods.stream()
                        .map(
                                pod -> shell(
                                        pod,
                                        "grep -sE ' (requested|saving|loading)$' /data/conf/restore;"
                                                + " r info | grep -E '^(loading:1|role:master|master_link_status|master_replid:)'"))
                        .toList();
                long histories = states.stream()
                        .map(state -> state.replaceFirst("^(role:master|master_link_status:up)", ""))
                        .distinct()
                        .count();
                List<String> masters = states.stream()
                        .filter(state -> state.startsWith("role:master"))
                        .toList();
                if (histories != 1 || masters.size() != 1) {
                    return states.toString();
                }
                master[0] = pods.get(states.indexOf(masters.get(0)));
                return "";
            } catch (AssertionError notUp) {
                return notUp.getMessage();
            }
        });
        return master[0];
    }

    /** Keys of all types, a third of them with an expiry. */
    void fill(int keys) {
        assertThat(inBatches(master(), FILL, keys)).isEqualTo("" + keys);
    }

    void deleteHalf(int keys) {
        assertThat(inBatches(master(), DELETE, keys)).isEqualTo("" + keys / 2);
    }

    /** Type, expiry and a hash of the value of each key, then the number of keys. */
    List<String> data(String pod, int keys) {
        return inBatches(pod, READ, keys).lines().toList();
    }

    void assertAllHave(List<String> expected) {
        for (String pod : members()) {
            List<String> found = data(pod, expected.size() - 1);
            for (int i = 0; i < expected.size(); i++) {
                assertThat(found.get(i)).as(pod).isEqualTo(expected.get(i));
            }
        }
    }

    private String inBatches(String pod, String lua, int keys) {
        return shell(pod, "for i in $(seq 1 5000 " + keys + "); do r eval \"$1\" 0 $i; done; r dbsize", lua);
    }

    /** Runs the CronJob now, and gives the log of its first pod, which ends in the given phase. */
    String runBackup(String job, String phase) {
        namespace.kubectl("create job --from=cronjob/redis-ha-backup " + job);
        String phases = "get pods -l job-name=" + job + " -o jsonpath={.items[*].status.phase}";
        Namespace.await(
                "the backup ends", () -> namespace.kubectl(phases).matches(".*(Succeeded|Failed).*") ? "" : "it runs");
        String log = namespace.kubectl("logs -l job-name=" + job + " --all-containers --ignore-errors");
        assertThat(namespace.kubectl(phases)).as(log).contains(phase);
        if (phase.equals("Failed")) {
            namespace.kubectl("delete job " + job);
        }
        return log;
    }

    @Override
    public void close() {
        namespace.close();
    }
}
