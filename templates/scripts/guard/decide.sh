# What the guard decides: a function from an observation to an action. It asks nobody and changes nothing.
# shellcheck shell=sh

# decide: prints one action for each paragraph on standard input. A paragraph has the lines of a survey, and:
#   question FUNCTION ADDRESS    what the member at this address wants to know: one of the functions below
#   last TIMES SECONDS ACTION    the action before, how often in a row and since when
#   by-hand                      somebody has chosen the data of this member
decide() {
    awk -v members="$REPLICAS" -v majority="$MAJORITY" -v patience="$PATIENCE" -v restores="$RESTORES" '
        # Is this Redis in its place, judged by its own Sentinel alone?
        function check() {
            if (redis[me] == "absent") return "start"
            if (redis[me] == "master" && vote[me] == me) return "healthy " me " " known[me]
            if (linked[me] && follows[me] == vote[me]) return "healthy " vote[me] " " known[me]
            return "repair"
        }

        # In which role does Redis start? Of two members that claim and then look again, at least one sees the other.
        function start(    action) {
            if (runs(me) || redis[me] == "loads") return "running"
            if (by_hand) return "master"
            if (named == "") return "wait majority"
            if (replaced[named]) return "wait failover"
            if (redis[named] == "master") return "replica " named "" (has_keys[named] ? " keys" : "")
            if (unknown != "") return "wait " unknown
            if (joins[me] && running == joining && !copies) return count(joins) == members ? "join " named : "wait join"
            action = running ? start_beside_others() : start_first()
            if (action != "master") return action
            if (count(claims) > claims[me] + 0) return "wait claim"
            return claims[me] ? "master" : "claim"
        }

        # Those that run have in memory what this member may not have on its disk, so one of them becomes the master if it can.
        function start_beside_others() {
            if (named != me || failovers || outvoted && !split_vote) return "wait failover"
            if (other_masters || best != me) return "failover"
            if (!synced && saved[me] > DAMAGED) return "master"
            return was_master[me] && lasted("failover", patience) ? "master" : "failover"
        }

        function start_first() {
            if (refusing != "") return "wait refuses " refusing
            if (undeclared || rank[me] == "" && !joins[me]) return "wait offer"
            if (saved[best] == DAMAGED) return "wait damaged " best
            if (!saved[best] && restores == "true") return "wait restore"
            if (best != me) return "wait newest " best
            if (copies == members || named == me && saved[me] || lasted("wait missing", patience)) return "master"
            return "wait missing"
        }

        # Of equal copies, as in a new release, that of the named member is the best.
        function is_newer(one, other) {
            if (rank[one] != rank[other]) return rank[one] > rank[other]
            return one == named || other != named && one < other
        }

        # What does a Redis need that is not in its place?
        function repair() {
            if (failovers) return "wait failover"
            if (split_vote) return lasted("wait split", 10) ? "failover" : "wait split"
            if (named == "") return "wait majority"
            if (claims[named] && redis[named] != "master") return "wait claim"
            if (!runs(me)) return "wait " redis[me] " " me
            if (is_left_behind() && has_nothing_more()) return "follow " named
            # The members answer at different moments, so a replica can seem to be ahead once.
            if (is_left_behind() && last != "confirm follow " named && !lasted("wait sync " named, 5)) return "wait sync " named
            if (redis[named] == "master") return named == me || follows[me] == named ? "wait sync " named : confirmed("follow " named)
            if (is_unknown(named)) return "wait " redis[named] " " named
            if (named == me && may_promote_itself(me)) return confirmed("promote")
            if (redis[named] == "silent" && down[named] < majority) return "wait silent " named
            # Sentinel promotes no replica that was without a master for too long. The one with most data then has to go ahead.
            return confirmed("replace " named "" (furthest == me && priority[me] && !other_masters && unknown == "" ? " or-promote" : ""))
        }

        function may_promote_itself(member) { return redis[member] == "slave" && (offset[member] > 1 || !synced) }

        # This replica missed a change of master. Nobody disputes the new one.
        function is_left_behind() {
            return redis[me] == "slave" && (follows[me] in redis) && follows[me] != named && redis[named] == "master" &&
                other_masters == 1 && votes[named] == voters
        }

        # The master has all that this replica has: it is further, or the replica gets its data through another replica.
        function has_nothing_more() {
            return offset[named] >= offset[me] || linked[me] && linked[follows[me]] && follows[follows[me]] == named
        }

        # The Sentinels have begun to replace this master, and its writes are paused. May it go on?
        function election() {
            if (redis[me] == "slave" || redis[me] == "absent") return "resume"
            # Sentinels that return from a power cut name a member that has not started. It must find this one still a master.
            if (redis[named] == "absent") return "resume"
            if (named != "" && named != me && epoch[named] == newest) return replaced[named] ? "hold" : "follow " named
            if (replaced[me] || outvoted) return "hold"
            # The leader may be the Sentinel that does not answer.
            return other_masters && voters < members ? "hold" : "resume"
        }

        # The pod of this master stops, and its writes are paused.
        function stop(    action, member, equal) {
            action = election()
            if (action != "resume" || redis[me] == "slave" || redis[me] == "absent") return action
            if (voters < majority) return "give-up fewer than " majority " Sentinels answer"
            if (redis[me] != "master" || named != me) return "hold"
            for (member in redis) {
                if (linked[member] && offset[member] < offset[me]) return "wait"
                equal += linked[member]
            }
            return equal ? "failover" : "wait"
        }

        # The pod of this master stops. Which replica can take over without an election? Only if nothing else is going on.
        function successor(    member, chosen) {
            if (redis[me] != "master" || named != me || votes[me] < voters || vote[me] == "") return "none"
            if (failovers || down[me] || other_masters) return "none"
            for (member in redis)
                if (linked[member] && follows[member] == me && priority[member] && vote[member] != "" &&
                    (chosen == "" || turn(member) < turn(chosen))) chosen = member
            return chosen == "" ? "none" : "promote " chosen
        }

        # The lowest replica-priority first. Then 2, 1, 0: an update replaces pods in this order. Higher ones may be scaled away.
        function turn(member) { return priority[member] * 1000 + (ordinal[member] < 3 ? 2 - ordinal[member] : ordinal[member]) }

        # This member has handed over and has told the Sentinels. Do they agree?
        function told() {
            if (named != "" && named != me) return "done " named
            return named == me && votes[me] == voters && !failovers ? "failover" : "wait"
        }

        # The master has been down for seconds. Should the Sentinel of this member begin another election? Only one does.
        function stuck(    member) {
            if (named != "" && !down[named]) return "over"
            if (down[named] < majority || votes[named] < voters || failovers > candidates || !finds_down[me]) return "wait"
            for (member in vote) if (finds_down[member] && member != named && member < me) return "wait"
            return named == me ? "wait" : "elect"
        }

        # A named member that can promote itself goes first. A failover at the same time would make two masters.
        function confirmations() { return named != me && may_promote_itself(named) && !other_masters && redis[me] == "slave" ? 6 : 2 }
        function confirmed(action) { return last == "confirm " action && times >= confirmations() ? action : "confirm " action }
        function lasted(action, limit) { return last == action && seconds >= limit }
        function runs(member) { return redis[member] == "master" || redis[member] == "slave" }
        function is_unknown(member) { return redis[member] ~ /^(loads|busy|refuses)$/ }
        function count(set,    key, sum) { for (key in set) sum += set[key]; return sum + 0 }

        function read_line(line,    w) {
            split(line, w, " ")
            if (w[1] == "question") { question = w[2]; me = w[3] }
            else if (w[1] == "last") { times = w[2] + 0; seconds = w[3] + 0; last = line; sub(/^last [^ ]+ [^ ]+ /, "", last) }
            else if (w[1] == "by-hand") by_hand = 1
            else if (w[1] == "failover") { replaced[w[2]] = 1; failovers++ }
            else if (w[1] == "candidate") candidates++
            else if (w[1] == "claim") claims[w[2]] = 1
            else if (w[1] == "locked") locked[w[2]] = 1
            else if (w[1] == "vote") {
                vote[w[4]] = w[2]; known[w[4]] = w[7]; finds_down[w[4]] = w[6] == "down"; down[w[2]] += w[6] == "down"; voters++
                sub(/[.].*/, "", w[5]); sub(/.*-/, "", w[5]); ordinal[w[4]] = w[5] + 0
                if (++votes[w[2]] == majority) named = w[2]
                if (w[3] + 0 >= epoch[w[2]] + 0) epoch[w[2]] = w[3] + 0
                if (w[3] + 0 > newest) newest = w[3] + 0
            } else if (w[1] == "copy") {
                rank[w[5]] = sprintf("r%20s%s%20s", w[2], w[3], w[4]); gsub(/ /, "0", rank[w[5]])
                was_master[w[5]] = w[3] + 0; saved[w[5]] = w[4] + 0; copies++
            } else if (w[1] == "joins") {
                joins[w[3]] = 1
                if (w[2] == "slave") { redis[w[3]] = "slave"; offset[w[3]] = w[4] + 0; follows[w[3]] = w[6]; linked[w[3]] = w[7] == "up"; joining++ }
            } else if (w[1] == "runs") {
                redis[w[3]] = w[2]; offset[w[3]] = w[4] + 0; follows[w[3]] = w[5]; linked[w[3]] = w[2] == "slave" && w[6] == "up"
                priority[w[3]] = w[7] + 0; has_keys[w[3]] = w[8] == "keys"
            } else redis[w[2]] = w[1]
        }

        function sum_up(    member, rivals) {
            for (member in redis) {
                # Its pod is there, so this Redis only hangs.
                if (redis[member] == "silent" && (vote[member] != "" || locked[member])) redis[member] = "busy"
                if (is_unknown(member) && redis[member] " " member > unknown) unknown = redis[member] " " member
                if (locked[member] && member > refusing) refusing = member
                undeclared += vote[member] != "" && rank[member] == "" && !joins[member]
                if (rank[member] != "" && (best == "" || is_newer(member, best))) best = member
                if (!runs(member)) continue
                running++
                other_masters += member != me && redis[member] == "master"
                # A replica that has copied nothing since its start has the offset 0 or 1.
                synced += offset[member] > 1 || linked[member]
                if (furthest == "" || offset[member] > offset[furthest] || offset[member] == offset[furthest] && member < furthest)
                    furthest = member
            }
            for (member in votes) if (epoch[member] == newest) { rivals++; outvoted += member != me }
            # Two Sentinels that start a failover at the same time give it the same number, and neither gives in.
            split_vote = rivals > 1
        }

        BEGIN { RS = ""; FS = "\n"; DAMAGED = 1 }
        {
            delete redis; delete offset; delete follows; delete linked; delete priority; delete has_keys; delete joins
            delete vote; delete votes; delete known; delete down; delete epoch; delete replaced; delete locked
            delete rank; delete was_master; delete saved; delete claims; delete finds_down; delete ordinal
            named = last = unknown = refusing = best = furthest = ""
            by_hand = failovers = voters = newest = copies = joining = running = other_masters = synced = outvoted = undeclared = 0
            candidates = 0
            for (i = 1; i <= NF; i++) read_line($i)
            sum_up()
            if (question == "check") print check()
            else if (question == "start") print start()
            else if (question == "repair") print repair()
            else if (question == "election") print election()
            else if (question == "successor") print successor()
            else if (question == "told") print told()
            else if (question == "stuck") print stuck()
            else print stop()
        }'
}
