package redisha.pod.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The table in decisions.txt. The members are a, b and c, and a asks. */
final class Decisions {
    /** A member is in ro_replicas if its Sentinel gives the index 7. */
    static final Settings SETTINGS = new Settings(3, List.of(7), false);

    /** Of equal keys in a line, the last one counts. */
    private static final Map<String, String> LINES =
            """
            empty             VOTE; ABSENT; OFFER rank=0:0:0 at=::::: history= keys=no
            damaged           VOTE; ABSENT; OFFER rank=0:0:1 at= history= keys=no
            old               VOTE; ABSENT; OFFER rank=9:1:1800000009 at=9:nine:500:400::1
            new               VOTE; ABSENT; OFFER rank=10:0:1800000001
            new-empty         VOTE; ABSENT; OFFER rank=10:0:1800000001 keys=no
            last-master       VOTE; ABSENT; OFFER rank=10:1:1800000000
            names-itself      VOTE names=%; ABSENT; OFFER rank=10:0:1800000001
            saved-again       VOTE; ABSENT; OFFER rank=10:0:1800000009 at=9:nine:300:299::1
            full-copy         VOTE; ABSENT; OFFER rank=10:0:1800000001 at=10:ten:90000:89999::1
            copied-back       VOTE; ABSENT; OFFER rank=10:1:1800000099 at=10:ten:9000:400000:nine:500
            cut-short         VOTE; ABSENT; OFFER rank=10:0:1800000002 at=10:ten:0:80000:nine:500
            later-master      VOTE; ABSENT; OFFER rank=10:1:1800000004 at=10:ten:93000:92000:nine:500
            later-replica     VOTE; ABSENT; OFFER rank=10:0:1800000003 at=10:ten:93000:92000:nine:500
            idle-for-long     VOTE; ABSENT; OFFER rank=10:0:1800000500 at=10:ten:990000:80000:nine:500
            later-bare        VOTE; ABSENT; OFFER rank=10:0:1800000003 at=
            much-later-bare   VOTE; ABSENT; OFFER rank=10:0:1800000004 at=
            other-leader      VOTE; ABSENT; OFFER rank=10:0:1800000001 leader=1
            unrelated         VOTE; ABSENT; OFFER rank=10:0:1700000000 at=10:side:700:300::1
            restored          VOTE; ABSENT; OFFER rank=11:1:1800000001 at=11:::::
            next-replica      VOTE; ABSENT; OFFER rank=11:0:1800000001 at=11:next:99000:80000:ten:90000
            next-writer       VOTE; ABSENT; OFFER rank=11:0:1800000001 at=11:next:99000:95000:ten:90000
            unwritten         VOTE; ABSENT; OFFER rank=11:1:1800000050 at=11:side:700:none::1 history=set.side,NEW
            written-aside     VOTE; ABSENT; OFFER rank=11:1:1800000050 at=11:side:700:300::1 history=set.side,NEW
            eighth-start      VOTE; ABSENT; OFFER rank=3:0:1700000000 at=::::: history=set.i,set.h,set.g,set.f,set.e,set.d,set.c,set.b,set.a
            foreign           VOTE; ABSENT; OFFER rank=3:0:1700000000 at=::::: history=other.one
            foreign-empty     VOTE; ABSENT; OFFER rank=3:0:1700000000 at=::::: history=other.one keys=no
            displaces-b       VOTE; ABSENT; OFFER rank=3:0:1700000000 at=::::: displaces=b,c
            displaces-one     VOTE; ABSENT; OFFER rank=3:0:1700000000 at=::::: displaces=b
            displaces-a       VOTE; ABSENT; OFFER rank=3:0:1700000000 at=::::: displaces=a
            read-only-empty   VOTE index=7; ABSENT; OFFER rank=0:0:0 at=::::: history= keys=no
            read-only-new     VOTE index=7; ABSENT; OFFER rank=10:0:1800000001
            read-only-later   VOTE index=7; ABSENT; OFFER rank=10:0:1800000099 at=10:ten:93000:92000:nine:500
            read-only-replica VOTE index=7; REPLICA link=down priority=0
            claims            VOTE; ABSENT; OFFER rank=0:0:0 at=::::: history= keys=no; claim member=%
            starting          VOTE; ABSENT
            master            VOTE; MASTER
            promoted-early    VOTE; MASTER replid2=nine fork=301
            promoted-level    VOTE; MASTER replid2=nine fork=501
            restarted         VOTE; MASTER replid=other history=set.two
            branched          VOTE; MASTER history=set.two,NEW
            from-master       VOTE; MASTER history=set.two,set.one@10:1:1800000001
            still-empty       VOTE; MASTER history=other.empty-one keys=no
            empty-dump        VOTE; MASTER history=set.empty-two,set.one@10:1:1800000000 keys=no
            filled            VOTE; MASTER history=other.empty-one
            earlier-version   VOTE; MASTER history=
            hidden            VOTE; MASTER history= hidden=yes
            hidden-empty      VOTE; MASTER history= hidden=yes keys=no replid2=nine
            flushed           VOTE; MASTER history=set.empty-three,set.two@10:1:1800000099,NEW keys=no
            new-master        VOTE; MASTER offset=7 keys=no
            replica           VOTE; REPLICA
            behind            VOTE; REPLICA offset=3000001233
            follows-c         VOTE; REPLICA offset=3000001233 follows=c
            unsynced          VOTE; REPLICA offset=1 link=down keys=no
            from-dump         VOTE; REPLICA link=never priority=0
            unsaved           VOTE; REPLICA aof_last_write_status=err
            joins             VOTE; REPLICA priority=0 joins=yes
            joins-behind      VOTE; REPLICA priority=0 joins=yes offset=3000001233
            loads             VOTE; redis member=% state=loading
            busy              VOTE; redis member=% state=busy
            hangs             VOTE; redis member=% state=silent
            refuses           VOTE; redis member=% state=refusing
            closes            VOTE; redis member=% state=closing
            meshed-new        VOTE; redis member=% state=closing; OFFER rank=10:0:1800000001
            meshed-gone       redis member=% state=closing
            locked            locked member=%; ABSENT
            deserted          VOTE master=down
            unguarded         VOTE master=down; REPLICA link=down history=
            lone-replica      VOTE master=down; REPLICA link=down
            a-finds-b-down    VOTE member=a master=down
            candidate         VOTE master=down; failover member=% replaces=NAMED elected=no
            gone              ABSENT
            cut-off           redis member=% state=silent
            b-replaces-a      failover member=b replaces=a elected=yes
            b-replaces-c      failover member=b replaces=c elected=yes
            c-replaces-b      failover member=c replaces=b elected=yes
            c-names-c         VOTE member=c names=c epoch=0
            a-names-a         VOTE member=a names=a
            lone-master       VOTE names=%; MASTER
            c-names-b-later   VOTE member=c names=b epoch=2
            failover-10       VOTE member=c epoch=10
            failover-11       VOTE member=c epoch=11
            c-finds-a-down    VOTE member=c master=down
            b-has-priority-0  REPLICA member=b priority=0
            gated             VOTE; MASTER gated=yes closed=yes
            much-restarted    VOTE; MASTER history=set.i,set.h,set.g,set.f,set.e,set.d,set.c,set.b,set.a@12:1:1900000000
            open              VOTE; REPLICA gated=yes
            refused           VOTE; REPLICA gated=yes closed=yes link=down
            never-linked      VOTE; REPLICA gated=yes closed=yes link=never priority=0
            misled            MISLED; REPLICA link=down
            misled-behind     MISLED; REPLICA link=down offset=3000001233
            misled-master     MISLED; MASTER
            misled-busy       MISLED; redis member=% state=busy
            misled-absent     MISLED; ABSENT
            stranger          unheard member=% is=z; redis member=% state=foreign is=z
            plain-stranger    unheard member=% is=another; MASTER
            diverged-master   VOTE; MASTER diverged=yes
            unlinked          VOTE; REPLICA link=down
            c-is-ahead        REPLICA member=c link=down offset=3000001235
            diverged          VOTE; REPLICA priority=2147483647 diverged=yes
            just-diverged     VOTE; REPLICA diverged=yes
            diverged-refused  VOTE; REPLICA diverged=yes gated=yes closed=yes link=down
            diverged-of-1.6   VOTE; REPLICA priority=0 diverged=yes
            diverged-copy     VOTE; MARKED marked=10:0:1800000001@10:ten:90000:80000:nine:500
            diverged-later    VOTE; MARKED marked=10:0:1800000000@10:ten:100000:99000:nine:500
            copy-of-1.6       VOTE; MARKED
            without-config    VOTE; REPLICA history=
            doubted           VOTE; MASTER replid=ten history=set.doubt-two,NEW
            after-doubt       VOTE; ABSENT; OFFER rank=10:0:1800000001 history=set.doubt-two,NEW
            promoted          VOTE; MASTER replid=two replid2=one fork=3000001235
            writing           VOTE; REPLICA aof_rewrite_in_progress=1
            preferred         VOTE; REPLICA priority=10
            a-is-1            VOTE member=a index=1
            c-is-2            VOTE member=c index=2
            a-is-4            VOTE member=a index=4
            b-is-3            VOTE member=b index=3
            files             files kind=appended base=2 size=900 saved=1000 synced=1050 epoch=10 master=1 keys=yes history=set.one gated=yes
            record            record RUN whole=yes uptime=60 heard=yes wrote=80000 marks=90000:900,89700:900,89400:900
            first-record      record wrote=none marks=0: history=set.two loads=files epoch=11 before=BEFORE
            sample            sample RUN uptime=61 link=up disk=whole offset=90300 size=900
            aside             aside path=copy kind=newer:set days=1 size=10 free=50 bounded=yes
            month-aside       aside path=month kind=newer:set days=30 size=10 free=50 bounded=yes
            large-aside       aside path=large kind=newer:set days=1 size=90 free=50 bounded=yes
            goal              goal replid=one offset=3000001234 replicas=2
            by-hand           by-hand
            """
                    .replace("MARKED", "ABSENT; OFFER rank=0:0:1 at= history= keys=no diverged=yes")
                    .replace("VOTE", "vote member=% index=0 names=NAMED epoch=1 master=up known=2")
                    .replace("MISLED", "misled member=% index=0 names=z epoch=99 master=up known=5")
                    .replace("ABSENT", "redis member=% state=absent")
                    .replace("OFFER", "offer member=% at=10:ten:90000:80000:nine:500 leader=0 history=set.one keys=yes")
                    .replace(
                            "BEFORE", "rank=9:0:900/until=910/at=9:nine:300:299::1/history=set.one/files=dump:nine:300")
                    .replace("NEW", "set.one@10:0:1800000001@10:ten:90000:80000:nine:500")
                    .replace(
                            "RUN",
                            "run=one epoch=10 id=ten parent=nine fork=500 base=2 changes=5 saves=7 history=set.one")
                    .replace("MASTER", "redis member=% state=master DATA")
                    .replace("REPLICA", "redis member=% state=replica follows=NAMED link=up priority=100 DATA")
                    .replace("DATA", "offset=3000001234 keys=yes replid=one history=set.one")
                    .lines()
                    .map(line -> line.split(" +", 2))
                    .collect(Collectors.toMap(row -> row[0], row -> row[1].replace("; ", "\n")));

