package redisha.validate.input;

import static redisha.manifest.NameFormat.quoted;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.yaml.Placeholder;

/** Finds values in a kustomization that kustomize refuses, or that make objects which Kubernetes refuses. */
final class SettingCheck {
    private static final String DIGEST = "\\w+:\\p{XDigit}+";

    private final List<Finding> findings = new ArrayList<>();

    List<Finding> check(Kustomization kustomization) {
        checkValue(kustomization.at("namespace"), NameFormat.DNS_LABEL::fault);
        kustomization.labels().forEach(labels -> labels.entries().forEach((key, value) -> {
            checkValue(value, key, NameFormat.QUALIFIED_NAME::fault);
            checkValue(value, NameFormat.LABEL_VALUE::fault);
        }));
        kustomization.items("images").forEach(image -> {
            checkForm(image.at("newTag"), "\\w[\\w.-]{0,127}(@" + DIGEST + ")?", "a tag, such as 1.2");
            checkForm(image.at("digest"), DIGEST, "a digest, such as sha256:0a1b");
        });
        kustomization.generators().forEach(this::checkGenerator);
        kustomization
                .items("patches", "patchesJson6902")
                .filter(entry -> !entry.entries().isEmpty()
                        && entry.at("path").isEmptyOrAbsent()
                                == entry.at("patch").isEmptyOrAbsent())
                .forEach(entry -> refuse(entry, "the entry needs either path or patch", "Write one of the two."));
        return findings;
    }

    private void checkGenerator(Field generator) {
        if (generator.at("name").isEmptyOrAbsent() && !generator.entries().isEmpty()) {
            refuse(generator, "the generator has no name", "Write name.");
        }
        // A prefix or a hash may complete either end of the name.
        checkValue(generator.at("name"), name -> NameFormat.DNS_SUBDOMAIN
                .fault(name)
                .filter(fault ->
                        NameFormat.DNS_SUBDOMAIN.fault("a" + name + "a").isPresent()));
        checkForm(generator.at("behavior"), "create|merge|replace", "create, merge or replace");
        // The text of a literal may be a secret, so no finding quotes it.
        Set<String> keys = new HashSet<>();
        for (Field literal : generator.at("literals").items()) {
            String text = literal.textOrEmpty();
            String key = text.substring(0, Math.max(0, text.indexOf('=')));
            if (key.isEmpty()) {
                if (literal.text().isPresent() && !Placeholder.isIn(text)) {
                    refuse(literal, "this literal has no key", "Write KEY=value.");
                }
            } else if (!keys.add(key)) {
                refuse(literal, "an earlier literal has the same key", "Remove one.");
            } else {
                checkValue(literal, key, each -> NameFormat.DATA_KEY
                        .fault(each)
                        .map(fault -> "the key may have only letters, digits, '-', '_' and '.'"));
            }
        }
    }

    private void checkForm(Field field, String form, String wanted) {
        checkValue(
                field, text -> Optional.of(quoted(text) + " is not " + wanted).filter(fault -> !text.matches(form)));
    }

    private void checkValue(Field field, Function<String, Optional<String>> fault) {
        checkValue(field, field.textOrEmpty(), fault);
    }

    /** An overlay or a pipeline may still replace the value, so this is a warning. */
    private void checkValue(Field place, String value, Function<String, Optional<String>> fault) {
        Stream.of(value)
                .filter(text -> !text.isEmpty() && !Placeholder.isIn(text))
                .flatMap(text -> fault.apply(text).stream())
                .forEach(problem -> findings.add(Finding.warning(
                        EntryCheck.BAD_ENTRY, place.where(), place.path(), problem, "Write a valid value.")));
    }

    private void refuse(Field field, String problem, String hint) {
        findings.add(Finding.error(EntryCheck.BAD_ENTRY, field.where(), field.path(), problem, hint));
    }
}
