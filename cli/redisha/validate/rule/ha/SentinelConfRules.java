package redisha.validate.rule.ha;

import static redisha.validate.rule.FixedMembers.ids;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Threshold;
import redisha.redis.ImageVersion;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;
import redisha.validate.rule.ha.Directives.Directive;

/** Settings of sentinel.conf, and the names of the groups that it watches. */
final class SentinelConfRules {
    static final List<Rule> RULES = List.of(
            Releases.each("ha/quorum-not-majority", SentinelConfRules::quorumNotMajority),
            Releases.each("ha/sentinel-down-after", SentinelConfRules::sentinelDownAfter),
            Releases.each("ha/sentinel-failover-timeout", SentinelConfRules::sentinelFailoverTimeout),
            Releases.each("ha/sentinel-parallel-syncs", SentinelConfRules::sentinelParallelSyncs),
            Releases.each("ha/sentinel-id-twice", SentinelConfRules::sentinelIdTwice),
            Releases.eachSentinel("ha/sentinel-id-changes", SentinelConfRules::sentinelIdChanges),
            Releases.eachSentinel("ha/sentinel-cannot-save", SentinelConfRules::sentinelCannotSave),
            Releases.eachSentinel("ha/sentinel-keeps-old-votes", SentinelConfRules::sentinelKeepsOldVotes),
            new Rule("ha/group-name-differs", SentinelConfRules::groupNameDiffers),
            new Rule("ha/group-name-shared", SentinelConfRules::groupNameShared));

    private static final String DOWN_AFTER = "down-after-milliseconds";

    /** The failover-timeout of Sentinel when none is given. */
    private static final long DEFAULT_TIMEOUT = 180_000;

    private static final Pattern KEEPS_VOTES = Pattern.compile(ImageVersion.KEEPS_OLD_VOTES);

    private static final Pattern WITHOUT_FILE =
            Pattern.compile("\\S*(redis|valkey|keydb)-(sentinel|server)( (?!\\S*(/|\\.conf))\\S*)*");

    /** A script asks for a file before it writes it. */
    private static final Pattern ONLY_ONCE = Pattern.compile("\\[ |\\btest |\\bcp (-\\w+ )*-\\w*n");

    private static final Pattern GROUP_VARIABLE = Pattern.compile(
            "(?i).*(REDIS|VALKEY|SENTINEL).*(MASTER_?(NAME|SET|GROUP|GROUP_NAME|ID)|SENTINEL_?(MASTER|NAME|SERVICE))");
    private static final Pattern GROUP_NAME = Pattern.compile("[\\w-]+");
    private static final Pattern GROUP = Pattern.compile("[\\w.-]+");
    private static final Pattern ASKED = Pattern.compile(
            "sentinel (?:failover|masters?|replicas|slaves|sentinels|get-master-addr-by-name|reset) \"?([^\\s|;)`\"']+)",
            Pattern.CASE_INSENSITIVE);

    /** The StatefulSet that uses an id first, in all of the input: Sentinels find each other across namespaces. */
    private record FirstUsers(Map<String, Manifest> byId) {
        static FirstUsers in(Input input) {
            Map<String, Manifest> byId = new HashMap<>();
            input.manifests().ofKind("StatefulSet").forEach(set -> ids(set).forEach(
                            variable -> byId.putIfAbsent(variable.at("value").textOrEmpty(), set)));
            return new FirstUsers(byId);
        }
    }

    private static void quorumNotMajority(Release release, Findings findings) {
        if (release.members() == 0) {
            return;
        }
        int majority = release.majority();
        String remedy = "Write " + majority + ", the majority.";
        for (Directive monitor : release.settings("monitor")) {
            long quorum = monitor.number(3).orElse(majority);
            String problem = "the quorum is " + quorum + " with " + release.voters() + " Sentinels";
            if (quorum > release.voters() || quorum == 0) {
                findings.add(Severity.ERROR, monitor.field(), problem + ", so no failover ever starts", remedy);
            } else if (quorum < majority) {
                findings.add(Severity.WARNING, monitor.field(), problem + ", less than a majority", remedy);
            } else if (quorum > majority) {
                findings.add(
                        Severity.INFO, monitor.field(), problem + ", more than the majority that is needed", remedy);
            }
        }
    }

    private static void sentinelDownAfter(Release release, Findings findings) {
        for (Directive line : release.settings(DOWN_AFTER)) {
            long milliseconds = line.number(1).orElse(30_000);
            String problem = milliseconds + " ms without an answer are enough to start a failover";
            if (milliseconds < Threshold.LEAST_DOWN_AFTER_MILLIS.value()) {
                findings.add(line.field(), problem);
            } else if (milliseconds < 3000) {
                findings.add(
                        Severity.INFO,
                        line.field(),
                        problem + ", and a healthy Redis can pause that long",
                        "Write 5000, or keep it where the network is quiet and the data set small.");
            }
        }
    }

