package redisha.update;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.model.Password;
import redisha.model.Release;
import redisha.move.AdoptedSettings;
import redisha.validate.Validation;

/**
 * Judges an update by {@code templates/checks/update.ftl}, as the chart does. A refusal is thrown as a {@link UserError}.
 *
 * @param notes gets the warnings
 */
public record Update(Installed installed, Wanted wanted, Consumer<String> notes) {
    private static final String OLD_IMAGE = "ha/image-cannot-read-data";

    private record Refusal(String subject, String key, String problem, String fix) {}

    /** Each with the subjects of the refusals that stop it. */
    public enum Purpose {
        RENDER("version", "default", "exposed", "name", "service", "login", "field", "ids", "majority", "stop"),
        /** A chart may get its passwords only when it is installed, and it looks at the members then. */
        CHART("version", "name", "service", "field"),
        /** Its rules report fields and images themselves. */
        VALIDATE("version", "default", "exposed", "name", "service", "login", "ids", "majority", "stop");

        private final List<String> subjects;

        Purpose(String... subjects) {
            this.subjects = List.of(subjects);
        }
    }

    public void judge(Purpose purpose) {
        if (purpose != Purpose.VALIDATE) {
            applyRules();
        } else if (installed.anyMembers(wanted).isEmpty()) {
            notes.accept("redisha: " + installed.lacking(wanted) + ", so the release counts as a new one.");
        }
        List<Refusal> refusals = refusals();
        refuse(refusals.stream()
                .filter(each -> purpose.subjects.contains(each.subject))
                .toList());
        if (purpose == Purpose.RENDER) {
            keepPassword("Redis", wanted.release().redis().password(), "redisPassword", "");
            keepPassword("Sentinel", wanted.release().sentinel().password(), "sentinel.password", "sentinel.");
        }
        refusals.stream().filter(each -> each.subject.equals("login")).forEach(each -> warn(each.problem, each.fix));
        installed.members(wanted).ifPresent(this::warnOfSettings);
        refusals.stream()
                .filter(each -> each.subject.equals("advice"))
                .forEach(each -> notes.accept(("redisha: warning: " + each.problem + "\n  " + each.fix).strip()));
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
                "files", Map.of("main", wanted.filesIn(wanted.manifests())),
                "change", installed.change(wanted));
        return installed.rows("checks/update", model, wanted).stream()
                .map(each -> each.toArray(new String[0]))
                .map(texts -> new Refusal(texts[0], texts[1], texts[2], texts[3]))
                .toList();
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

    private void warnOfSettings(Manifest set) {
        Release release = wanted.release();
        if (!Installed.hasPassword(set) && release.redis().hasPassword() && release.replicas() > 1) {
            warn(
                    "these values switch on auth",
                    "Redis stays open to clients without the password until "
                            + release.values().get("authOverlapSeconds") + " s after its last pod is replaced.");
        }
        AdoptedSettings.of(set)
                .flatMap(adopted -> adopted.undoneBy(wanted.values()))
                .ifPresent(notes);
    }

    private void warn(String problem, String fix) {
        notes.accept("redisha: warning: " + problem + ". " + fix);
    }
}
