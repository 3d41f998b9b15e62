package redisha.update;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import redisha.render.Templates;
import redisha.validate.Validation;
import redisha.yaml.JsonReader;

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
        RENDER("name", "login", "field", "ids", "majority"),
        /** A chart may get its passwords only when it is installed, and it looks at the members then. */
        CHART("name", "field"),
        /** Its rules report fields and images themselves. */
        VALIDATE("name", "login", "ids", "majority");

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
            refusePreview("Redis", wanted.release().redis().password(), "AUTH", "");
            refusePreview("Sentinel", wanted.release().sentinel().password(), "SENTINELAUTH", "sentinel.");
        }
        refusals.stream().filter(each -> each.subject.equals("login")).forEach(each -> warn(each.problem, each.fix));
        installed.members(wanted).ifPresent(this::warnOfSettings);
        refusals.stream()
                .filter(each -> each.subject.equals("advice"))
                .forEach(each -> notes.accept(("redisha: warning: " + each.problem + "\n  " + each.fix).strip()));
    }

    /** With no-password ignored, the Secret has no keys. The chart needs no such check, since an upgrade reads the password. */
    private void refusePreview(String server, Password password, String variable, String prefix) {
        if (password != null && "".equals(password.literal()) && installed.hasPassword(wanted, password, variable)) {
            throw new UserError(
                    wanted.values().merged().where("ignoreChecks"),
                    "no-password is ignored, so these manifests would take the password of " + server
                            + " away from the installed release",
                    "Name a Secret of your own in " + prefix + "existingSecret. If the password is in the release's"
                            + " Secret, first copy it to one with another name, since pruning would delete that Secret."
                            + " For a preview, leave out --from.");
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
                "release", wanted.release(),
                "files", wanted.filesIn(wanted.manifests()),
                "change", installed.change(wanted));
        String json = "[[]" + Templates.render("checks/update", model) + "]";
        List<?> written =
                (List<?>) JsonReader.read("refusals", json.getBytes(UTF_8)).plain();
        return written.stream()
                .skip(1)
                .map(each -> ((List<?>) each).toArray(new String[0]))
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
        if (Installed.variablesOfServers(set).stream().noneMatch(name -> name.matches("AUTH(_FILE)?"))
                && release.redis().hasPassword()
                && release.replicas() > 1) {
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
