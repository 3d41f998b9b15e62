package redisha.validate.rule.ha;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redisha.finding.Severity;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;
import redisha.validate.rule.ha.HaproxyConfig.HaproxyLine;

/** How HAProxy finds the master: its health checks and the votes of the Sentinels. */
final class HaproxyCheckRules {
    static final List<Rule> RULES = List.of(
            Releases.eachHaproxy("ha/haproxy-ignores-role", HaproxyCheckRules::haproxyIgnoresRole),
            Releases.eachHaproxy("ha/haproxy-ignores-sentinel", HaproxyCheckRules::haproxyIgnoresSentinel),
            SectionFaults.rule("ha/haproxy-asks-wrong-port", HaproxyCheckRules::haproxyAsksWrongPort),
            Releases.eachHaproxy("ha/haproxy-check-outlasts-interval", HaproxyCheckRules::haproxyCheckOutlastsInterval),
            SectionFaults.rule("ha/haproxy-gives-up-quickly", HaproxyCheckRules::haproxyGivesUpQuickly),
            Releases.eachHaproxy("ha/haproxy-falls-through", HaproxyCheckRules::haproxyFallsThrough),
            SectionFaults.rule("ha/haproxy-votes-not-majority", HaproxyCheckRules::haproxyVotesNotMajority),
            SectionFaults.rule("ha/haproxy-matches-prefix", HaproxyCheckRules::haproxyMatchesPrefix),
            SectionFaults.rule("ha/haproxy-waits-for-more", HaproxyCheckRules::haproxyWaitsForMore),
            SectionFaults.rule("ha/haproxy-votes-slowly", HaproxyCheckRules::haproxyVotesSlowly));

    /** The answer to INFO or ROLE, as text or in the hexadecimal digits of a binary check. */
    private static final Pattern ROLE = Pattern.compile("(?i)role|master|6d6173746572");

    /** In milliseconds. */
    private static final long PATIENCE = 2_000;

    private static final Pattern VOTED = Pattern.compile("\\bnbsrv\\s*\\(");

