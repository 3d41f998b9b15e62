package redisha.update;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.model.Password;
import redisha.model.Release;
import redisha.move.AdoptedSettings;
import redisha.validate.Validation;
import redisha.validate.rule.RuleText;

/**
 * Judges an update by {@code templates/checks/update.ftl}, as the chart does. A refusal is thrown as a {@link UserError}.
 *
 * @param notes gets the warnings
 */
public record Update(Installed installed, Wanted wanted, Consumer<String> notes) {
    private static final String OLD_IMAGE = "ha/image-cannot-read-data";

    private static final String AT_RISK = "update/clients-at-risk";

    static final String DATA_LEFT_BEHIND = "update/data-left-behind";

    /** The id of the error that the new values lack a password or another login. */
    public static final String LOGIN_LOST = "update/login-lost";

    private record Refusal(String subject, String key, String problem, String fix) {
        static List<Refusal> of(List<List<?>> rows) {
            return rows.stream()
                    .map(each -> each.toArray(new String[0]))
                    .map(texts -> new Refusal(texts[0], texts[1], texts[2], texts[3]))
                    .toList();
        }

        boolean isAdvice() {
            return subject.equals("advice");
        }

        /** The rules of validate report the fields that cannot change. */
        static List<Finding> asFindings(List<Refusal> refusals, Manifest set) {
            return refusals.stream()
                    .filter(each -> !each.subject.equals("field"))
                    .map(each -> each.asFinding(set))
                    .toList();
        }

        private Finding asFinding(Manifest set) {
            String rule =
                    switch (subject) {
                        case "advice" -> key.isEmpty() ? "update/caution" : key;
                        case "login" -> LOGIN_LOST;
                        case "data" -> DATA_LEFT_BEHIND;
                        default -> "update/refused";
                    };
            return new Finding(
                    rule,
                    RuleText.of(rule).severity(),
                    set.at("metadata", "name").where(),
                    "",
                    problem.replaceFirst("\\.$", ""),
                    fix);
        }
    }

    /** Each with the subjects of the refusals that stop it. */
    public enum Purpose {
        RENDER("version", "default", "exposed", "name", "service", "login", "field", "ids", "majority", "stop", "data"),
        /** A chart may get its passwords only when it is installed, and it looks at the members then. */
        CHART("version", "name", "service", "field");

        private final List<String> subjects;

        Purpose(String... subjects) {
            this.subjects = List.of(subjects);
        }
    }

    public void judge(Purpose purpose) {
        applyRules();
        List<Refusal> refusals = refusals();
        refuse(refusals.stream()
                .filter(each -> purpose.subjects.contains(each.subject))
                .toList());
        if (purpose == Purpose.RENDER) {
            keepPassword("Redis", wanted.release().redis().password(), "redisPassword", "");
            keepPassword("Sentinel", wanted.release().sentinel().password(), "sentinel.password", "sentinel.");
        }
        refusals.stream().filter(each -> each.subject.equals("login")).forEach(each -> warn(each.problem, each.fix));
        Stream.concat(warningsOfSettings(), refusals.stream().filter(Refusal::isAdvice))
                .forEach(each -> notes.accept(("redisha: warning: " + each.problem + "\n  " + each.fix).strip()));
    }

    /** All that {@link #judge} would refuse or warn of, but for what the rules of validate find. */
    public List<Finding> findings() {
        return Refusal.asFindings(
                Stream.concat(refusals().stream(), warningsOfSettings()).toList(), wanted.members());
    }

    /** As much of that as manifests show without their values. */
    public static List<Finding> findings(Installed installed, Manifest set, Manifests objects, int minor) {
        Map<String, Object> model = Map.of(
                "files", Map.of("main", Installed.files(objects, set)),
                "change", installed.change(set, objects, Optional.empty()));
        return Refusal.asFindings(Refusal.of(installed.rows("checks/change", model, set, minor)), set);
    }

    /** The chart needs no such check, since an upgrade reads the password. */
    private void keepPassword(String server, Password password, String key, String prefix) {
        if (password != null && password.awaited() && installed.wouldLose(wanted, password)) {
            throw new UserError(
                    "these values lack the password of " + server + ", so the manifests would lack Secret "
                            + password.secret() + ", and pruning would delete it",
                    "Give " + key + " as before. Or copy the Secret to one with another name, and name that in "
                            + prefix + "existingSecret.");
        }
    }

    /** Throws the first refusal, or all those of fields. */
    private void refuse(List<Refusal> refusals) {
        List<Finding> fields = new ArrayList<>();
        for (Refusal refusal : refusals) {
            Position set = installed
                    .anyMembers(wanted)
                    .orElseThrow()
                    .at("metadata", "name")
                    .where();
            if (!refusal.key.isEmpty()) {
                Position where = KeptFields.place(wanted.values(), refusal.key).orElse(set);
                fields.add(Finding.error(KeptFields.RULE, where, refusal.key, refusal.problem, refusal.fix));
            } else if (fields.isEmpty()) {
                throw new UserError(set, refusal.problem, refusal.fix);
            }
        }
        if (!fields.isEmpty()) {
            throw new UserError(fields);
        }
    }

    private List<Refusal> refusals() {
        Map<String, Object> model = Map.of(
                "values", wanted.values().merged().root().plain(),
                "release", wanted.release().derived(),
                "files", Map.of("main", Installed.files(wanted.manifests(), wanted.members())),
                "change", installed.change(wanted));
        return Refusal.of(installed.rows(
                "checks/update",
                model,
                wanted.members(),
                wanted.target().kubeVersion().minor()));
    }

    private void applyRules() {
        for (Finding found : Validation.ofUpdate(
                wanted.manifests(),
                installed.manifests(),
                wanted.target().kubeVersion().minor())) {
            if (wanted.ignores(found.rule())) {
                continue;
            }
            if (!found.rule().equals(OLD_IMAGE)) {
                // The steps end with applying these very manifests.
                warn(found.problem(), found.hint());
                continue;
            }
            Position tag = wanted.values().merged().where("image.tag");
            Finding finding = new Finding(OLD_IMAGE, found.severity(), tag, "image.tag", found.problem(), found.hint());
            if (finding.severity() == Severity.ERROR) {
                throw new UserError(List.of(finding));
            }
            notes.accept(finding.text());
        }
    }

    private Stream<Refusal> warningsOfSettings() {
        Release release = wanted.release();
        Optional<Refusal> password = installed
                .members(wanted)
                .filter(set -> !Installed.hasPassword(set) && release.redis().hasPassword() && release.replicas() > 1)
                .map(_ -> new Refusal(
                        "advice",
                        AT_RISK,
                        "these values switch on auth.",
                        "Redis stays open to clients without the password until "
                                + release.values().get("authOverlapSeconds") + " s after its last pod is replaced."));
        Optional<Refusal> undone = installed
                .members(wanted)
                .flatMap(AdoptedSettings::of)
                .flatMap(adopted -> adopted.undoneBy(wanted.values()))
                .map(text -> new Refusal("advice", "", text, ""));
        return Stream.concat(password.stream(), undone.stream());
    }

    private void warn(String problem, String fix) {
        notes.accept("redisha: warning: " + problem + ". " + fix);
    }
}
