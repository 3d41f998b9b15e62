package redisha.validate.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.support.ObjectEdit;
import redisha.validate.rule.api.ApiRules;
import redisha.validate.rule.ha.HaRules;
import redisha.validate.schema.KubernetesSchemas;

/**
 * A rendering with one mistake in it, as people make them, and the rule that has to catch it. Beside its places an edit may
 * have these keys:
 *
 * <ul>
 *   <li>{@code of}: the rendering, see {@link Renderings}; {@code production} when it is not given
 *   <li>{@code about}: the object at fault; the first that is changed, or else added, when it is not given
 *   <li>{@code kube}: the minor release of Kubernetes 1
 * </ul>
 *
 * <p>For a rule about updates the rendering itself is what is installed.
 */
record Mutant(String rule, Field edit) {

    /** What these rules say, under the name of its rule, of the object at fault as it was rendered. */
    List<Finding> before(List<Rule> rules) {
        boolean other = edit.at("about").exists() || firstChanged() < 0;
        return findings(other ? culprit() : rendering().get(firstChanged()), rendering(), rules);
    }

    /** What they say of it after the mistake. */
    List<Finding> after(List<Rule> rules) {
        return findings(culprit(), objects(), rules);
    }

    private List<Finding> findings(Manifest culprit, List<Manifest> objects, List<Rule> rules) {
        int minor = (int) edit.at("kube").integer().orElse(KubernetesSchemas.NEWEST_MINOR);
        boolean update = Stream.concat(ApiRules.OF_UPDATES.stream(), HaRules.OF_UPDATES.stream())
                .anyMatch(each -> each.id().equals(rule));
        Optional<Manifests> installed = update ? Optional.of(new Manifests(rendering())) : Optional.empty();
        return AllRules.findings(objects, installed, minor, rules).stream()
                .filter(finding -> finding.rule().equals(rule))
                .filter(finding -> finding.object().equals(culprit.id()))
                .toList();
    }

    private List<Manifest> rendering() {
        return Renderings.of(edit.at("of").text().orElse("production"));
    }

    private List<Manifest> objects() {
        List<Manifest> objects = ObjectEdit.objects(rendering(), edit);
        assertThat(objects).as(toString()).isNotEqualTo(rendering());
        return objects;
    }

    /** The object at fault after the mistake. */
    private Manifest culprit() {
        Optional<String> about = edit.at("about").text();
        if (about.isPresent()) {
            return objects().get(ObjectEdit.index(objects(), about.get()));
        }
        return objects().get(firstChanged() < 0 ? rendering().size() : firstChanged());
    }

    private int firstChanged() {
        return ObjectEdit.firstChanged(rendering(), edit);
    }

    @Override
    public String toString() {
        return rule + " at " + edit.where();
    }
}
