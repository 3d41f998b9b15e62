package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.render.ConfigFiles;
import redisha.support.Await;
import redisha.support.Cases;

/**
 * A login goes only when the user says so, in whatever order values are applied, pods see them, and pods and volumes are
 * replaced. The scripts that decide and remember are the real ones; files stand in for the servers.
 */
@Tag("cases")
@Tag("slow")
@Tag("gate")
class LoginOrdersTest {
    private static final Path SCRIPTS = Path.of("templates/scripts/secrets").toAbsolutePath();
    private static final List<String> ACCESSES = List.of("open", "password", "off");
    private static final int OVERLAP = 900;
    private static final int STEPS = 25;

    private static final String USER = "users: [{name: app, rules: +ping, existingSecret: app}]";

    /** What a member runs at its start and in each round. {@code ask_as} answers as the servers would. */
    private static final String POD =
            """
            STATE=state
            POD=member
            OVERLAP=%d
            . ./readonly-config/settings.sh
            for file in passwords.sh access.sh logins.sh; do . "../$file"; done
            date() { echo "$NOW"; }
            sync() { :; }
            links() { :; }
            is_limited() { false; }
            sentinel_at() { :; }
            follows_secrets() { :; }
            host_of() { echo "$1"; }
            ask_as() {
                at=../$3/state
                [ "$3" != localhost ] || at=state
                [ -e "$at/runs" ] || return 0
                [ "$1" = redis ] || { echo PONG; return; }
                access=open uses= as=${AUTH:+${AUTH_USER:-default}}
                [ ! -e "$at/redis.access" ] || { read -r access <"$at/redis.access"; read -r uses <"$at/redis.login"; }
                [ ! -e "${2:-state/redis.login}" ] || { as=; read -r as <"${2:-state/redis.login}" || :; }
                read -r made <"$at/runs"
                case $as:$access:$made:$4:$uses in
                    :password:* | :off:* | default:off:* | redisha:*:open:* | redisha:*:password:*:*) echo refused ;;
                    *:ping:*) echo PONG ;;
                    :open:*:config:?* | default:open:*:config:?*) echo NOPERM ;;
                    *) echo masteruser "$uses" ;;
                esac
            }
            start() {
                set -eu
                require_logins
                require_logins "$PEERS"
                if [ -n "${AUTH-}" ] && [ -n "$REDIS_SECRET" ]; then
                    echo "$AUTH" >state/redis.password
                    join_access redis join "$PEERS"
                fi
                pod_access redis >state/runs
            }
            round() {
                [ -e state/redis.access ] || return 0
                [ -e state/matched ] || { join_access redis rejoin "$PEERS"; : >state/matched; }
                follow_access redis "$PEERS"
                follow_login redis "$PEERS"
            }
            """
                    .formatted(OVERLAP);

    private static final Map<Values, String> SETTINGS = new EnumMap<>(Values.class);

    private final List<String> story = new ArrayList<>();
    private final List<Member> members = List.of(new Member(0), new Member(1), new Member(2));
    private long now = 1_000_000;

    @TempDir
    Path folder;

    private enum Values {
        FORGOTTEN(0, false, "{}"),
        AUTH_FALSE(0, true, "auth: false"),
        AUTH(1, false, "{auth: true, existingSecret: s}"),
        DEFAULT_USER(1, true, "{auth: true, existingSecret: s, acl: {defaultUser: true}}"),
        NO_DEFAULT_USER(2, false, "{auth: true, existingSecret: s, acl: {defaultUser: false, " + USER + "}}");

        private final int level;
        private final boolean written;
        private final String yaml;

        Values(int level, boolean written, String yaml) {
            this.level = level;
            this.written = written;
            this.yaml = yaml;
        }

