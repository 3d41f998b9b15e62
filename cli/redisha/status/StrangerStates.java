package redisha.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.live.Credentials;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.live.LiveRelease.Endpoint;
import redisha.manifest.Manifest;

/** Recognises servers of another release that the members count or follow, or to which an announce Service leads. */
record StrangerStates(Observation seen, Troubles found) {
    /** What a member has to do with a stranger. */
    private record Contact(LivePod pod, String address, String sentence) {}

    /** The addresses that the release uses and that no member has. */
    static Set<String> unknownAddresses(Observation seen) {
        Stream<String> used = seen.answers().values().stream()
                .flatMap(each -> Stream.concat(
                        Stream.of(each.side().isStandby() ? "" : each.redis("master_host")),
                        each.views().map(StrangerStates::address)))
                .filter(address -> seen.at(address).isEmpty());
        Stream<String> astray =
                seen.members().stream().flatMap(pod -> astray(seen, pod)).map(Endpoint::address);
        return Stream.concat(used, astray)
                .filter(address -> !address.isEmpty() && hasAnnounceServices(seen))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Without them, the addresses of the members are not all known. */
    private static boolean hasAnnounceServices(Observation seen) {
        return seen.members().stream()
                .anyMatch(pod -> seen.release().announceService(pod.name()).isPresent());
    }

    /** A Service that has lost its selector is known by its name, which is like those of the others. */
    private static String announceName(Observation seen, LivePod pod) {
        return Stream.concat(Stream.of(pod), seen.members().stream())
                .flatMap(each -> seen.release().announceService(each.name()).stream())
                .map(Manifest::name)
                .filter(name -> name.matches(".*-\\d+"))
                .map(name -> name.replaceFirst("\\d+$", pod.name().replaceFirst(".*-", "")))
                .findFirst()
                .orElse("");
    }

    private static Stream<Endpoint> astray(Observation seen, LivePod pod) {
        return seen.release().endpoints().getOrDefault(announceName(seen, pod), List.of()).stream()
                .filter(endpoint -> !pod.addresses().contains(endpoint.address()));
    }

    void check() {
        if (!hasAnnounceServices(seen)) {
            return;
        }
        boolean mayRestart = !found.keepsMembersApart();
        seen.members().forEach(this::announceService);
        List<Contact> followed =
                seen.release().pods().stream().flatMap(this::followed).toList();
        List<Contact> counted = seen.sentinels().stream().flatMap(this::counted).toList();
        if (!followed.isEmpty() && isCertain(followed)) {
            follows(followed, mayRestart);
        } else if (!counted.isEmpty() && isCertain(counted)) {
            counts(counted);
        }
    }

    /** An address without a known owner may be that of a member which has just come or gone. */
    private boolean isCertain(List<Contact> contacts) {
        boolean isCertain = seen.steady() >= Troubles.STEADY_SECONDS
                || contacts.stream().anyMatch(each -> owner(each.address).isPresent());
        if (!isCertain) {
            contacts.forEach(each -> found.add("changing", each.pod, each.sentence));
        }
        return isCertain;
    }

    private void announceService(LivePod pod) {
        for (Endpoint endpoint : astray(seen, pod).toList()) {
            String address = endpoint.address();
            Contact contact = new Contact(
                    pod,
                    address,
                    announceName(seen, pod) + " leads to " + describe(address) + ", which is not " + pod.name() + ".");
            boolean isNewPod = owner(address)
                    .filter(each -> each.isOf(seen.release()) && each.pod().equals(pod.name()))
                    .isPresent();
            if (!isNewPod && isCertain(List.of(contact))) {
                found.add("announce-astray", pod, contact.sentence, "slice", endpoint.slice());
            }
        }
    }

    private Stream<Contact> followed(LivePod pod) {
        List<Contact> contacts = new ArrayList<>();
        String named = seen.of(pod).named();
        if (isForeign(named) && (answers(named) || owner(named).isPresent())) {
            contacts.add(new Contact(
                    pod, named, "The Sentinel of " + pod.name() + " names " + describe(named) + " as master."));
        }
        String host = seen.of(pod).redis("master_host");
        boolean isMove = seen.joining().isPresent()
                || seen.release().config("settings.sh").contains("\nJOIN_HOST=" + host + "\n");
        if (pod.runs(Program.REDIS)
                && !isMove
                && !seen.of(pod).side().isStandby()
                && isForeign(host)
                && (seen.of(pod).isLinked() || answers(host))) {
            contacts.add(new Contact(
                    pod,
                    host,
                    seen.of(pod).isLinked()
                            ? pod.name() + " replicates " + describe(host)
                                    + ", and has that server's data in place of its own."
                            : pod.name() + " tries to replicate " + describe(host) + "."));
        }
        return contacts.stream();
    }

    private Stream<Contact> counted(LivePod pod) {
        return seen.of(pod).peers().stream()
                .filter(peer -> peer.getOrDefault("flags", "").contains("sentinel"))
                .map(StrangerStates::address)
                .filter(address -> isForeign(address) && answers(address))
                .map(address ->
                        new Contact(pod, address, "The Sentinels count the Sentinel at " + describe(address) + "."));
    }

    /** While the Sentinels name the own master, it is enough to point the member at that. Otherwise all must forget at once. */
    private void follows(List<Contact> contacts, boolean mayRestart) {
        String state = "stranger-followed";
        DataSafety safety = new DataSafety(seen);
        boolean namesStranger =
                seen.sentinels().stream().anyMatch(pod -> isForeign(seen.of(pod).named()));
        Optional<LivePod> master =
                seen.master().filter(each -> !namesStranger && seen.of(each).keys() > 0);
        Contact first = contacts.get(0);
        for (LivePod pod : seen.members()) {
            boolean follows = contacts.stream().anyMatch(each -> each.pod.equals(pod));
            if (follows && master.isPresent()) {
                found.add(
                        state,
                        pod,
                        first.sentence,
                        "master",
                        seen.address(master.get()),
                        "port",
                        master.get().port(Program.REDIS));
            } else if (master.isEmpty() && seen.of(pod).keys() > 0) {
                found.add(state, pod, first.sentence);
            }
        }
        Optional<Manifest> stopped = seen.release()
                .workload(first.pod)
                .filter(each -> master.isEmpty() && mayRestart && safety.mayStopAll(each));
        List<Object> values = new ArrayList<>(whereIs(contacts));
        values.addAll(List.of("save", ""));
        stopped.ifPresent(each -> values.addAll(List.of(
                "statefulset", each.name(),
                "members",
                        seen.members().stream().map(pod -> "pod/" + pod.name()).collect(Collectors.joining(" ")),
                "count", LiveRelease.wantedPods(each))));
        contacts.forEach(each -> found.add(state, each.pod, each.sentence, values.toArray()));
        if (master.isEmpty() && stopped.isEmpty()) {
            found.add(
                    state,
                    first.pod,
                    "redisha cannot tell whether it is safe to stop all members, so that command is left out.",
                    values.toArray());
        }
    }

    /** A reset while there is no master would prevent a failover. */
    private void counts(List<Contact> contacts) {
        String state = "strangers-counted";
        List<Object> values = new ArrayList<>(whereIs(contacts));
        values.addAll(List.of("sentinel-cli", ""));
        contacts.forEach(each -> found.add(state, each.pod, each.sentence, values.toArray()));
        for (LivePod pod : seen.sentinels()) {
            if (seen.master().isPresent() && seen.at(seen.of(pod).named()).equals(seen.master())) {
                // With a password, the Sentinels of redisha hear each other only as the user 'default'.
                boolean needsDefault = seen.isOfRedisha(pod)
                        && !Credentials.passwordVariable(
                                        pod.container(Program.SENTINEL).orElseThrow(), true)
                                .isEmpty();
                found.add(state, pod, contacts.get(0).sentence, "user", needsDefault ? "" : "default");
            }
        }
    }

    /** The placeholders of the command that shows the other release, or else of the one that finds it. */
    private List<Object> whereIs(List<Contact> contacts) {
        return contacts.stream()
                .flatMap(each -> owner(each.address).stream())
                .filter(owner -> !owner.pod().isEmpty())
                .findFirst()
                .map(owner -> List.<Object>of("neighbour", owner.pod() + " " + found.optionsFor(owner.namespace())))
                .orElse(List.of("address", NamespaceClient.quoted(contacts.get(0).address)));
    }

    /** A member still answers on open connections after its Service was deleted or got a new address. Its id tells then. */
    private boolean isForeign(String address) {
        if (address.isEmpty() || seen.at(address).isPresent()) {
            return false;
        }
        Set<String> ids = Stream.concat(
                        seen.members().stream().map(pod -> seen.of(pod).redis("run_id")), seen.sentinelIds())
                .collect(Collectors.toSet());
        return owner(address).map(each -> !each.isOf(seen.release())).orElseGet(() -> views(address)
                .map(view -> view.getOrDefault("runid", ""))
                .noneMatch(id -> !id.isEmpty() && ids.contains(id)));
    }

    /** Whether all Sentinels that know an address get replies from it. A refusal of their password is one. */
    private boolean answers(String address) {
        return views(address).findAny().isPresent()
                && views(address).allMatch(view -> {
                    String flags = view.getOrDefault("flags", "");
                    return !flags.contains("disconnected")
                            && Answers.number(view, "last-ping-reply") <= MasterStates.MISSED_MILLIS
                            && (!flags.contains("s_down") || view.containsKey("last-ping-reply"));
                });
    }

    private Stream<Map<String, String>> views(String address) {
        return seen.answers().values().stream().flatMap(Answers::views).filter(view -> address(view)
                .equals(address));
    }

    private static String address(Map<String, String> view) {
        return view.getOrDefault("ip", "");
    }

    private Optional<Owner> owner(String address) {
        return Optional.ofNullable(seen.owners().get(address));
    }

    private String describe(String address) {
        return address + owner(address).map(each -> " (" + each + ")").orElse("");
    }
}
