package redisha.validate.rule.ha;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Quantity;
import redisha.manifest.SmallestLimits;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** What the containers of a release need from their images and their limits. */
final class ContainerRules {
    static final List<Rule> RULES = List.of(
            new Rule("ha/image-without-shell", ContainerRules::imageWithoutShell),
            new Rule("ha/limit-too-small", ContainerRules::limitTooSmall));

    /** Docker Hardened Images and distroless ones, except their variants for development. */
    private static final Pattern WITHOUT_SHELL =
            Pattern.compile("(?!.*[:-](dev|debug|compat)\\b)(dhi\\.io/.*|.*\\bdistroless\\b.*)");

    private static final Pattern SHELL = Pattern.compile("(.*/)?(ba)?sh");

    private ContainerRules() {}

    private static void imageWithoutShell(Input input, Findings findings) {
        Releases.workloads(input).forEach(workload -> workload.spec().allContainers().stream()
                .filter(container -> container.command().stream().limit(1).anyMatch(SHELL.asMatchPredicate()))
                .filter(container -> WITHOUT_SHELL.matcher(container.image()).matches())
                .findFirst()
                .ifPresent(container -> findings.add(
                        container.at("image"),
                        container.name() + " starts with a shell, and images like " + container.image()
                                + " have none")));
    }

    private static void limitTooSmall(Input input, Findings findings) {
        Releases all = Releases.in(input);
        for (Release release : all.releases()) {
            release.sentinels().forEach(sentinel -> check(sentinel.container(), SmallestLimits.SENTINEL, findings));
            // The container of the same name in DandyDeveloper's chart does far less.
            if (release.comparesData()) {
                release.workloads().stream()
                        .flatMap(workload -> workload.spec().containers().stream())
                        .filter(container -> container.name().equals("split-brain-fix"))
                        .forEach(guard -> check(guard, SmallestLimits.GUARD, findings));
                all.proxiesOf(release).forEach(proxy -> check(proxy.container(), SmallestLimits.HAPROXY, findings));
            }
        }
    }

    private static void check(Container container, SmallestLimits smallest, Findings findings) {
        for (String resource : List.of("cpu", "memory")) {
            Field limit = container.at("resources", "limits", resource);
            Quantity.at(limit)
                    .map(amount -> amount.number().scaleByPowerOfTen(resource.equals("cpu") ? 3 : 0))
                    .map(amount -> amount.min(BigDecimal.valueOf(Long.MAX_VALUE)))
                    .flatMap(amount -> smallest.problem(resource, amount.longValue()))
                    .ifPresent(problem -> findings.add(limit, "the limit is " + limit.written() + ", but " + problem));
        }
    }
}
