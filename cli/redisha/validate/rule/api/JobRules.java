package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.SimilarWord;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Schedule;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** Jobs, and the CronJobs that make them. */
final class JobRules {
    static final List<Rule> RULES = List.of(
            Rule.each("api/job-restart-policy", JobRules::jobs, JobRules::jobRestartPolicy),
            Rule.each("api/bad-job-policy", JobRules::jobs, JobRules::badJobPolicy),
            Rule.eachObject("api/bad-schedule", JobRules::badSchedule, "CronJob"));

    /** Names that Kubernetes knows and Java does not count as time zones. */
    private static final Set<String> MORE_ZONES = Set.of("EST", "HST", "MST", "ROC", "GMT+0", "GMT-0", "Factory");

    /** The spec of each Job, and of the Jobs that CronJobs make. */
    static Stream<Field> jobs(Input input) {
        return Stream.concat(
                input.manifests().ofKind("Job").map(job -> job.at("spec")),
                input.manifests().ofKind("CronJob").map(cron -> cron.at("spec", "jobTemplate", "spec")));
    }

    private static void jobRestartPolicy(Field job, Findings findings) {
        Field policy = job.at("template", "spec", "restartPolicy");
        if (job.at("template", "spec").exists()
                && (policy.isEmptyOrAbsent() || policy.textOrEmpty().equals("Always"))) {
            findings.add(policy, "the pods of a Job cannot restart Always" + (policy.exists() ? "" : ", the default"));
        }
    }

    private static void badJobPolicy(Field job, Findings findings) {
        long completions = job.at("completions").integer().orElse(Long.MAX_VALUE);
        // Only a Job without both numbers gets them from the API server.
        boolean given = job.at("completions").exists()
                || job.manifest().kind().equals("Job") && !job.at("parallelism").exists();
        if (job.at("completionMode").textOrEmpty().equals("Indexed") && !given) {
            findings.add(job.at("completions"), "an Indexed Job has no completions", "Write how many indexes it has.");
        }
        Stream.concat(
                        Stream.of(job.at("maxFailedIndexes")),
                        job.at("successPolicy", "rules").items().stream().map(rule -> rule.at("succeededCount")))
                .filter(count -> count.integer().orElse(0) > completions)
                .forEach(count -> findings.add(
                        count,
                        count.written() + " is more than the " + completions + " completions",
                        "Write at most " + completions + "."));
        Set<String> containers = Stream.of("initContainers", "containers")
                .flatMap(list -> job.at("template", "spec", list).items().stream())
                .map(container -> container.at("name").textOrEmpty())
                .collect(Collectors.toSet());
        for (Field rule : job.at("podFailurePolicy", "rules").items()) {
            Field name = rule.at("onExitCodes", "containerName");
            Field codes = rule.at("onExitCodes", "values");
            List<Long> numbers =
                    codes.items().stream().map(code -> code.integer().orElse(1)).toList();
            if (!name.isEmptyOrAbsent() && !containers.contains(name.textOrEmpty())) {
                findings.add(
                        name,
                        "the pod has no container " + quoted(name.textOrEmpty()),
                        SimilarWord.didYouMean(name.textOrEmpty(), containers)
                                .orElse("It has " + String.join(", ", containers) + "."));
            }
            if (!numbers.equals(List.copyOf(new TreeSet<>(numbers)))) {
                findings.add(codes, "the exit codes are not in ascending order, each once", "Sort them.");
            } else if (numbers.contains(0L)
                    && rule.at("onExitCodes", "operator").textOrEmpty().equals("In")) {
                findings.add(codes, "the exit code 0 means success, not failure", "Remove the 0.");
            }
        }
    }

    private static void badSchedule(Manifest cron, Findings findings) {
        Field schedule = cron.at("spec", "schedule");
        schedule.text().flatMap(JobRules::fault).ifPresent(fault -> findings.add(schedule, fault));
        Field field = cron.at("spec", "timeZone");
        String zone = field.textOrEmpty();
        if (field.text().isPresent() && !MORE_ZONES.contains(zone)) {
            Set<String> zones = ZoneId.getAvailableZoneIds();
            if (!zones.contains(zone) || zone.startsWith("SystemV/")) {
                findings.add(
                        field,
                        quoted(zone) + " is not a time zone",
                        SimilarWord.didYouMean(zone, new TreeSet<>(zones))
                                .orElse("Write a name such as Europe/Berlin or Etc/UTC."));
            }
        }
    }

    private static Optional<String> fault(String schedule) {
        if (schedule.contains("TZ=")) {
            return Optional.of(quoted(schedule) + " has a time zone, which belongs into timeZone");
        }
        Schedule read = new Schedule(schedule);
        if (!read.hasFields()) {
            return read.isInterval()
                    ? Optional.empty()
                    : Optional.of(
                            quoted(schedule) + " is neither five fields (minute, hour, day of the month, month, day"
                                    + " of the week) nor a word such as @daily");
        }
        return read.wrongItem()
                .map(item -> quoted(item.text()) + " is not a " + item.unit().name() + " ("
                        + item.unit().least() + " to " + item.unit().most() + ")");
    }
}