    private static void sentinelFailoverTimeout(Release release, Findings findings) {
        List<Directive> timeouts = release.settings("failover-timeout");
        List<Directive> downAfter = release.settings(DOWN_AFTER);
        for (Directive line : timeouts) {
            long down = downAfter.stream()
                    .filter(other -> other.argument(0).equals(line.argument(0)))
                    .findFirst()
                    .map(other -> other.number(1).orElse(30_000))
                    .orElse(30_000L);
            line.number(1).ifPresent(timeout -> checkTimeout(timeout, line, down, findings));
        }
        for (Directive line : downAfter) {
            if (timeouts.stream().noneMatch(other -> other.argument(0).equals(line.argument(0)))) {
                line.number(1).ifPresent(down -> checkTimeout(DEFAULT_TIMEOUT, line, down, findings));
            }
        }
    }

    private static void checkTimeout(long timeout, Directive line, long downAfter, Findings findings) {
        long factor = Threshold.LEAST_FAILOVER_FACTOR.value();
        long advised = Math.max(30_000, factor * downAfter);
        // Without a failover-timeout the finding stands at the other setting, whose value should stay.
        Optional<String> addition = Optional.of(line)
                .filter(other -> other.name().endsWith(DOWN_AFTER))
                .map(other -> "Add the line 'sentinel failover-timeout " + other.argument(0) + " " + advised + "'.");
        if (timeout < factor * downAfter) {
            findings.add(
                    line.field(),
                    timeout + " ms is less than " + factor + " times down-after-milliseconds, " + downAfter,
                    addition.orElse(findings.rule().text().remedy()));
        } else if (timeout > Math.max(60_000, factor * downAfter)) {
            findings.add(
                    Severity.INFO,
                    line.field(),
                    "a failed failover is tried again after 2 x " + timeout + " ms, " + timeout / 30_000 + " minutes",
                    addition.orElse("Write " + advised + "."));
        }
    }

    private static void sentinelParallelSyncs(Release release, Findings findings) {
        int replicas = release.members() - 1;
        for (Directive line : release.settings("parallel-syncs")) {
            long syncs = line.number(1).orElse(0);
            if (replicas > 1 && syncs >= replicas) {
                findings.add(
                        line.field(),
                        "parallel-syncs is " + syncs + ", so all " + replicas
                                + " replicas of a new master may copy at the same time");
            }
        }
    }

    private static void sentinelIdTwice(Release release, Findings findings) {
        Manifest user = release.sentinels().get(0).workload().manifest();
        if (release.voters() > 1) {
            release.settings("myid").stream()
                    .filter(line -> line.everywhere() && !line.argument(0).contains("$"))
                    .forEach(line ->
                            findings.add(line.field(), "all " + release.voters() + " Sentinels start with this id"));
        }
        FirstUsers users = findings.input().reading(FirstUsers.class, FirstUsers::in);
        Map<String, String> names = new HashMap<>();
        Map<String, List<Field>> shared = new LinkedHashMap<>();
        ids(user).forEach(variable -> {
            Field id = variable.at("value");
            String name = variable.at("name").textOrEmpty();
            String first = names.putIfAbsent(id.textOrEmpty(), name);
            if (first != null && !first.equals(name)) {
                findings.add(id, "the id " + id.textOrEmpty() + " is also " + first);
            }
            Manifest firstUser = users.byId().get(id.textOrEmpty());
            if (firstUser != user) {
                shared.computeIfAbsent(firstUser.id(), key -> new ArrayList<>()).add(id);
            }
        });
        shared.forEach((first, ids) -> findings.add(
                ids.get(0),
                "the id " + ids.get(0).textOrEmpty() + " is also that of a Sentinel of " + first
                        + (ids.size() > 1 ? ", one of " + ids.size() + " such ids" : "")));
    }

    private static void sentinelIdChanges(Server sentinel, Release release, Findings findings) {
        if (release.voters() == 1
                || sentinel.isOperated()
                || sentinel.mentions("myid")
                || sentinel.conf().last("sentinel myid").isPresent()
                || ids(sentinel.workload().manifest()).findAny().isPresent()) {
            return;
        }
        boolean bitnami = sentinel.container().words().isEmpty()
                && sentinel.container().image().contains("bitnami");
        Optional<String> file = bitnami ? Optional.of("/bitnami/redis-sentinel/conf") : sentinel.file();
        file.ifPresent(path -> {
            Field volume = sentinel.volume(sentinel.mount(path));
            if (!volume.exists() || volume.at("emptyDir").tree() != null) {
                findings.add(
                        volume.exists() ? volume : sentinel.container(),
                        path + " is lost with the pod, and with it the id of this Sentinel");
            } else if (sentinel.writing(path)
                    .anyMatch(text -> !ONLY_ONCE.matcher(text).find())) {
                findings.add(volume, path + " is written again at each start, without the id of this Sentinel");
            }
        });
    }