    private static final Pattern COUNTED =
            Pattern.compile("nbsrv\\s*\\(([^)]*)\\)\\s*(?:-m\\s+int\\s+)?(ge|gt|eq)?\\s*(\\d{1,4})");

    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9_.:-]+");

    private static void haproxyIgnoresRole(HaproxyPods proxy, Findings findings) {
        if (proxy.config().sections().stream().anyMatch(HaproxyCheckRules::asksRole)) {
            return;
        }
        proxy.config().sections().stream()
                .filter(section -> proxy.release()
                        .map(release -> leadsTo(release, section))
                        .orElseGet(() -> section.hasLine("option", "redis-check")))
                .forEach(section -> findings.add(
                        section.field(), section.name() + " uses every member that answers, master or not"));
    }

    /** Whether some check finds out the role; an external program may do so. */
    private static boolean asksRole(HaproxySection section) {
        return section.asksSentinel()
                || section.checks("expect")
                        .anyMatch(line -> ROLE.matcher(line.text()).find())
                || section.hasLine("option", "external-check")
                || section.servers().anyMatch(server -> server.has("agent-check"));
    }

    private static boolean leadsTo(Release release, HaproxySection section) {
        if (release.members() < 2) {
            return false;
        }
        Directives conf = release.redis().get(0).conf();
        long port = conf.number("port").orElse(6379);
        long tls = conf.number("tls-port").orElse(port);
        return section.servers()
                .flatMapToLong(server -> server.port().stream())
                .anyMatch(each -> each == port || each == tls);
    }

    private static void haproxyIgnoresSentinel(HaproxyPods proxy, Findings findings) {
        HaproxyConfig config = proxy.config();
        // Votes count where the backend, or what leads to it, asks for them.
        config.masters()
                .filter(master -> master.servers().count() > 1)
                .filter(master -> config.votes()
                        .noneMatch(vote -> config.frontendsOf(master).anyMatch(section -> section.asksFor(vote))))
                .forEach(master ->
                        findings.add(master.field(), master.name() + " trusts every server that claims to be master"));
    }

    private static void haproxyAsksWrongPort(HaproxyPods proxy, SectionFaults faults) {
        proxy.release().ifPresent(release -> {
            Set<Long> redis = ServerPorts.of(release.redis());
            Set<Long> sentinel = ServerPorts.of(release.sentinels());
            proxy.config().redis().forEach(section -> checkPorts(section, redis, "Redis", faults));
            proxy.config().votes().forEach(section -> checkPorts(section, sentinel, "Sentinel", faults));
        });
    }

    private static void checkPorts(HaproxySection section, Set<Long> known, String who, SectionFaults faults) {
        // A check that connects twice may ask Sentinel first and Redis then.
        section.servers()
                .filter(server -> section.checks("connect").count() < 2)
                .filter(server -> server.checkedPort().isPresent()
                        && !known.isEmpty()
                        && !known.contains(server.checkedPort().getAsLong()))
                .findFirst()
                .ifPresent(server -> faults.add(
                        section,
                        server.field(),
                        who + " is asked on port " + server.checkedPort().getAsLong() + " and listens on "
                                + known.stream().map(String::valueOf).collect(Collectors.joining(", "))));
    }

    private static void haproxyCheckOutlastsInterval(HaproxyPods proxy, Findings findings) {
        proxy.config().redis().forEach(section -> section.timeout("check").ifPresent(line -> {
            long limit = HaproxySection.milliseconds(line.word(2)).orElse(0);
            long interval = section.servers()
                    .flatMapToLong(server -> server.interval().stream())
                    .min()
                    .orElse(Long.MAX_VALUE);
            if (limit > interval) {
                findings.add(
                        line.field(),
                        "a check may take " + limit + " ms and the next one is due after " + interval + " ms");
            }
        }));
    }

    private static void haproxyGivesUpQuickly(HaproxyPods proxy, SectionFaults faults) {
        proxy.config().redis().flatMap(HaproxySection::servers).forEach(server -> {
            String fall = server.value("fall").orElse("3");
            if (fall.matches("\\d{1,4}") && server.interval().isPresent()) {
                long patience = server.interval().getAsLong() * Long.parseLong(fall);
                if (patience < PATIENCE) {
                    faults.add(
                            server.section(),
                            server.field(),
                            "a Redis that does not answer for " + patience + " ms is marked as down by HAProxy");
                }
            }
        });
    }

    private static void haproxyFallsThrough(HaproxyPods proxy, Findings findings) {
        proxy.config().sections().stream()
                .filter(section -> section.lines("use-server").anyMatch(line -> isVoted(line.text(), section)))
                .filter(section -> section.servers()
                        .anyMatch(server -> !server.value("weight").orElse("1").equals("0")))
                .filter(section -> proxy.config().frontendsOf(section).noneMatch(HaproxyCheckRules::isGuarded))
                .forEach(section -> findings.add(
                        section.field(),
                        section.name() + " uses every server that is up if no use-server rule matches"));
    }

    /** Whether it rejects connections that no earlier rule has accepted, or that lack the votes. */
    private static boolean isGuarded(HaproxySection section) {
        return section.lines("tcp-request")
                .filter(line -> line.words().contains("reject"))
                .anyMatch(line -> !(line.words().contains("if") || line.words().contains("unless"))
                        || isVoted(line.text(), section));
    }

    /** The condition counts the servers of another backend, itself or by the name of an acl. */
    private static boolean isVoted(String condition, HaproxySection section) {
        return VOTED.matcher(condition).find()
                || section.lines("acl")
                        .anyMatch(acl -> VOTED.matcher(acl.text()).find()
                                && List.of(condition.split("[\\s!{}]+")).contains(acl.word(1)));
    }

    private static void haproxyVotesNotMajority(HaproxyPods proxy, SectionFaults faults) {
        proxy.config().sections().stream()
                .flatMap(section -> section.lines().stream())
                .filter(line -> !line.startsWith("http-request"))
                .forEach(line -> COUNTED.matcher(line.text()).results().forEach(counted -> proxy.config()
                        .backend(counted.group(1).strip())
                        .filter(HaproxySection::asksSentinel)
                        .ifPresent(vote -> checkVotes(counted, vote, voters(proxy, vote), line, faults))));
    }

    /** How many Sentinels a backend asks, 0 when that is not known. A template may have spare slots. */
    private static long voters(HaproxyPods proxy, HaproxySection vote) {
        long servers = vote.servers().count();
        return vote.hasLine("server-template")
                ? Math.min(servers, proxy.release().map(Release::voters).orElse(0))
                : servers;
    }

    private static void checkVotes(
            MatchResult counted, HaproxySection vote, long sentinels, HaproxyLine line, SectionFaults faults) {
        long wanted = Long.parseLong(counted.group(3)) + ("gt".equals(counted.group(2)) ? 1 : 0);
        long majority = sentinels / 2 + 1;
        if (sentinels > 0 && wanted != majority) {
            faults.add(
                    vote,
                    wanted < majority ? Severity.ERROR : Severity.WARNING,
                    line.field(),
                    wanted + " votes of " + sentinels + " Sentinels decide",
                    "Write 'ge " + majority + "'.");
        }
    }

    private static void haproxyMatchesPrefix(HaproxyPods proxy, SectionFaults faults) {
        proxy.config().votes().forEach(vote -> vote.expectedAfterQuestion().forEach(line -> {
            int at = line.words().indexOf("string");
            if (at > 0 && ADDRESS.matcher(line.word(at + 1)).matches()) {
                faults.add(
                        vote, line.field(), "the vote also counts for an address that only begins with the wanted one");
            }
        }));
    }

    private static void haproxyWaitsForMore(HaproxyPods proxy, SectionFaults faults) {
        proxy.config().votes().forEach(vote -> {
            HaproxyLine question = vote.question().orElseThrow();
            boolean bounded =
                    vote.expectedAfterQuestion().allMatch(line -> line.words().contains("min-recv"));
            if (!question.text().contains("QUIT") && !bounded) {
                faults.add(
                        vote,
                        question.field(),
                        "the check waits for the whole timeout check when another member is named");
            }
        });
    }

    private static void haproxyVotesSlowly(HaproxyPods proxy, SectionFaults faults) {
        proxy.config().votes().flatMap(HaproxySection::servers).forEach(server -> {
            String fall = server.value("fall").orElse("3");
            String rise = server.value("rise").orElse("2");
            if (!fall.equals("1") || !rise.equals("1")) {
                faults.add(
                        server.section(),
                        server.field(),
                        "a vote is withdrawn after " + fall + " answers and given after " + rise);
            }
        });
    }
}