    private Decisions() {}

    /** @param more words of the table, 'claim a', 'restores', a whole line or 'last TIMES SECONDS ACTION', with semicolons between them */
    record Case(String question, String named, List<String> states, String more) {

        String ofNamed() {
            return states.get("abc".indexOf(named));
        }

        String observation() {
            List<String> lines = new ArrayList<>(List.of("question ask=" + question + " me=a random=0123456789abcdef"));
            for (int i = 0; i < 3; i++) {
                lines.add(LINES.get(states.get(i)).replace('%', "abc".charAt(i)));
            }
            for (String word : more.isEmpty() ? new String[0] : more.split("; ")) {
                lines.add(LINES.getOrDefault(
                        word,
                        word.replaceFirst("^last (\\d+) (\\d+) ", "last times=$1 seconds=$2 action=")
                                .replaceFirst("^claim ", "claim member=")));
            }
            Settings settings = new Settings(3, SETTINGS.readOnly(), lines.remove("restores"));
            return settings.line() + String.join("\n", lines).replace("NAMED", named) + "\n";
        }
    }

    static List<String> decide(Rules rules, List<Case> cases) {
        return rules.decide(cases.stream().map(Case::observation).toList());
    }

    /** Each row for which the rules give another action, with that action. */
    static List<String> wrongRows(Rules rules) throws IOException {
        List<String> rows = Files.readAllLines(Path.of("src/test/resources/decisions.txt")).stream()
                .filter(row -> !row.startsWith("#"))
                .toList();
        List<String[]> cells = rows.stream().map(row -> row.split(" *\\| *")).toList();
        List<String> actions = decide(
                rules,
                cells.stream()
                        .map(row -> new Case(row[0], row[1], List.of(row[2].split(" ")), row[3]))
                        .toList());
        List<String> wrong = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (!actions.get(i).equals(cells.get(i)[4])) {
                wrong.add(rows.get(i) + ", but was: " + actions.get(i));
            }
        }
        return wrong;
    }
}