    private static void sentinelKeepsOldVotes(Server sentinel, Release release, Findings findings) {
        String image = sentinel.container().image();
        if (release.voters() > 1 && KEEPS_VOTES.matcher(image).matches()) {
            findings.add(
                    sentinel.container().at("image"),
                    "with " + image + ", one Sentinel alone may replace a healthy master, so writes can be lost");
        }
    }

    private static void sentinelCannotSave(Server sentinel, Release release, Findings findings) {
        String words = String.join(" ", sentinel.container().words());
        if (WITHOUT_FILE.matcher(words).matches()) {
            findings.add(sentinel.container(), "Sentinel is started without a configuration file, and ends at once");
        }
        sentinel.file().ifPresent(path -> sentinel.mount(path).ifPresent(mount -> {
            Field volume = sentinel.volume(Optional.of(mount));
            boolean fixed = Stream.of("configMap", "secret", "projected", "downwardAPI")
                    .anyMatch(kind -> volume.at(kind).exists());
            if (fixed || mount.at("readOnly").isTrue()) {
                findings.add(
                        mount,
                        path + " is " + (fixed ? "in a ConfigMap or Secret" : "mounted readOnly")
                                + ", which Sentinel cannot write to");
            }
        }));
    }

    private static void groupNameDiffers(Input input, Findings findings) {
        Releases releases = Releases.in(input);
        for (Release release : releases.releases()) {
            Set<String> known = release.groups();
            usedGroups(release, releases, known).forEach((field, group) -> checkGroup(field, group, known, findings));
        }
        Releases.clients(input)
                .flatMap(container -> container.at("env").items().stream())
                .filter(variable -> GROUP_VARIABLE
                                .matcher(variable.at("name").textOrEmpty())
                                .matches()
                        && GROUP_NAME
                                .matcher(variable.at("value").textOrEmpty())
                                .matches())
                .map(variable -> variable.at("value"))
                .forEach(value -> {
                    List<Release> around = releases.releases().stream()
                            .filter(release -> Manifests.sameNamespace(
                                    release.namespace(), value.manifest().namespace()))
                            .toList();
                    if (around.size() == 1) {
                        checkGroup(value, value.textOrEmpty(), around.get(0).groups(), findings);
                    }
                });
    }

    private static void checkGroup(Field field, String group, Set<String> known, Findings findings) {
        if (!known.isEmpty() && !known.contains(group)) {
            findings.add(
                    field,
                    "the group is called " + group + " here and " + String.join(", ", known) + " in sentinel monitor");
        }
    }

    /** The group names by their places; scripts that use only known names are left out. */
    private static Map<Field, String> usedGroups(Release release, Releases releases, Set<String> known) {
        Map<Field, String> used = new LinkedHashMap<>();
        release.sentinels().stream()
                .flatMap(server -> server.conf().all().stream())
                .filter(Directive::isOfGroup)
                .forEach(line -> used.put(line.field(), line.argument(0)));
        releases.proxiesOf(release).forEach(proxy -> proxy.config()
                .votes()
                .forEach(vote -> used.put(vote.question().orElseThrow().field(), vote.group())));
        for (Server server : release.servers().toList()) {
            for (Script script : server.scripts().all()) {
                Map<Integer, String> groups = new LinkedHashMap<>();
                Stream.of("sentinel ", "SENTINEL ")
                        .flatMap(begin -> script.matches(begin, ASKED).stream())
                        .forEach(asked ->
                                groups.put(asked.start(), server.scripts().filled(asked.group(1))));
                groups.values().removeIf(group -> !GROUP.matcher(group).matches());
                if (!known.containsAll(groups.values())) {
                    groups.forEach((offset, group) -> used.put(script.placeOf(offset), group));
                }
            }
        }
        return used;
    }

    private static void groupNameShared(Input input, Findings findings) {
        Map<List<String>, List<Release>> byName = new LinkedHashMap<>();
        for (Release release : Releases.in(input).releases()) {
            String namespace = release.namespace();
            release.groups()
                    .forEach(group -> byName.computeIfAbsent(List.of(namespace, group), key -> new ArrayList<>())
                            .add(release));
        }
        byName.forEach((name, releases) -> groupNameShared(name.get(1), releases, findings));
    }

    /** Reported once for all releases with this name, since one of them may keep it. */
    private static void groupNameShared(String group, List<Release> releases, Findings findings) {
        List<String> ids = releases.stream()
                .map(release -> release.workloads().get(0).manifest().id())
                .distinct()
                .toList();
        if (ids.size() < 2) {
            return;
        }
        boolean steady = releases.stream().allMatch(release -> release.redis().stream()
                .anyMatch(server -> !server.announceServices().isEmpty()));
        findings.add(
                steady ? Severity.INFO : Severity.WARNING,
                releases.getLast().groupField(group),
                group + " is the group of " + String.join(", ", ids.subList(0, Math.min(3, ids.size())))
                        + (ids.size() > 3 ? " and " + (ids.size() - 3) + " more" : ""));
    }
}