        /** The least that a member may demand which has demanded so much. */
        int permits(int before) {
            return written ? Math.min(before, level) : before;
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Cases.of("orders", 4, 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void no_order_of_changes_takes_a_login_that_the_user_has_not_given_up(int seed) throws IOException {
        Random random = new Random(seed * 7919L);
        Values template = pick(random);
        Values earlier = template;
        rollOut(template);
        for (int step = 0; step < STEPS; step++) {
            Member member = members.get(random.nextInt(members.size()));
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> {
                    earlier = template;
                    template = pick(random);
                    story.add("apply " + template);
                    member.sees(template).round();
                }
                case 3, 4 -> member.sees(template).replace(template);
                case 5 -> member.sees(template).replace(earlier);
                case 6 -> member.loseVolume().sees(template).replace(template);
                case 7 -> overlapPasses();
                default -> member.sees(template).round();
            }
        }

        Values last = List.of(Values.AUTH_FALSE, Values.DEFAULT_USER, Values.NO_DEFAULT_USER)
                .get(seed % 3);
        rollOut(last);
        overlapPasses();
        overlapPasses();
        assertThat(levels()).as("in the end, after %s", story).containsOnly(last.level);
    }

    @Test
    void a_rollback_soon_after_auth_false_closes_at_once_and_a_later_password_has_its_overlap() throws IOException {
        rollOut(Values.AUTH);
        rollOut(Values.AUTH_FALSE);
        members.get(2).sees(Values.AUTH).replace(Values.AUTH);
        assertThat(levels()).containsExactly(0, 0, 1);

        rollOut(Values.AUTH_FALSE);
        overlapPasses();
        rollOut(Values.AUTH);
        assertThat(levels()).containsOnly(0);
        overlapPasses();
        assertThat(levels()).containsOnly(1);
    }

    @Test
    void a_password_that_was_never_demanded_can_be_rolled_back() throws IOException {
        rollOut(Values.FORGOTTEN);
        rollOut(Values.AUTH);
        rollOut(Values.FORGOTTEN);
        overlapPasses();

        assertThat(levels()).containsOnly(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    conf/redis.conf      | requirepass "secret"        | -1
                    conf/redis.conf      | user default off #00 +@all  | -1
                    conf/sentinel.conf   | requirepass secret          | -1
                    conf-logins/accepted | redis 00 current            | -1
                    conf-logins/accepted | sentinel 00 current         | -1
                    conf/redis.conf      | requirepass ""              | 0
                    conf/redis.conf      | user default on nopass      | 0
                    conf-logins/accepted | sentinel 00 expired         | 0
                    """)
    void the_volume_of_an_earlier_version_tells_of_its_password(String file, String line, int level)
            throws IOException {
        Member member = members.get(0).sees(Values.FORGOTTEN);
        write(member.home().resolve("data/" + file), line + "\n");

        member.replace(Values.FORGOTTEN);

        assertThat(member.level()).isEqualTo(level);
    }

    private static Values pick(Random random) {
        return Values.values()[random.nextInt(Values.values().length)];
    }

    private void rollOut(Values values) throws IOException {
        story.add("roll out " + values);
        for (Member member : members) {
            member.sees(values).round();
        }
        for (Member member : members) {
            member.replace(values);
            member.round();
        }
    }

    private void overlapPasses() throws IOException {
        story.add("the overlap passes");
        now += OVERLAP;
        for (Member member : members) {
            member.round();
        }
    }

    private List<Integer> levels() {
        return members.stream().map(Member::level).toList();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Keeps what the judge knows: the highest access that this member has demanded and the user has not given up. */
    private final class Member {
        private final int index;
        private Values pod = Values.FORGOTTEN;
        private Values seen;
        private int promised;

        Member(int index) {
            this.index = index;
        }

        Path home() {
            return folder.resolve("member" + index);
        }

        /** -1 while it does not run. */
        int level() {
            Path state = home().resolve("state");
            return Files.exists(state.resolve("runs"))
                    ? Math.max(0, ACCESSES.indexOf(Members.read(state.resolve("redis.access"))))
                    : -1;
        }

        Member sees(Values values) throws IOException {
            seen = values;
            write(
                    home().resolve("readonly-config/settings.sh"),
                    SETTINGS.computeIfAbsent(values, each -> ConfigFiles.of(
                                    new TestValues().with(each.yaml).release())
                            .main()
                            .get("settings.sh")));
            return this;
        }

        Member loseVolume() {
            story.add(index + " loses its volume");
            Members.delete(home().resolve("data"));
            promised = 0;
            return this;
        }

        void replace(Values template) throws IOException {
            story.add(index + " gets a pod of " + template + " and sees " + seen);
            Members.delete(home().resolve("state"));
            Files.createDirectories(home().resolve("state"));
            int others = levels().stream()
                    .filter(level -> level >= 0)
                    .reduce(Math::min)
                    .orElse(0);
            pod = template;
            String said = run("start");
            if (level() < 0) {
                assertThat(said).as("%s", story).contains("does not start without its login");
                assertThat(pod == seen && (seen.written || seen.level == 2))
                        .as("refused although the values say what they want, after %s", story)
                        .isFalse();
                return;
            }
            if (pod.level == 0 || seen.level == 0 && pod == seen) {
                assertThat(seen.permits(others))
                        .as("open beside closed members, after %s", story)
                        .isZero();
            }
            promised = seen.permits(promised);
            judge();
        }

        void round() throws IOException {
            if (level() >= 0) {
                story.add(index + " follows " + seen);
                assertThat(run("round").lines()).allMatch(line -> line.matches("(The user|This member) .*"));
                judge();
            }
        }

        private void judge() {
            assertThat(level()).as("member %s after %s", index, story).isGreaterThanOrEqualTo(seen.permits(promised));
            // A member that has just come up may still find another that needs an open port.
            if (Files.exists(home().resolve("state/matched"))) {
                promised = Math.max(promised, level());
            }
        }

        private String run(String function) throws IOException {
            if (!Files.exists(folder.resolve("pod.sh"))) {
                write(folder.resolve("pod.sh"), POD);
                for (String name : List.of("passwords.sh", "access.sh", "logins.sh")) {
                    String text = Files.readString(SCRIPTS.resolve(name));
                    write(folder.resolve(name), text.replaceAll("(?<![\\w.])/(data|readonly-config)\\b", "./$1"));
                }
            }
            ProcessBuilder shell = new ProcessBuilder("sh", "-c", ". ../pod.sh; " + function)
                    .directory(home().toFile())
                    .redirectErrorStream(true);
            Map<String, String> variables = shell.environment();
            variables.keySet().removeAll(List.of("AUTH", "AUTH_USER", "SENTINELAUTH"));
            variables.putAll(Map.of("SCRIPTS", SCRIPTS.toString(), "NOW", "" + now));
            variables.put("PEERS", "member0 member1 member2".replace("member" + index, ""));
            if (pod.level > 0) {
                variables.put("AUTH", "secret");
            }
            if (pod.level > 1) {
                variables.put("AUTH_USER", "redisha");
            }
            Process process = shell.start();
            String said = new String(process.getInputStream().readAllBytes(), UTF_8);
            Await.exitCode(function, process);
            return said;
        }
    }
}
