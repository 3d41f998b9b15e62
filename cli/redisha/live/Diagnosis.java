package redisha.live;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.live.LivePod.Program;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Quantity;
import redisha.yaml.JsonWriter;

/** Recognises the states of {@code states.yaml} in an observation: one method for each, or for a few that exclude each other. */
public final class Diagnosis {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)}");
    private static final Pattern REFUSED = Pattern.compile("WRONGPASS.*|NOAUTH.*|.*invalid password.*");
    private static final Pattern FAILS = Pattern.compile("Err.*|.*(Error|BackOff)|InvalidImageName");
    private static final List<String> REVISION = List.of("controller-revision-hash", "pod-template-hash");
    private static final int PATIENCE = 600;
    private static final int LINK_SECONDS = 10;
    private static final int LONGEST_FAILOVER_MILLIS = 60_000;

    /** What is also seen for a moment when a failover ends, since not all are asked at the same time. */
    private static final Set<String> ROLES =
            Set.of("two-masters", "no-master", "wrong-master", "sentinels-disagree", "proxy-astray");

    private static final int STEADY_SECONDS = 3;

    /** Sentinel asks every second. */
    private static final int MISSED_MILLIS = 2500;

    private static final int FULL = 85;

    /** From here on the kubelet evicts pods. It removes old images from 85 % on. */
    private static final int EVICTION = 90;

    private static final long MEBI = 1 << 20;
    private static final double NEARLY = 0.9;

    private final Observation seen;
    private final LiveRelease release;
    private final String kubectl;
    private final Optional<LivePod> master;
    private final Map<String, Trouble> found = new LinkedHashMap<>();

    /**
     * A state that the release is in.
     *
     * @param details what was seen where, each a sentence
     * @param cures commands to paste, one after the other
     */
    public record Trouble(State state, Set<String> details, Set<String> cures) {}

    private Diagnosis(Observation seen, String kubectl) {
        this.seen = seen;
        this.release = seen.release();
        this.kubectl = kubectl;
        this.master = seen.master();
    }

    /**
     * What is wrong, the most urgent first; nothing when the release is healthy.
     *
     * @param kubectl the command with its context and namespace
     */
    public static List<Trouble> of(Observation seen, String kubectl) {
        Diagnosis diagnosis = new Diagnosis(seen, kubectl);
        diagnosis.pods();
        diagnosis.passwords();
        boolean joins = diagnosis.joins();
        if (!joins) {
            diagnosis.quorum();
        }
        diagnosis.silence();
        if (!joins) {
            diagnosis.masters();
        }
        diagnosis.services();
        diagnosis.peers();
        seen.members().forEach(diagnosis::replica);
        seen.members().forEach(diagnosis::space);
        seen.members().forEach(diagnosis::settings);
        seen.proxies().forEach(diagnosis::proxy);
        return State.ALL.keySet().stream()
                .filter(diagnosis.found::containsKey)
                .map(diagnosis.found::get)
                .toList();
    }

    /** @param values of the placeholders in the cure, in turn; there is no command when one of them is empty */
    private void add(String seenState, LivePod pod, String detail, Object... values) {
        String id = ROLES.contains(seenState) && seen.steady() < STEADY_SECONDS ? "changing" : seenState;
        State state = State.ALL.get(id);
        Trouble trouble =
                found.computeIfAbsent(id, key -> new Trouble(state, new LinkedHashSet<>(), new LinkedHashSet<>()));
        trouble.details().add(detail);
        Map<String, String> all = new LinkedHashMap<>(Map.of(
                "kubectl", kubectl,
                "namespace", release.namespace(),
                "group", release.access().group(),
                "pod", pod.name()));
        for (int i = 0; i < values.length; i += 2) {
            all.put((String) values[i], values[i + 1].toString());
        }
        all.computeIfAbsent("redis-cli", key -> pod.runs(Program.REDIS) ? cli(pod, Program.REDIS) : "");
        all.computeIfAbsent("sentinel-cli", key -> pod.runs(Program.SENTINEL) ? cli(pod, Program.SENTINEL) : "");
        Matcher placeholder = PLACEHOLDER.matcher(state.cure());
        if (state.isFault()
                && placeholder.results().noneMatch(each -> all.get(each.group(1))
                        .isEmpty())) {
            trouble.cures().add(placeholder.replaceAll(each -> Matcher.quoteReplacement(all.get(each.group(1)))));
        }
    }

    /** A call of redis-cli in a container, which has the password in a variable. */
    private String cli(LivePod pod, Program program) {
        Container container = pod.container(program).orElseThrow();
        String variable = Credentials.passwordVariable(container, program == Program.SENTINEL);
        String command = kubectl + " exec " + pod.name() + " -c " + container.name() + " -- ";
        String tls =
                pod.ports(program, false).stream().allMatch(port -> port.name().endsWith("-tls"))
                                && release.access().tls().isPresent()
                        ? " --tls --cacert " + release.redisConf().text("tls-ca-cert-file") + " --cert "
                                + release.redisConf().text("tls-cert-file") + " --key "
                                + release.redisConf().text("tls-key-file")
                        : "";
        String options = " -p " + pod.port(program) + tls;
        return variable.isEmpty()
                ? command + "redis-cli" + options
                : command + "sh -c 'REDISCLI_AUTH=\"$" + variable + "\" redis-cli \"$@\"' sh" + options;
    }

    private static String names(List<LivePod> pods) {
        return pods.stream().map(LivePod::name).collect(Collectors.joining(" "));
    }

    /** Pods that are Pending, fail, hang in a roll-out, start, or are on a lost node. */
    private void pods() {
        for (LivePod pod : release.pods()) {
            String name = pod.name();
            Observation.NoNode noNode = seen.noNode().get(name);
            String lost = seen.lostNodes().getOrDefault(name, "");
            boolean fails = FAILS.matcher(pod.state()).matches();
            if (noNode != null) {
                add(
                        noNode.opened().isEmpty() ? "pending" : "pending-cordoned",
                        pod,
                        name + ": " + noNode.sentence(),
                        "node",
                        noNode.opened());
            } else if (!lost.isEmpty()) {
                add("node-lost", pod, name + " is on " + lost + ".");
            } else if ((fails || !pod.ready() && waits(pod)) && isNewer(pod)) {
                String workload = release.workload(pod)
                        .map(each -> each.kind().toLowerCase(Locale.ROOT) + "/" + each.name())
                        .orElse("");
                add("rollout-hangs", pod, name + ": " + pod.state() + ".", "workload", workload, "pods", name);
            } else if (fails) {
                add("pod-fails", pod, name + ": " + pod.state() + ".");
            } else if (!pod.ready() || pod.state().equals("Terminating")) {
                add("starting", pod, name + ": " + (pod.state().equals("Running") ? "not ready" : pod.state()) + ".");
            }
        }
        for (Manifest workload : release.workloads()) {
            long wanted = workload.at("spec", "replicas").integerOr(1);
            long there = release.pods().stream()
                    .filter(pod ->
                            release.workload(pod).filter(workload::equals).isPresent())
                    .count();
            if (there < wanted) {
                add("starting", release.pods().get(0), workload.name() + " has " + there + " of " + wanted + " pods.");
            }
        }
    }

    private boolean waits(LivePod pod) {
        String since = pod.condition("Ready").at("lastTransitionTime").textOrEmpty();
        return !since.isEmpty() && seen.now() - Instant.parse(since).getEpochSecond() > PATIENCE;
    }

    /** Other pods of its workload have another revision, and are older. */
    private boolean isNewer(LivePod pod) {
        return release.pods().stream()
                .filter(other -> release.workload(other).equals(release.workload(pod)))
                .anyMatch(other -> REVISION.stream().anyMatch(label -> !pod.labels()
                                .getOrDefault(label, "")
                                .equals(other.labels().getOrDefault(label, "")))
                        && other.created().compareTo(pod.created()) < 0);
    }

    private void passwords() {
        if (release.access().password().isEmpty()) {
            // It is not known, which is no fault.
            return;
        }
        List<LivePod> refusing = seen.members().stream().filter(this::refuses).toList();
        // Without volumes, all members at once would lose the data.
        boolean kept = refusing.stream().allMatch(pod -> pod.claim().isPresent());
        refusing.forEach(pod -> add(
                "old-password",
                pod,
                pod.name()
                        + (kept
                                ? " refuses it."
                                : " refuses it. No volume keeps its data: give the Secret the old one."),
                "pods",
                kept ? names(release.pods()) : ""));
    }

    /** Whether its Redis runs, but does not accept the password. */
    private boolean refuses(LivePod pod) {
        return REFUSED.matcher(failure(pod, "redis")).matches();
    }

    private String failure(LivePod pod, String what) {
        return seen.of(pod).failures().getOrDefault(what, "");
    }

    /**
     * Whether a pod may be deleted because a program in it does not answer. Not while Sentinels reach it, since then only the
     * way to it from here is slow, and not when nothing on its node answers.
     */
    private boolean hangs(LivePod pod, String what) {
        List<String> views = seen.sentinels().stream()
                .flatMap(each -> Stream.concat(Stream.of(seen.of(each).sentinel()), seen.of(each).peers().stream()))
                .filter(view -> seen.at(view.getOrDefault("ip", "")).equals(Optional.of(pod)))
                .map(view -> view.getOrDefault("flags", ""))
                .filter(flags -> flags.contains("sentinel") == what.equals("sentinel"))
                .toList();
        return seen.isSilent(pod, what)
                && seen.of(pod).silence().get(what) >= Observation.PATIENCE
                && !seen.isSilent(pod, "volume")
                && (views.isEmpty() || views.stream().anyMatch(flags -> flags.contains("s_down")));
    }

    /** How many Sentinels there are, as they know each other. */
    private int voters() {
        return seen.sentinels().stream()
                .mapToInt(pod -> 1 + Integer.parseInt(seen.of(pod).sentinel().getOrDefault("num-other-sentinels", "0")))
                .max()
                .orElse(0);
    }

    private boolean hasQuorum() {
        long answering = seen.sentinels().stream()
                .filter(pod -> !seen.of(pod).sentinel().isEmpty())
                .count();
        int quorum = seen.sentinels().stream()
                .mapToInt(pod -> Integer.parseInt(seen.of(pod).sentinel().getOrDefault("quorum", "0")))
                .max()
                .orElse(0);
        return answering >= Math.max(quorum, Math.max(voters(), seen.sentinels().size()) / 2 + 1);
    }

    /** Until it takes over from another server, it has no master and elects none. */
    private boolean joins() {
        Optional<LivePod> first = seen.members().stream()
                .filter(pod -> seen.of(pod).redis("slave_priority").equals("0"))
                .filter(pod -> seen.at(seen.of(pod).redis("master_host")).isEmpty())
                .findFirst();
        first.ifPresent(pod ->
                add("joining", pod, pod.name() + " copies " + seen.of(pod).redis("master_host") + "."));
        return first.isPresent();
    }

    private void quorum() {
        List<LivePod> hanging =
                seen.sentinels().stream().filter(pod -> hangs(pod, "sentinel")).toList();
        boolean asked = !hanging.isEmpty()
                || seen.sentinels().stream()
                        .anyMatch(pod -> !seen.of(pod).sentinel().isEmpty());
        boolean slow =
                seen.sentinels().stream().anyMatch(pod -> seen.isSilent(pod, "sentinel") && !hanging.contains(pod));
        if (!asked || slow || hasQuorum()) {
            return;
        }
        LivePod first = seen.sentinels().get(0);
        int all = Math.max(voters(), seen.sentinels().size());
        Optional<Manifest> workload = release.workload(first);
        int replicas =
                workload.map(each -> each.at("spec", "replicas").integerOr(1)).orElse(all);
        if (replicas < all) {
            add(
                    "too-few-members",
                    first,
                    "The StatefulSet has " + replicas + " replica(s), and there are " + all + " Sentinels.",
                    "workload",
                    workload.orElseThrow().name(),
                    "count",
                    all);
        } else {
            String detail = hanging.isEmpty()
                    ? "Of " + all + " Sentinels, too few run."
                    : "Of " + all + " Sentinels, these have not answered for " + Observation.PATIENCE
                            + " seconds or longer: " + names(hanging) + ".";
            add("no-quorum", first, detail, "pods", names(hanging));
        }
    }

    /** A proxy is as silent as the member that it leads to. */
    private void silence() {
        boolean member = seen.members().stream().anyMatch(pod -> seen.isSilent(pod, "redis"));
        for (LivePod pod : release.pods()) {
            for (String what : List.of("redis", "sentinel")) {
                boolean judged = seen.isSilent(pod, what) && !(member && pod.runs(Program.HAPROXY));
                String said = pod.name() + ": " + what + " gives " + failure(pod, what);
                if (judged && !hangs(pod, what)) {
                    add("slow", pod, said + (seen.isSilent(pod, "volume") ? ", nor does " + pod.node() + "." : "."));
                } else if (judged && !found.containsKey("no-quorum")) {
                    add("no-answer", pod, said + ".");
                }
            }
        }
    }

    /** Two masters, none, or one that is being replaced; Sentinels that name different ones. */
    private void masters() {
        List<LivePod> masters =
                seen.members().stream().filter(pod -> seen.of(pod).isMaster()).toList();
        List<Map<String, String>> views = seen.sentinels().stream()
                .map(pod -> seen.of(pod).sentinel())
                .filter(view -> !view.isEmpty())
                .toList();
        Set<String> addresses = views.stream().map(view -> view.get("ip")).collect(Collectors.toSet());
        boolean sameEpoch =
                views.stream().map(view -> view.get("config-epoch")).distinct().count() == 1;
        boolean missed = views.stream().anyMatch(view -> number(view, "last-ok-ping-reply", 0) > MISSED_MILLIS);
        boolean gone = !seen.named().isEmpty()
                && seen.at(seen.named())
                        .map(pod -> seen.of(pod).redis().isEmpty()
                                && !refuses(pod)
                                && (missed || !seen.isSilent(pod, "redis")))
                        .orElse(true);
        boolean late = views.stream().anyMatch(view -> number(view, "o-down-time", 0) > LONGEST_FAILOVER_MILLIS);
        boolean running =
                views.stream().anyMatch(view -> view.get("flags").matches(".*(o_down|failover_in_progress).*"))
                        || addresses.size() > 1 && !sameEpoch
                        || gone;
        if (running && hasQuorum() && !late) {
            add("failover", release.pods().get(0), "Sentinel names " + named(seen.named()) + ".");
            return;
        }
        if (addresses.size() > 1) {
            LivePod right = seen.sentinels().stream()
                    .filter(pod -> seen.of(pod).named().equals(seen.named()))
                    .findFirst()
                    .orElseThrow();
            for (LivePod pod : seen.sentinels()) {
                String name = seen.of(pod).named();
                if (!name.isEmpty() && !name.equals(seen.named())) {
                    String detail = "That of " + pod.name() + " names " + named(name) + ", most name "
                            + named(seen.named()) + ".";
                    add("sentinels-disagree", right, detail);
                }
            }
        }
        boolean silent = seen.members().stream().anyMatch(pod -> seen.isSilent(pod, "redis") || refuses(pod));
        if (masters.isEmpty() && !silent && !views.isEmpty() && hasQuorum()) {
            LivePod sentinel = seen.sentinels().stream()
                    .filter(pod -> !seen.of(pod).sentinel().isEmpty())
                    .findFirst()
                    .orElseThrow();
            add("no-master", sentinel, "Sentinel names " + named(seen.named()) + ".");
        }
        for (LivePod pod : masters) {
            if (master.isPresent() && !master.get().equals(pod)) {
                add(
                        "two-masters",
                        pod,
                        pod.name() + " says that it is master, and so does "
                                + master.get().name() + ".",
                        "master",
                        seen.address(master.get()),
                        "port",
                        master.get().port(Program.REDIS));
            }
        }
    }

    /** The member at an address, or the address. */
    private String named(String address) {
        return seen.at(address).map(LivePod::name).orElse(address);
    }

    /** The Services by which the members know each other. */
    private void services() {
        Optional<LivePod> sibling = seen.members().stream()
                .filter(pod -> release.announceService(pod.name()).isPresent())
                .filter(pod -> endpoints(pod) > 0)
                .findFirst();
        if (sibling.isEmpty()) {
            return;
        }
        for (LivePod pod : seen.members()) {
            Optional<Manifest> service = release.announceService(pod.name());
            String address = seen.of(pod).config().getOrDefault("replica-announce-ip", "");
            if (service.isEmpty()) {
                add(
                        "announce-missing",
                        pod,
                        "No Service selects " + pod.name() + " alone.",
                        "service",
                        service(sibling.get(), pod, address));
            } else if (endpoints(pod) == 0 && pod.ready() && pod.state().equals("Running")) {
                add(
                        "announce-empty",
                        pod,
                        service.get().name() + " has no endpoint.",
                        "service",
                        service(
                                sibling.get(),
                                pod,
                                service.get().at("spec", "clusterIP").textOrEmpty()));
            }
        }
    }

    private int endpoints(LivePod pod) {
        // Without the permission to read endpoints, none is known to be missing.
        return release.announceService(pod.name())
                .map(service -> release.endpoints()
                        .getOrDefault(service.name(), release.endpoints().isEmpty() ? 1 : 0))
                .orElse(0);
    }

    /** The announce Service of a pod, made like that of another one; empty when its address is not known. */
    private String service(LivePod sibling, LivePod pod, String address) {
        Manifest model = release.announceService(sibling.name()).orElseThrow();
        String number = pod.name().replaceFirst(".*-", "");
        Map<String, Object> selector =
                new LinkedHashMap<>(model.at("spec", "selector").texts());
        selector.put(LiveRelease.POD_NAME, pod.name());
        List<Object> ports = new ArrayList<>();
        for (Field port : model.at("spec", "ports").items()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            port.entries().forEach((key, value) -> fields.put(key, value.plain()));
            fields.remove("nodePort");
            ports.add(fields);
        }
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("clusterIP", address);
        spec.put(
                "publishNotReadyAddresses",
                model.at("spec", "publishNotReadyAddresses").isTrue());
        spec.put("ports", ports);
        spec.put("selector", selector);
        Map<String, Object> metadata = new LinkedHashMap<>();
        metadata.put("name", model.name().replaceFirst("\\d+$", number));
        metadata.put("labels", model.at("metadata", "labels").texts());
        Map<String, Object> service = new LinkedHashMap<>();
        service.put("apiVersion", "v1");
        service.put("kind", "Service");
        service.put("metadata", metadata);
        service.put("spec", spec);
        return address.isEmpty() ? "" : JsonWriter.compact(service);
    }

    /** Dead replicas and Sentinels that nobody will bring back. A reset while there is no master would prevent a failover. */
    private void peers() {
        if (release.services().isEmpty() || master.isEmpty() || found.containsKey("failover")) {
            return;
        }
        Set<String> services = release.services().stream()
                .map(service -> service.at("spec", "clusterIP").textOrEmpty())
                .collect(Collectors.toSet());
        // Not all Sentinels notice it at once, but all that list it have to forget it.
        Set<String> gone = seen.sentinels().stream()
                .flatMap(pod -> seen.of(pod).peers().stream())
                .filter(peer -> peer.getOrDefault("flags", "").matches(".*(s_down|disconnected).*"))
                .map(peer -> peer.getOrDefault("ip", ""))
                .filter(address -> !services.contains(address)
                        && release.pods().stream().noneMatch(each -> release.isAt(each, address)))
                .collect(Collectors.toSet());
        for (LivePod pod : seen.sentinels()) {
            for (Map<String, String> peer : seen.of(pod).peers()) {
                String address = peer.getOrDefault("ip", "");
                if (gone.contains(address)) {
                    String kind = peer.get("flags").contains("sentinel") ? "Sentinel " : "replica ";
                    add(
                            "dead-peers",
                            pod,
                            "That of " + pod.name() + " lists the " + kind + address + ":" + peer.get("port") + ".");
                }
            }
        }
    }

    private void replica(LivePod pod) {
        Answers answers = seen.of(pod);
        if (master.isEmpty() || !answers.redis("role").equals("slave") || found.containsKey("failover")) {
            return;
        }
        String host = answers.redis("master_host");
        if (!seen.at(host).equals(master)) {
            add(
                    "wrong-master",
                    pod,
                    pod.name() + " follows " + named(host) + ", and "
                            + master.get().name() + " is the master.",
                    "master",
                    seen.address(master.get()),
                    "port",
                    master.get().port(Program.REDIS));
            return;
        }
        String log = answers.log().stream().findFirst().orElse("");
        String all = String.join("\n", answers.log());
        String masterLog = String.join("\n", seen.of(master.get()).log());
        String detail = pod.name() + ": " + (log.isEmpty() ? "the link is down." : log);
        boolean wrong = answers.config().getOrDefault("masterauth", "").equals("wrong");
        if (wrong) {
            add("replica-password", pod, pod.name() + " has another masterauth than its Secret.");
        } else if (answers.isLinked()) {
            return;
        } else if (all.matches("(?s).*(WRONGPASS|NOAUTH).*")) {
            add("replica-password", pod, detail);
        } else if (masterLog.contains("output buffer limits")) {
            add("replica-output-buffer", master.get(), detail);
        } else if (all.matches("(?s).*(No space left|short write).*")) {
            full(pod, "replica-disk", detail);
        } else if (log.matches(".*(SSL|TLS|certificate).*")) {
            add("replica-tls", pod, detail);
        } else if (answers.number("master_sync_in_progress") == 1
                || answers.number("master_link_down_since_seconds") < LINK_SECONDS) {
            add("syncing", pod, pod.name() + ", " + answers.number("master_sync_left_bytes") + " bytes are left.");
        } else {
            add("replica-link", pod, detail);
        }
    }

    /** An emptyDir cannot grow. A replica can begin with a new one, one after the other, and only where it has its own size. */
    private void full(LivePod pod, String state, String detail) {
        Optional<String> claim = pod.claim();
        if (claim.isEmpty()) {
            boolean copies = seen.of(pod).isLinked() && pod.isInMemory();
            Trouble before = found.get("scratch-full");
            boolean first = before == null || before.cures().isEmpty();
            add("scratch-full", pod, detail, "pod", copies && first ? pod.name() : "");
            return;
        }
        String size = release.workload(pod)
                .flatMap(workload -> workload.at("spec", "volumeClaimTemplates").items().stream()
                        .filter(each -> claim.get()
                                .startsWith(each.at("metadata", "name").textOrEmpty() + "-"))
                        .findFirst())
                .flatMap(template -> Quantity.at(template.at("spec", "resources", "requests", "storage")))
                .map(quantity -> larger(quantity.whole()))
                .orElse("");
        add(state, pod, detail, "claim", claim.get(), "size", size);
    }

    /** Half as much again, in Mi. */
    private static String larger(long bytes) {
        return new Quantity(BigDecimal.valueOf((bytes * 3 / 2 + MEBI - 1) / MEBI * MEBI), Quantity.Notation.BINARY)
                .toString();
    }

    private void space(LivePod pod) {
        Answers answers = seen.of(pod);
        boolean ownsSpace = pod.claim().isPresent() || pod.isInMemory();
        if (answers.volume() >= (ownsSpace ? FULL : EVICTION)) {
            String where = ownsSpace ? "" : " of the disk of " + pod.node();
            full(pod, "volume-full", pod.name() + ": " + answers.volume() + " %" + where + " are used.");
        }
        long limit = pod.memoryLimit();
        if (limit > 0 && answers.number("used_memory_rss") > NEARLY * limit) {
            add(
                    "memory-limit",
                    pod,
                    pod.name() + " uses " + answers.redis("used_memory_rss_human") + ".",
                    "workload",
                    release.workload(pod).map(Manifest::name).orElse(""),
                    "container",
                    pod.container(Program.REDIS).orElseThrow().name(),
                    "more",
                    larger(limit));
        }
        long most = answers.number("maxmemory");
        if (answers.refusesMore() && answers.number("used_memory") > NEARLY * most) {
            long more = Math.max(most, answers.number("used_memory")) * 3 / 2;
            add(
                    "maxmemory",
                    pod,
                    pod.name() + " uses " + answers.redis("used_memory_human") + " of "
                            + answers.redis("maxmemory_human") + ".",
                    "more",
                    more);
        }
    }

    private void settings(LivePod pod) {
        Settings.of(release).forEach((name, value) -> {
            String now = seen.of(pod).config().get(name);
            boolean raised = name.startsWith("maxmemory") && found.containsKey("maxmemory");
            if (now != null && !Settings.same(now, value) && !raised) {
                add(
                        "config-differs",
                        pod,
                        pod.name() + " has " + name + " " + now + ", redis.conf has " + value + ".",
                        "setting",
                        name,
                        "value",
                        value);
            }
        });
    }

    private void proxy(LivePod pod) {
        boolean asked = !seen.of(pod).redis().isEmpty()
                || !failure(pod, "redis").isEmpty() && seen.missing().isEmpty() && !seen.isSilent(pod, "redis");
        if (master.isPresent()
                && asked
                && pod.ready()
                && !found.containsKey("failover")
                && !seen.behind(pod).equals(master)) {
            String to = seen.behind(pod).map(LivePod::name).orElse("no member");
            add("proxy-astray", pod, pod.name() + " leads to " + to + ".");
        }
    }

    private static long number(Map<String, String> view, String field, int otherwise) {
        return Long.parseLong(view.getOrDefault(field, "" + otherwise));
    }
}
