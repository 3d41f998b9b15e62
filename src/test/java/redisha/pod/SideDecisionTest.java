package redisha.pod;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The decisions of side.awk for the member a. A row has what differs from a healthy pair, as {@code LINES: FIELDS}, the action, and
 * words of the record or note; one after {@code !} must be missing.
 */
class SideDecisionTest extends SideTables {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    other: replid=T history= replid2=S fork=501                | dial-source | other=known !tries=1
                    other: replid=T history= replid2=S fork=400                | rest        | other=unrelated
                    other: replid=T history= run=R; record b c: source=R       | dial-source | other=known
                    other: keys=no                                             | dial-source | other=known
                    other: replid=T history=E.x; a: keys=no                    | rest        | other=unrelated
                    other: replid=T history=E.x; a b c: keys=no                | dial-source | source=E.x
                    other: replid=T history=E.x ticket=K; record b c: yields=K | dial-source | source=E.x !yields=K
                    other: state=replica                                       | rest        | other=refusing
                    other: state=replica side=source                           | rest        | other=silent
                    other: state=replica side=standby keys=no                  | rest        | other=standby better=here
                    other: state=silent; own: now=9000                         | rest        | side=standby behind=8001
                    b: follows=far:1                                           | dial b      | other=known
                    b: follows=far:1 offset=400                                | await       | other=known
                    other: state=replica side=standby term=0 synced=999        | rest        | better=same
                    other: state=replica side=standby term=1 synced=900        | rest        | better=there
                    other: replid=T history=E.x ticket=K; record b c: yields=K wrote=500 | dial-source | !stream=S !wrote=500
                    other: replid=T history=E.x ticket=L; record b c: yields=K | rest        | other=unrelated
                    other: replid=T history=E.x; own: accepts=yes; b c: keys=no | rest        | other=known source=E.x
                    other: replid=T history=E.x; record: source=; b c: keys=no | rest        | other=known source=E.x
                    other: replid=T history=E.x replid2=R fork=900             | rest        | other=unrelated
                    other: replid=T history=E.x; a b c: keys=no; b: loading=1  | rest        | other=unrelated source=D.x
                    other: loading=1                                           | rest        | !other=known
                    other: term=3                                              | dial-source | term=3
                    other: state=replica side=standby term=0 synced=1000       | rest        | better=there
                    other: state=replica side=standby term=1 synced=999        | rest        | better=there
                    other: state=replica side=standby keys=no; a: keys=no      | rest        | better=same
                    other: state=silent; note: forwards=yes                    | rest        | forwards=yes
                    a: link=down                                               | dial-source | copy=stopped
                    a: syncing=1                                               | rest        | copy=syncing
                    """)
    void a_member_without_a_link_copies_only_the_source_that_it_knows(String changes, String action, String words)
            throws IOException {
        check(STANDBY + "a: link=down;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    record: wrote=449                              | dial-source | forwards=yes source=D.x tries=1
                    record: wrote=450                              | rest        | other=older !forwards=yes
                    kept: id=S wrote=460                           | rest        | other=older
                    c: wrote=460                                   | rest        | other=older
                    other: keys=no                                 | rest        | other=empty
                    other: history=D.y,D.first@0:0:9@:::::         | rest        | other=unrelated
                    other: history=D.y,D.x@1:1:9@:::::             | rest        | other=older
                    other: history=D.y-after-x-450,D.w             | dial-source | other=known
                    other: history=D.z,D.empty-y,D.x@1:1:9@1:S:450 | rest        | other=unrelated
                    b: offset=400                                  | rest        | other=known
                    b: keys=no offset=1 tries=1                    | rest        | other=known
                    b: keys=no other=silent; note: other=known since=9 | dial-source | tries=1
                    b c: keys=no offset=1 tries=9                  | rest        | !tries=1
                    b: keys=no offset=1 tries=6                    | dial-source | tries=1
                    b c: state=silent side=                        | rest        | keeps=yes
                    a: keys=no offset=1; note: tries=3             | rest        | retry=1012
                    a b: keys=no offset=1; note b: tries=99        | rest        | retry=1600
                    a: keys=no offset=1; note: tries=3 retry=1000  | dial-source | tries=4
                    b: keys=no offset=1; note: tries=1 retry=1000  | rest        | !tries=2
                    a: keys=no offset=1 uptime=5; c: side=         | await       | !tries=1
                    b: keys=no other=silent; note: other=silent since=9 | rest        | since=1000
                    a: keys=no offset=1; note: tries=3             | rest        | source=D.x
                    c: source=D.w wrote=460                        | dial-source | other=known
                    """)
    void no_full_sync_from_a_restarted_source_takes_the_last_copy(String changes, String action, String words)
            throws IOException {
        check(STANDBY + "a: link=down; other: replid=T history=D.y,D.x@1:1:9@1:S:450;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: quiet=9                                                    | rest    | behind=0 calm=yes
                    other: replid=T                                               | cut     | copy=stopped
                    other: state=silent; a: quiet=1                               | rest    | copy=current
                    note: goal=450 asked=990; other: offset=600                   | rest    | behind=10 !calm=yes
                    own: address=; other: state=                                  | cut     | other=none
                    own: take_over=20270101120000                                 | await   | given=20270101120000@far:1
                    b: given=1@far:1                                              | await   | told=1000
                    b: given=1@                                                   | rest    | !told=1000
                    own: take_over=1; b: used=1                                   | rest    | !told=1000
                    own: take_over=1; record: ordered=1 given=1@old:1             | rest    | used=1 !told=1000
                    own: touched=7; record: touched=t7@old:1                      | rest    | touched=t7@lapsed !told=1000
                    record: ordered=1                                             | rest    | used=1 !ordered=1
                    record: ordered=1; own: take_over=1                           | await   | used=0 ordered=1
                    record: lifts=2,0@far:1; other: needs=1000                    | lift    | lifts=2,0@far:1
                    record: lifts=2,0@far:1; other: needs=1000; b: claim=yes      | rest    | lifts=2,0@far:1
                    record: lifts=2,0@far:1                                       | rest    | !lifts=2,0@far:1
                    b: side=source term=1 state=master                            | join b  | side=source term=1
                    b: side=source term=1 state=master reached=400 replid=N link= | compare | side=source
                    b: side=source state=master                                   | rest    | side=standby
                    record: side=; own: start_as=source                           | begin   | side=standby !stream=S
                    own: on_disk=; a other: offset=600                            | rest    | reached=500
                    a: state=silent; own: take_over=1                             | rest    | !told=1000
                    record: lifts=2,0@old:1; other: needs=1000                    | rest    | side=standby
                    b: given=1@far:1 used=1                                       | rest    | !told=1000
                    record: ordered=1 given=1@far:1; own: take_over=1             | await   | used=0
                    record: lifts=2,0@far:1; other: needs=1000; b c: side=        | rest    | lifts=2,0@far:1
                    record: lifts=2,0@far:1; other: state=silent needs=           | rest    | lifts=2,0@far:1
                    other: state=silent; a: quiet=99; b: quiet=0 follows=far:1    | rest    | !copy=current
                    record: side=; b: term=1; c: side=source term=2               | begin   | side=source term=2
                    record: side=; b: side=source term=2; c: term=1               | begin   | side=source term=2
                    record: side=; c: side=source state=master                    | begin   | side=source
                    record: side=; own: data=yes; b c: term=1                     | begin   | side=source
                    """)
    void a_standby_keeps_its_link_and_its_role(String changes, String action, String words) throws IOException {
        check(STANDBY + changes, action, words);
    }

    /** The source has failed over from the stream S to T. No round of a has seen a link to T, and the source may be gone. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    note: expects=; other: replid=T replid2=S fork=501; kept: id=S   | dial-source | expects=D.x@T stream=S
                    other: state=silent; kept: id=S                                  | rest        | expects=D.x@T stream=S
                    other: state=silent; kept: id=U                                  | rest        | stream=S !wrote=650
                    other: state=silent; kept: id=T                                  | rest        | stream=T wrote=650 !expects=D.x@T
                    other: state=silent; kept: id=T marks=40; note: expects=D.y@T    | rest        | source=D.y stream=T reached=40
                    other: state=silent; kept: id=T; record: stream= reached=        | rest        | stream=T reached=700
                    other: replid=U history=D.y,D.x@1:1:9@1:T:600; kept: id=T        | rest        | other=older
                    other: replid=U history=D.y,D.x@1:1:9@1:T:700; kept: id=T        | dial-source | other=known expects=D.y@U
                    other: replid=T offset=700; a: replid=T offset=700 link=up       | rest        | stream=T !expects=D.x@T
                    """)
    void the_record_follows_the_files_to_the_stream_of_the_known_source(String changes, String action, String words)
            throws IOException {
        check(STANDBY + "a: link=down; note: expects=D.x@T; kept: marks=700 wrote=650;" + changes, action, words);
    }

    /** The member b was promoted by force at the offset 500, and the Redis of a has restarted since its guard stored 450. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    kept: id=S marks=600                       | compare | side=source
                    kept: id=S marks=500                       | join b  | side=source
                    kept: id=S marks=600; a: loading=1 keys=no | await   | side=standby reached=600
                    kept: id=S marks=600; a: keys=no           | join b  | side=source
                    """)
    void a_restarted_member_keeps_the_writes_that_the_successor_lacks(String changes, String action, String words)
            throws IOException {
        check(
                STANDBY + "b: side=source term=1 state=master replid=N replid2=S link=; record a: reached=450;"
                        + " a: link=down offset=1 replid=X; own: on_disk=;" + changes,
                action,
                words);
    }

    /** All members have recorded the offset 500, and the Redis of a has restarted. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    note: holds=S:500                                                         | force   | holds=S:500
                    note: holds=S:450                                                         | rest    | holds=S:450
                    note: holds=S:0; record: wrote=400                                        | rest    | reached=500
                    note: holds=S:0; record: wrote=400; b c: offset=100                       | force   | reached=0
                    note: holds=:                                                             | rest    | reached=500
                    note: holds=R:450                                                         | rest    | reached=500
                    note: holds=S:450; b c: offset=1 holds=S:400                              | force   | reached=450
                    note: holds=S:450; a: offset=500 replid=S link=up                         | force   | !holds=S:450
                    note: holds=R:100; a: offset=100 replid=R                                 | rest    | holds=R:100
                    note: holds=T:600; a: offset=600 replid=T                                 | force   | stream=T
                    note: holds=R:100; a: offset=100 replid=R; b c: keys=no                   | force   | stream=R
                    note: holds=S:0; b: side=source term=1 state=master replid=N              | join b  | side=source
                    note: holds=S:0; b: side=source term=1 state=master reached=0             | compare | side=source
                    note: holds=R:9; a: offset=9 replid=R; b: side=source term=1 state=master | compare | side=source
                    """)
    void a_restarted_member_counts_with_what_its_files_hold(String changes, String action, String words)
            throws IOException {
        check(
                ORDERED + "own: address=; other: state=; a b c: link=down; a: offset=1 replid=X;" + changes,
                action,
                words);
    }

    /** The guard of b saw the offset 500 when it decided to promote. A ping of the source arrived before Redis became the master. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: offset=514                              | join b  | side=source
                    a: offset=515                              | compare | side=source
                    a: offset=514; b: keys=no                  | compare | side=source
                    a: offset=514; b: replid2=T                | compare | side=source
                    a: offset=1 replid=X; kept: id=S marks=514 | compare | side=source
                    a: offset=600; b: covers=S                 | join b  | side=source
                    a: offset=514; note: other=unrelated; b: source=E.x | compare | side=source
                    a: offset=514; note: other=unrelated       | join b  | side=source
                    a: offset=514; b: source=E.x               | join b  | side=source
                    """)
    void a_copy_is_compared_with_what_the_successor_had_when_it_became_the_master(
            String changes, String action, String words) throws IOException {
        check(
                STANDBY + "b: side=source term=1 state=master replid=N replid2=S fork=515 link=;"
                        + " a: follows=b:2 link=down;" + changes,
                action,
                words);
    }

    /** The member b was promoted by force, and a has its new stream N. The answers of one round are from different moments. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    b: state=master replid=N                                      | join b  | side=source
                    b: state=replica                                              | await   | side=standby
                    b: state=silent side=; c: side=source term=1 replid=N         | await   | side=standby
                    b: state=master replid=N; a: state=silent                     | await   | side=standby
                    b: state=master replid=N; a: state=silent; own: on_disk=      | compare | side=source
                    b: state=replica; a: link=down                                | compare | side=source
                    b: state=replica; a: follows=far:1                            | compare | side=source
                    b: state=replica source=E.x; note: other=unrelated            | compare | side=source
                    b: state=master replid=N; a: replid=S follows=c:2             | compare | side=source
                    b: state=replica; a: replid=S offset=500 link=down            | await   | side=standby
                    """)
    void a_late_answer_restarts_no_member_after_a_promotion(String changes, String action, String words)
            throws IOException {
        check(
                STANDBY + "b: side=source term=1 link=; a: follows=b:2 replid=N replid2=S offset=600;" + changes,
                action,
                words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    own: start_as=standby                             | begin  | side=standby
                    own: start_as=standby; c: joins=                  | gather | !side=standby
                    own: start_as=standby; b: rank=1                  | begin  | side=source
                    other: side=source term=1                         | begin  | side=standby
                    other: side=source term=1; own: data=yes          | begin  | side=standby unique=yes
                    other: side=source term=1; own: data=yes ran=yes  | begin  | side=source
                    other: side=standby; b c: joins=                  | begin  | side=source
                    other: state=silent; b c: joins=                  | look   | !side=source
                    other: state=silent; note: heard=985; b c: joins= | begin  | side=source
                    other: state=refusing; b c: joins=                | look   | !side=source
                    other: state=silent; note: heard=985 other=source | begin  | side=standby
                    other: side=source term=4                         | begin  | side=standby term=4 other=source
                    other: side=source term=0; own: data=yes          | begin  | side=source
                    other: state=silent; note: heard=985 other=source; own: data=yes | begin  | side=standby
                    own: start_as=standby data=yes                    | begin  | side=source
                    own: start_as=standby; b: state=master            | begin  | side=source
                    other: state=silent; b: rank=1                    | begin  | side=source
                    """)
    void new_volumes_ask_the_other_side(String changes, String action, String words) throws IOException {
        check(BOTH + "own: start_as=source; a b c: state=silent joins=yes;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    other: term=6 lag=5                        | switch | term=7 used=1 covers=S blocks=far:1 lifts=1,5@far:1
                    other: hears=yes                           | ask    | ticket=K planned=1
                    other: hears=yes; own: answers=            | switch | covers=S
                    a: claim=                                  | claim  | planned=1
                    b: claim=yes                               | rest   | side=standby
                    b c: state=silent side=                    | rest   | waits=majority
                    other: offset=900; record: synced=980      | rest   | waits=behind
                    other: needs=                              | rest   | waits=refusing
                    other: state=refusing                      | rest   | waits=refusing
                    other: replid=T history=E.x                | rest   | waits=other-keys
                    other: replid=T history=E.x keys=no        | force  | term=1
                    own: address=; other: state=; a: link=down | force  | !blocks=far:1
                    own: address=; other: state=; a: quiet=0   | cut    | waits=linked !planned=1
                    b c: link=down                             | rest   | waits=behind
                    other: hears=yes; record: ticket=L         | ask    | ticket=L !ticket=K
                    other: hears=yes; b: ticket=L term=-1      | ask    | ticket=K
                    other: needs=1000 lag=5                    | switch | !lifts=1000,5@far:1 !ticket=K
                    b c: sentinel=gone                         | rest   | waits=majority
                    other: replid=T history=E.x                | rest   | planned=1
                    note: orders=; own: now=1001               | await  | told=1001 !planned=1
                    own: address=; other: state=; a b c: link=down keys=no synced= | force  | term=1
                    """)
    void an_order_is_carried_out_when_nothing_speaks_against_it(String changes, String action, String words)
            throws IOException {
        check(ORDERED + changes, action, words);
    }

    /** The member a copies the source, and has rejected a command of it. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: quiet=0                                             | cut         | diverged=yes
                    b c: diverged=yes                                      | rest        | diverged=yes
                    b c: offset=1                                          | rest        | diverged=yes
                    own: resync=begun                                      | rest        | !diverged=yes
                    own: resync=begun; a: link=down replid=X; b c: keys=no | dial b      | diverged=yes
                    b c: diverged=yes; a: link=down                        | dial-source | !tries=1
                    b c: diverged=yes; a: link=down; own: resync=due       | dial-source | tries=1
                    """)
    void a_marked_member_leads_only_for_want_of_another(String changes, String action, String words)
            throws IOException {
        check(STANDBY + "own: diverged=yes;" + changes, action, words);
    }

    /** The marked member b copies the source. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    own: diverged=yes                      | dial b      | !tries=1
                    own: diverged=yes resync=due           | dial-source | tries=1
                    own: diverged=yes; b: backlog=502      | dial-source | !tries=1
                    a: offset=1 replid=X                   | dial-source | tries=1
                    a: offset=1 replid=X; b: diverged=     | dial b      | !tries=1
                    """)
    void no_member_takes_a_full_sync_from_a_marked_one(String changes, String action, String words) throws IOException {
        check(STANDBY + "a: link=down follows=b:2; b: follows=far:1; b c: diverged=yes;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    own: diverged=yes                                         | rest  | side=standby
                    own: diverged=yes; record: wrote=300; b c: offset=400     | rest  | side=standby
                    b c: diverged=yes offset=600 reached=600 wrote=400        | force | term=1
                    own: diverged=yes; b c: diverged=yes                      | force | term=1
                    own: diverged=yes; b c: keys=no                           | force | term=1
                    b: diverged=yes; other: state=master; a: link=up          | switch | covers=S
                    own b c: diverged=yes; other: state=master; a: link=up    | rest  | waits=rejected
                    """)
    void a_marked_copy_is_the_last_choice_in_a_promotion(String changes, String action, String words)
            throws IOException {
        check(ORDERED + "other: state=silent; a: link=down; note: other=silent heard=900;" + changes, action, words);
    }

    /** The members a and b are marked, and have copied the source up to the offset 500. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    record b: wrote=450; c: offset=400                            | force | term=1
                    record b: wrote=400; c: offset=400                            | force | term=1
                    record b: wrote=399; c: offset=400                            | rest  | side=standby
                    record b: wrote=none; c: offset=400                           | rest  | side=standby
                    record b: wrote=500                                           | rest  | side=standby
                    record b: wrote=450; c: offset=400 replid=R stream=R synced=9 | force | term=1
                    record b: wrote=399; c: offset=400 replid=R stream=R synced=9 | rest  | side=standby
                    record b: wrote=9; c: source=D.w replid=R stream=R synced=9   | force | term=1
                    record: wrote=450; b: diverged= offset=460; c: offset=400     | rest  | side=standby
                    record b: wrote=450; c: offset=400 copy=stopped rules=4       | force | term=1
                    record b: stream= reached=; c: offset=400                     | force | term=1
                    record b: wrote=; c: offset=400                               | force | term=1
                    record b: wrote=399 stream=R; c: offset=400                   | force | term=1
                    record b: wrote=399 reached=450; c: offset=400                | force | term=1
                    record b: stream= reached=                                    | rest  | side=standby
                    """)
    void a_sound_copy_that_has_missed_writes_does_not_beat_a_marked_one(String changes, String action, String words)
            throws IOException {
        check(
                ORDERED + "other: state=silent; a: link=down; note: other=silent heard=900; own b: diverged=yes;"
                        + changes,
                action,
                words);
    }

    /** The member b was marked when it was promoted by force, and is further than a. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: offset=400         | compare | side=source
                    own: diverged=yes     | join b  | side=source
                    a: keys=no            | join b  | side=source
                    b: history=E.y        | join b  | side=source
                    """)
    void a_sound_copy_is_not_erased_for_a_marked_successor(String changes, String action, String words)
            throws IOException {
        check(
                STANDBY + "b: side=source term=1 state=master history=E.doubt-y replid=N replid2=S fork=601 reached=600"
                        + " link=; a: link=down;" + changes,
                action,
                words);
    }

    /** The source refuses writes for lack of replicas, and has not stepped down in the 50 s since the order. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: quiet=0                                     | switch      | covers=S !planned=1
                    note: told=990                                 | ask         | waits=grace !planned=1
                    c: planned=1                                   | ask         | waits=stalled
                    c: planned=1; own: take_over=2; note: orders=2 | switch      | used=2
                    other: standbys=2 other=standby                | ask         | waits=declined
                    other: other=standby                           | ask         | waits=declined
                    other: needs=1000                              | ask         | waits=unheard planned=1
                    other: offset=9000; record: synced=900         | rest        | waits=behind planned=1
                    other: good=2                                  | ask         | waits=unheard planned=1
                    other: good=                                   | ask         | waits=unheard planned=1
                    a: link=down                                   | dial-source | waits=behind !planned=1
                    a: link=down; other: backlog=600               | dial-source | waits=behind planned=1
                    own: diverged=yes; b c: diverged=yes           | rest        | waits=rejected
                    other: standbys=2                              | ask         | waits=unheard
                    other: needs=1000; record: lifts=2,0@far:1     | switch      | covers=S
                    """)
    void a_source_that_cannot_take_writes_is_left_with_one_order(String changes, String action, String words)
            throws IOException {
        check(ORDERED + "other: hears=yes needs=2 good=1 standbys=1;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: quiet=-1                                     | force | term=1 !covers=S
                    note: other=known                               | rest  | waits=silent
                    a: link=up quiet=2                              | rest  | waits=alive planned=1
                    own: called=995                                 | rest  | waits=alive planned=1
                    c: planned=1                                    | rest  | waits=planned
                    c: planned=1; own: take_over=2; note: orders=2  | force | used=2
                    c: planned=1; own: touched=7; note: orders=1,t7 | force | used=1
                    a: offset=400                                   | rest  | side=standby
                    a: keys=no offset=1; note: tries=2              | rest  | side=standby
                    b: loading=1                                    | rest  | waits=loading
                    other: side=standby orders=1 synced=1000 term=0 | rest  | waits=both
                    a b c: keys=no synced=                          | rest  | waits=no-copy
                    c: planned=1; note: orders=1,t7                 | await | told=1000
                    other: side=standby orders=1 synced=900 term=0  | force | better=here
                    other: side=standby orders=1 synced=1000 term=0 waits=planned | force | better=there
                    other: side=standby synced=1000 term=0          | force | better=there
                    other: side=standby keys=no; a b c: keys=no synced= | force | better=same
                    a b c: keys=no                                  | force | term=1
                    c: side= state=silent; note: told=990           | rest  | waits=missing
                    c: side= state=silent                           | force | term=1
                    note: told=990                                  | force | term=1
                    """)
    void only_an_order_after_the_last_sign_of_life_forces_a_promotion(String changes, String action, String words)
            throws IOException {
        check(ORDERED + "other: state=silent; a: link=down; note: other=silent heard=900;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    record: ticket=K                             | promote | term=1 covers=S
                    b: ticket=K; own: take_over=0; note: orders= | promote | ticket=K
                    record: ticket=K; other: upto=501            | rest    | waits=planned
                    record: ticket=L                             | rest    | other=standby waits=planned
                    record: ticket=K; other: covers=T            | rest    | waits=planned
                    record: ticket=K; other: covers=R; a b c: replid2=R | promote | term=1
                    record: ticket=K; record b c: term=1         | rest    | other=standby
                    record: ticket=L; b: ticket=K                | promote | ticket=K
                    """)
    void a_switchover_is_finished_by_the_side_with_the_ticket(String changes, String action, String words)
            throws IOException {
        check(
                ORDERED + "record: planned=1; other: state=replica side=standby term=1 yields=K covers=S upto=500;"
                        + changes,
                action,
                words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    own: caller=2                          | yield 2 | side=standby term=1 yields=K covers=S
                    own: caller=2; other: ready=           | serve   | other=standby calm=yes
                    own: caller=2; other: replid=T         | serve   | !side=standby
                    own: caller=2; b c: state=silent link= | yield 2 | side=standby
                    other: other=silent                    | call    | !calm=yes
                    other: other=silent; b c: link=down    | serve   | !calm=yes
                    a: good=0                              | serve   | !calm=yes
                    own: caller=2; a: needs=1000           | serve   | !side=standby
                    own: caller=2; a: state=replica        | serve   | !side=standby
                    own: caller=2; other: side=source      | serve   | !side=standby
                    other: copy=stopped                    | serve   | !calm=yes
                    other: state=silent side=              | serve   | !calm=yes
                    other: state=silent side=; a: state=replica link=up | serve   | calm=yes
                    own: address=; other: state= side=     | serve   | calm=yes
                    a: good=1                              | serve   | calm=yes
                    """)
    void a_source_steps_down_only_for_the_standby_that_it_names(String changes, String action, String words)
            throws IOException {
        check(SOURCE + "a: link=; other: state=replica side=standby ticket=K ready=0;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    own: take_over=3                                                    | serve     | other=writable used=3
                    other: term=1 blocks=near:1 source=D.x covers=S; a: needs=1000      | step-down | side=standby !unique=yes
                    other: term=1 blocks=near:1 source=D.x covers=S                     | step-down | unique=yes
                    other: term=1 blocks=near:1 source=D.x; a: needs=1000               | step-down | unique=yes
                    other: term=1 blocks=near:1 source=F.x                              | serve     | side=source
                    other: term=1 blocks=near:1 source=F.x; a: needs=1000               | serve     | side=source
                    other: term=1 blocks=near:1 source=D.old                            | serve     | side=source
                    other: term=1 blocks=near:1 source=F.x; a: keys=no                  | step-down | side=standby
                    record: term=1 blocks=far:1 source=E.x; other: hears=yes            | wake      | other=writable
                    other: term=1 source=D.x                                            | serve     | side=source
                    b: side=standby                                                     | serve     | side=source
                    b: side=standby term=1 yields=K covers=R; a: replid2=R needs=1000   | step-down | !unique=yes
                    b: side=standby term=1 yields=K covers=R                            | serve     | side=source
                    b: side=standby term=1                                              | step-down | unique=yes
                    b: side=standby term=1 follows=far:1; a: state=replica              | step-down | !unique=yes
                    b: side=standby term=1 follows=far:1 replid=T; a: state=replica     | step-down | unique=yes
                    b: side=standby term=1 follows=far:1                                | step-down | unique=yes
                    record: term=1 blocks=far:1 source=E.x covers=T                     | block     | !covers=T
                    record: term=1 blocks=far:1 source=F.x                              | serve     | other=writable
                    record: term=1 blocks=elsewhere:1 source=E.x                        | serve     | other=writable
                    record: term=1 blocks=far:1 source=E.x; other: term=1               | serve     | other=writable
                    record: term=1 blocks=far:1; other: history=D.x                     | serve     | other=standby
                    other: term=1 blocks=near:1 source=D.x history=D.y                  | serve     | side=source
                    other: state=silent                                                 | serve     | other=silent
                    b: side=standby term=1 covers=R; a: state=silent; kept: id=R        | step-down | !unique=yes
                    b: side=standby term=1 covers=S; a: state=silent; kept: id=R        | step-down | unique=yes
                    other: term=1 blocks=near:1 source=D.x state=replica side=source    | serve     | side=source
                    other: term=0 blocks=near:1 source=D.x                              | serve     | side=source
                    other: term=1 blocks=near:1 source=F.x; a: keys=no loading=1        | serve     | side=source
                    other: term=1 blocks=near:1 source=F.x; a: keys=no state=replica    | serve     | side=source
                    other: term=1 blocks=near:1 source=D.w; own: history=D.x,D.w@1:1:9@1:R:9 | step-down | unique=yes
                    other: term=1 blocks=near:1 source=D.x replid=S; a: state=replica   | step-down | !unique=yes
                    b: side=standby term=1 yields=K covers=R; a: needs=1000             | step-down | unique=yes
                    b: side=standby term=1 yields=K covers=R; a: replid2=R state=replica | step-down | unique=yes
                    b: side=standby term=1 yields=K covers=S                            | step-down | side=standby
                    record: term=1 blocks=far:1 source=E.x; a: state=replica            | serve     | other=writable
                    record: term=1 blocks=far:1 source=F.x; other: keys=no              | block     | other=writable
                    record: term=1 blocks=far:1 source=F.x; other: history=             | block     | other=writable
                    record: term=1 blocks=far:1 source=E.x; other: standbys=1; note: other=writable since=980 | block     | blocks=far:1
                    """)
    void a_source_beside_another_master_gives_way_only_to_its_successor(String changes, String action, String words)
            throws IOException {
        check(SOURCE + "other: replid=T history=E.x;" + changes, action, words);
    }

    /** This release was promoted in the place of a source that names an other side, and has seen that source take writes for 20 s. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    other: standbys=0                    | block | since=980
                    note: other=blocked                  | block | since=980
                    note: since=990                      | wake  | since=990
                    note: other=silent                   | wake  | since=1000
                    other: other=standby                 | wake  | blocks=far:1
                    other: history=F.x                   | wake  | other=writable
                    other: standbys=1                    | serve | blocks=lapsed
                    other: standbys=1; a: state=replica  | serve | blocks=lapsed
                    other: standbys=1; note: since=998   | serve | blocks=lapsed
                    other: standbys=1; note: other=      | wake  | blocks=far:1
                    record: blocks=lapsed                | serve | other=writable
                    record: blocks=                      | serve | other=writable
                    """)
    void a_replaced_source_is_blocked_unless_it_has_a_standby_of_its_own(String changes, String action, String words)
            throws IOException {
        check(
                SOURCE + "other: replid=T history=E.x hears=yes; record: term=1 blocks=far:1 source=E.x;"
                        + " note: other=writable since=980;" + changes,
                action,
                words);
    }
}
