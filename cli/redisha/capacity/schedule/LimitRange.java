package redisha.capacity.schedule;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.PodNeeds.ContainerNeeds;
import redisha.capacity.schedule.Reason.Refusal;
import redisha.manifest.Manifest;

/**
 * A LimitRange. The API server gives new containers of the namespace the requests and limits that they lack, and creates no
 * pod or claim outside the bounds. The source is the admission plugin LimitRanger.
 */
public record LimitRange(String namespace, List<Limit> limits) {
    private static final String CONTAINER = "Container";
    private static final String POD = "Pod";
    private static final String CLAIM = "PersistentVolumeClaim";

    /**
     * What holds for one type of object.
     *
     * @param request for containers that have none
     * @param limit for containers that have none
     * @param ratio how many times the request a limit may be, in thousandths
     */
    record Limit(String type, Resources request, Resources limit, Resources min, Resources max, Resources ratio) {}

    /** Amounts with the word that messages have for them. */
    private record Asked(String word, Resources amounts) {}

    static LimitRange of(Manifest range) {
        return new LimitRange(
                range.namespaceOr("default"),
                range.at("spec", "limits").items().stream()
                        .map(limit -> new Limit(
                                limit.at("type").textOrEmpty(),
                                Resources.at(limit.at("defaultRequest")),
                                Resources.at(limit.at("default")),
                                Resources.at(limit.at("min")),
                                Resources.at(limit.at("max")),
                                Resources.thousandths(limit.at("maxLimitRequestRatio"))))
                        .toList());
    }

    /** What containers get that have no amounts of their own. */
    Resources defaults(Function<Limit, Resources> amounts) {
        return ofContainers().map(amounts).reduce(Resources.NONE, Resources::orElse);
    }

    Stream<Limit> ofContainers() {
        return limits.stream().filter(limit -> limit.type.equals(CONTAINER));
    }

    /**
     * Why the API server does not create a pod, or a claim for it, in its words; empty when it does.
     *
     * @param ranges those of the pod's namespace
     */
    static Optional<Refusal> refusal(List<LimitRange> ranges, Pod pod, List<Claim> claims) {
        List<ContainerNeeds> containers = pod.needs().containers();
        Map<Refusal, String> problems = new LinkedHashMap<>();
        for (Claim claim : claims) {
            if (!claim.sizeIsKnown()) {
                continue;
            }
            Resources storage = new Resources(Map.of("storage", claim.storage()));
            problems.put(
                    Reason.CLAIM_SIZE.saying("persistentvolumeclaims \"" + claim.name() + "\" is forbidden: "),
                    text(ranges.stream().flatMap(range -> range.problems(CLAIM, storage, Resources.NONE))));
        }
        problems.put(
                Reason.REQUEST_ABOVE_LIMIT.saying("Pod \"" + pod.name() + "\" is invalid: "),
                text(containers.stream().filter(ContainerNeeds::known).flatMap(each -> aboveLimits(each, containers))));
        problems.put(
                Reason.LIMIT_RANGE.saying("pods \"" + pod.name() + "\" is forbidden: "),
                text(ranges.stream().flatMap(range -> range.problems(pod.needs()))));
        return problems.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> each.getKey().reason().saying(each.getKey().text() + each.getValue()))
                .findFirst();
    }

    private Stream<String> problems(PodNeeds pod) {
        boolean sumIsKnown = pod.containers().stream().allMatch(ContainerNeeds::known);
        return Stream.concat(
                pod.containers().stream()
                        .filter(ContainerNeeds::known)
                        .flatMap(each -> problems(CONTAINER, each.requests(), each.limits())),
                sumIsKnown ? problems(POD, pod.requests(), pod.limits()) : Stream.empty());
    }

    /** As the server writes several errors. */
    private static String text(Stream<String> problems) {
        List<String> different = problems.distinct().toList();
        return different.size() > 1 ? "[" + String.join(", ", different) + "]" : String.join("", different);
    }

    /** A default limit may be below the request that a container has. */
    private static Stream<String> aboveLimits(ContainerNeeds container, List<ContainerNeeds> all) {
        List<ContainerNeeds> alike =
                all.stream().filter(each -> each.init() == container.init()).toList();
        String path = (container.init() ? "spec.initContainers[" : "spec.containers[") + alike.indexOf(container) + "]";
        return container.requests().amounts().entrySet().stream()
                .filter(request -> container.limits().has(request.getKey())
                        && request.getValue() > container.limits().of(request.getKey()))
                .map(request -> path + ".resources.requests: Invalid value: \""
                        + Resources.written(request.getKey(), request.getValue()) + "\": must be less than or equal to "
                        + request.getKey() + " limit of "
                        + Resources.written(request.getKey(), container.limits().of(request.getKey())));
    }

    private Stream<String> problems(String type, Resources requests, Resources most) {
        Asked request = new Asked("request", requests);
        Asked limit = new Asked("limit", most);
        List<Asked> upwards = type.equals(CLAIM) ? List.of(request) : List.of(limit, request);
        return limits.stream()
                .filter(each -> each.type.equals(type))
                .flatMap(each -> Stream.of(
                                each.min.amounts().entrySet().stream()
                                        .map(bound -> outside("minimum", bound, type, List.of(request, limit))),
                                each.max.amounts().entrySet().stream()
                                        .map(bound -> outside("maximum", bound, type, upwards)),
                                each.ratio.amounts().entrySet().stream()
                                        .map(ratio -> tooFarApart(ratio, type, requests, most)))
                        .flatMap(Function.identity()))
                .filter(problem -> !problem.isEmpty());
    }

    /** @param asked the first of them must be given */
    private static String outside(String word, Map.Entry<String, Long> bound, String type, List<Asked> asked) {
        String resource = bound.getKey();
        String rule =
                word + " " + resource + " usage per " + type + " is " + Resources.written(resource, bound.getValue());
        if (!asked.get(0).amounts.has(resource)) {
            return rule + ".  No " + asked.get(0).word + " is specified";
        }
        int wrong = word.equals("minimum") ? -1 : 1;
        return asked.stream()
                .filter(each -> each.amounts.has(resource)
                        && Long.compare(each.amounts.of(resource), bound.getValue()) == wrong)
                .map(each ->
                        rule + ", but " + each.word + " is " + Resources.written(resource, each.amounts.of(resource)))
                .findFirst()
                .orElse("");
    }

    private static String tooFarApart(Map.Entry<String, Long> most, String type, Resources requests, Resources limits) {
        String resource = most.getKey();
        String rule = resource + " max limit to request ratio per " + type + " is "
                + Resources.written(Resources.CPU, most.getValue()) + ", but ";
        if (requests.of(resource) == 0 || limits.of(resource) == 0) {
            String missing = requests.of(resource) == 0 ? "request" : "limit";
            return rule + "no " + missing + " is specified or " + missing + " is 0";
        }
        double limit = limits.of(resource);
        return limit * 1000 > (double) most.getValue() * requests.of(resource)
                ? rule + "provided ratio is " + String.format(Locale.ROOT, "%f", limit / requests.of(resource))
                : "";
    }
}
