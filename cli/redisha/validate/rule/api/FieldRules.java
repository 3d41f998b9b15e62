package redisha.validate.rule.api;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** Fields that need or exclude each other. */
final class FieldRules {
    static final List<Rule> RULES = List.of(new Rule("api/contradicting-fields", FieldRules::contradictingFields));

    /**
     * What the validation of the API server says, as {@code PLACE: FIELD needs FIELD, ...}, which is one of them, or {@code
     * PLACE: FIELD excludes FIELD, ...}, which is each of them. {@code a=b} is a field with this value, {@code a[]} an item
     * of a list.
     */
    private static final List<Fact> FACTS =
            """
            pod: hostnameOverride excludes hostNetwork=true, setHostnameAsFQDN=true
            pod: schedulingGates[] excludes nodeName
            pod: restartPolicy=Never excludes containers[].resizePolicy[].restartPolicy=RestartContainer
            pod: securityContext.windowsOptions.hostProcess=true needs hostNetwork=true
            pod: containers[].securityContext.windowsOptions.hostProcess=true needs hostNetwork=true
            pod: os.name=linux excludes securityContext.windowsOptions, containers[].securityContext.windowsOptions
            pod: os.name=windows excludes hostPID=true, hostIPC=true, hostUsers, shareProcessNamespace
            pod: os.name=windows excludes securityContext.runAsUser, securityContext.runAsGroup
            pod: os.name=windows excludes securityContext.fsGroup, securityContext.seccompProfile
            pod: os.name=windows excludes containers[].securityContext.runAsUser, containers[].securityContext.privileged
            pod: os.name=windows excludes containers[].securityContext.allowPrivilegeEscalation
            pod: os.name=windows excludes containers[].securityContext.readOnlyRootFilesystem
            pod: os.name=windows excludes containers[].securityContext.capabilities
            container: restartPolicyRules[] needs restartPolicy
            container volumeMounts[]: recursiveReadOnly=Enabled needs readOnly=true
            container volumeMounts[]: recursiveReadOnly=Enabled excludes mountPropagation=HostToContainer
            container volumeMounts[]: recursiveReadOnly=Enabled excludes mountPropagation=Bidirectional
            volume projected.sources[]: configMap excludes secret, downwardAPI, serviceAccountToken
            volume projected.sources[]: secret excludes downwardAPI, serviceAccountToken
            volume downwardAPI.items[]: path needs fieldRef, resourceFieldRef
            volume downwardAPI.items[]: fieldRef excludes resourceFieldRef
            volume ephemeral.volumeClaimTemplate: spec excludes metadata.name
            term: matchLabelKeys[] needs labelSelector
            job: backoffLimitPerIndex needs completionMode=Indexed
            job: successPolicy needs completionMode=Indexed
            job: maxFailedIndexes needs backoffLimitPerIndex
            job: podFailurePolicy needs template.spec.restartPolicy=Never
            job: podFailurePolicy excludes podReplacementPolicy=TerminatingOrFailed
            job: podFailurePolicy.rules[].action=FailIndex needs backoffLimitPerIndex
            job podFailurePolicy.rules[]: action needs onExitCodes, onPodConditions[]
            job podFailurePolicy.rules[]: onExitCodes excludes onPodConditions
            Job: selector.matchLabels needs manualSelector=true
            Job: selector.matchExpressions[] needs manualSelector=true
            Job: manualSelector=true needs selector
            CronJob: schedule excludes jobTemplate.spec.selector, jobTemplate.spec.manualSelector=true
            PersistentVolume: local needs nodeAffinity
            IngressClass: parameters.scope=Namespace needs parameters.namespace
            LimitRange limits[]: type=Pod excludes default, defaultRequest
            LimitRange limits[]: type=PersistentVolumeClaim needs max, min
            HorizontalPodAutoscaler: minReplicas=0 needs metrics[].type=Object, metrics[].type=External
            """
                    .lines()
                    .map(Fact::of)
                    .toList();

    private record Fact(String place, Condition given, boolean excludes, List<Condition> others) {
        static Fact of(String line) {
            String[] words = line.split(": | needs | excludes ");
            List<Condition> others =
                    Stream.of(words[2].split(", ")).map(Condition::of).toList();
            return new Fact(words[0], Condition.of(words[1]), line.contains(" excludes "), others);
        }

        void check(Field part, Findings findings) {
            List<Field> given = this.given.in(part);
            if (given.isEmpty()) {
                return;
            }
            if (excludes) {
                others.forEach(other -> other.in(part)
                        .forEach(field -> findings.add(field, other + " is not allowed with " + this.given)));
            } else if (others.stream().allMatch(other -> other.in(part).isEmpty())) {
                String needed = others.stream().map(Condition::toString).collect(Collectors.joining(" or "));
                findings.add(
                        given.get(0),
                        this.given + " needs " + needed,
                        "Write " + needed + ", or remove " + this.given + ".");
            }
        }
    }

    /** A field that is there, with this value unless that is empty. */
    private record Condition(List<String> path, String value) {
        static Condition of(String text) {
            String[] sides = text.split("=");
            return new Condition(List.of(sides[0].split("\\.")), sides.length > 1 ? sides[1] : "");
        }

        List<Field> in(Field part) {
            return fields(part, path)
                    .filter(field -> field.exists()
                            && (value.isEmpty() || value.equals(field.plain().toString())))
                    .toList();
        }

        /** {@code completionMode: Indexed}. */
        @Override
        public String toString() {
            return String.join(".", path).replace("[]", "") + (value.isEmpty() ? "" : ": " + value);
        }
    }

    private static void contradictingFields(Input input, Findings findings) {
        for (Fact fact : FACTS) {
            String[] place = fact.place().split(" ");
            List<String> below = place.length > 1 ? List.of(place[1].split("\\.")) : List.of();
            parts(place[0], input).flatMap(part -> fields(part, below)).forEach(part -> fact.check(part, findings));
        }
    }

    private static Stream<? extends Field> parts(String place, Input input) {
        return switch (place) {
            case "pod" -> input.workloads().stream().map(Workload::spec);
            case "container" -> input.containers();
            case "volume" -> VolumeRules.volumes(input);
            case "term" ->
                input.workloads().stream().flatMap(workload -> Stream.of("podAffinity", "podAntiAffinity")
                        .flatMap(kind -> SchedulingRules.terms(workload, kind)));
            case "job" -> JobRules.jobs(input);
            default -> input.manifests().ofKind(place).map(manifest -> manifest.at("spec"));
        };
    }

    /** The fields at a path, where {@code a[]} stands for the items of a list. */
    private static Stream<Field> fields(Field part, List<String> path) {
        if (path.isEmpty()) {
            return Stream.of(part);
        }
        String key = path.get(0).replace("[]", "");
        Field next = part.at(key);
        if (!next.exists()) {
            return Stream.of();
        }
        List<String> rest = path.subList(1, path.size());
        return path.get(0).equals(key)
                ? fields(next, rest)
                : next.items().stream().flatMap(item -> fields(item, rest));
    }
}
