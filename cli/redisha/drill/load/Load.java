package redisha.drill.load;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.drill.stage.Stage.Endpoint;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Attempt.Route;
import redisha.drill.timeline.Recorder;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.redis.Await;
import redisha.redis.Connections;

/** Clients at work on one release. Closing ends them after their current attempts, within three time-outs. */
public final class Load implements AutoCloseable {
    private static final long SECOND = 1_000_000_000;

    /** Characters that are read at once; larger pages may take longer than the time-out. */
    private static final int PAGE = 1_000_000;

    /** Milliseconds for reading a page, which no measurement waits for. */
    private static final int PAGE_TIMEOUT = 10_000;

    private final Connections connections;
    private final LoadPlan plan;
    private final Recorder recorder;
    private final Await await;
    private final UnaryOperator<String> podOf;
    private final Workers workers = new Workers();
    private final List<String> lists = new ArrayList<>();

    /** @param podOf the pod whose Redis has this run id, empty when it is not known yet; called by every client */
    public Load(Connections connections, LoadPlan plan, Recorder recorder, Await await, UnaryOperator<String> podOf) {
        this.connections = connections.withTimeout(plan.timeout());
        this.plan = plan;
        this.recorder = recorder;
        this.await = await;
        this.podOf = podOf;
        OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        workers.start("busy machine", new BusyMachine(recorder, await, machine::getCpuLoad));
    }

    /**
     * Where clients connect to.
     *
     * @param endpoint called for each connection, from any thread; empty when there is nothing to connect to
     */
    public record Target(Route route, Supplier<Optional<Endpoint>> endpoint) {

        /** Each connection leads to the next endpoint, as a Service spreads connections over its pods. */
        public static Target oneOf(Route route, Supplier<List<Endpoint>> endpoints) {
            AtomicInteger connections = new AtomicInteger();
            return new Target(route, () -> {
                List<Endpoint> now = endpoints.get();
                return now.isEmpty()
                        ? Optional.empty()
                        : Optional.of(now.get(Math.floorMod(connections.getAndIncrement(), now.size())));
            });
        }
    }

    /**
     * Starts as many writers as the plan has connections.
     *
     * @param name of the writers and of their lists: {@code writer} stands for {@code writer-0} and so on
     */
    public void write(Target target, String name) {
        for (int i = 0; i < plan.connections(); i++) {
            String list = name + "-" + i;
            lists.add(list);
            start(new Client.Job(list, target, list, plan.valueSize()), i);
        }
    }

    /** Starts as many readers; each asks for the length of the list of a writer. */
    public void read(Target target) {
        for (int i = 0; i < plan.connections(); i++) {
            String list = lists.isEmpty() ? "writer-0" : lists.get(i % lists.size());
            start(new Client.Job("reader-" + i, target, list, 0), i);
        }
    }

    private void start(Client.Job job, int index) {
        long interval = SECOND * plan.connections() / plan.rate();
        long first = await.nanos() + interval * index / plan.connections();
        Client.Schedule schedule = new Client.Schedule(await, first, interval);
        workers.start(job.name(), new Client(job, schedule, connections, podOf, recorder));
    }

    /** The lists that clients write to. */
    public List<String> lists() {
        return List.copyOf(lists);
    }

    /**
     * The numbers that a member has in each list, in their order. A list that cannot be read is left out, since an empty one
     * would mean that everything was lost.
     */
    public Map<String, List<Long>> written(StagePod member) {
        return written(member, lists);
    }

    Map<String, List<Long>> written(StagePod member, List<String> lists) {
        return written(connections, member, lists, plan.valueSize());
    }

    /**
     * The same of any lists.
     *
     * @param valueSize bytes of each value
     */
    public static Map<String, List<Long>> written(
            Connections connections, StagePod member, List<String> lists, int valueSize) {
        Map<String, List<Long>> written = new LinkedHashMap<>();
        try (Jedis jedis = connections.withTimeout(PAGE_TIMEOUT).redis(member.address(), member.redisPort())) {
            lists.forEach(
                    list -> written.put(list, numbers(jedis, key(connections, list), Math.max(1, PAGE / valueSize))));
        } catch (JedisException e) {
            // The lists that were read are complete; the others are left out.
        }
        return written;
    }

    /** The account of a release may use only keys that begin with redisha. */
    static String key(Connections connections, String list) {
        return connections.access().user().isEmpty() || list.startsWith("redisha") ? list : "redisha-drill:" + list;
    }

    private static List<Long> numbers(Jedis jedis, String list, int page) {
        List<Long> numbers = new ArrayList<>();
        List<String> values = jedis.lrange(list, 0, page - 1);
        while (!values.isEmpty()) {
            values.forEach(value -> numbers.add(Client.number(value)));
            values = jedis.lrange(list, numbers.size(), numbers.size() + page - 1);
        }
        return numbers;
    }

    /** @throws IllegalStateException when a client ended too early, which is a bug */
    @Override
    public void close() {
        workers.close();
    }
}
