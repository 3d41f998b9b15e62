package redisha.drill;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import redisha.drill.stage.Platform;
import redisha.drill.stage.StagePod;

/** A release where it runs, with its clients. */
public record RunningRelease(Platform platform, Clients clients) {

    /** They write and read while faults strike, and ask single members. */
    public interface Clients {

        /**
         * Deletes what earlier runs wrote, and starts to write and to read.
         *
         * @param minority pods that will be cut off: most clients do not use them, and some writers use nothing else
         * @return stops the clients
         */
        Runnable start(Set<StagePod> minority);

        /**
         * Starts to read a key from the replicas that Sentinel offers. Clients in a cluster cannot.
         *
         * @return stops that; it may be called twice
         */
        default Runnable readThroughSentinel(String key) {
            return () -> {};
        }

        /** The numbers that the master has in the list of each writer. */
        Map<String, List<Long>> written(StagePod master);

        /**
         * A digest of each value that a member has, by key and database. Only the random scenarios ask, and they do not run in a cluster.
         *
         * @throws redisha.redis.RedisFailure when it refuses or does not answer
         */
        default Map<String, String> contents(StagePod member) {
            throw new UnsupportedOperationException("these clients cannot read all keys");
        }

        /** What Redis answers to a command: a flat list, the text of an error, or nothing. */
        List<String> redis(StagePod member, String... command);

        /** What Sentinel answers to a question about its master, such as {@code REPLICAS}. */
        List<String> sentinel(StagePod member, String question, String... more);

        /** Why the release is not healthy; empty when it is. */
        String problems();
    }

    /** The member that most Sentinels name as master, if any does. */
    public Optional<StagePod> master() {
        List<StagePod> members = platform.members();
        Map<StagePod, Integer> votes = new LinkedHashMap<>();
        for (StagePod sentinel : members) {
            List<String> answer = clients.sentinel(sentinel, "GET-MASTER-ADDR-BY-NAME");
            members.stream()
                    .filter(pod -> !answer.isEmpty() && pod.isAt(answer.get(0)))
                    .findFirst()
                    .ifPresent(master -> votes.merge(master, 1, Integer::sum));
        }
        return votes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** The names of Sentinels that do not know this priority of a replica yet; they ask replicas every 10 s. */
    String unawareOfPriority(StagePod replica, String priority) {
        return platform.members().stream()
                .filter(sentinel -> !priority.equals(priority(clients.sentinel(sentinel, "REPLICAS"), replica)))
                .map(StagePod::name)
                .collect(Collectors.joining(", "));
    }

    /** @param replicas the fields of all replicas, each as its name and its value */
    private String priority(List<String> replicas, StagePod replica) {
        String address = "";
        for (int i = 0; i + 1 < replicas.size(); i += 2) {
            String value = replicas.get(i + 1);
            if (replicas.get(i).equals("ip")) {
                address = value;
            } else if (replicas.get(i).equals("slave-priority") && replica.isAt(address)) {
                return value;
            }
        }
        return "";
    }
}
