package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.check.Facts;
import redisha.values.Key;
import redisha.values.ShortKey;
import redisha.values.ValuesSchema;

/** The kinds and switches in the schema are complete and true. {@code checks.txt} has the cases of each kind. */
@Tag("slow")
class KeyRulesTest {
    private static final ValuesSchema SCHEMA = ValuesSchema.load();

    @Test
    void each_text_has_a_form_or_a_kind_or_is_marked_as_free() {
        assertThat(SCHEMA.keys())
                .filteredOn(key -> takesAnyText(key) || key.items() != null && takesAnyText(key.items()))
                .isNotEmpty()
                .filteredOn(key -> !key.kind().matches("name|class|host|url|image|schedule|line|free"))
                .extracting(Key::path)
                .as("keys that need an x-kind in values.schema.json")
                .isEmpty();
    }

    @Test
    void the_switches_and_the_refused_checks_exist() {
        assertThat(SCHEMA.keys()).flatMap(Key::needs).allMatch(path -> SCHEMA.key(path)
                .isPresent());
        assertThat(SCHEMA.keys()).flatMap(Key::refused).isSubsetOf(new Facts(SCHEMA).ids());
    }

    @Test
    void a_text_whose_switch_is_off_changes_no_object() {
        Given off = Given.profile("recommended")
                .with("persistentVolume.enabled", false)
                .with("auth", false);
        Map<String, String> ofOwnForm = Map.of(
                "persistentVolume.size",
                "3Gi",
                "haproxy.tls.certMountPath",
                "/other",
                "standby.startAs",
                "source",
                "persistentVolumeClaimRetentionPolicy.whenDeleted",
                "Delete",
                "persistentVolumeClaimRetentionPolicy.whenScaled",
                "Delete");
        Given changed = off;
        for (Key key : SCHEMA.keys()) {
            // A short key turns its switch on.
            boolean isShort =
                    ShortKey.all().stream().anyMatch(each -> each.path().equals(key.path()));
            if (!key.needs().isEmpty() && !isShort && (key.takes("string") || key.takes("array"))) {
                String text = ofOwnForm.getOrDefault(key.path(), "other");
                changed = changed.with(key.path(), key.takes("string") ? text : List.of(text));
            }
        }

        assertThat(changed.jsonSets()).hasSizeGreaterThan(30);
        Installation.assertSame(changed.render("cache", "prod"), off.render("cache", "prod"));
    }

    private static boolean takesAnyText(Key key) {
        return key.types().contains("string")
                && key.dead().isEmpty()
                && key.closedValues().isEmpty()
                && key.schema().get("pattern") == null
                && !key.length().equals("text must be empty");
    }
}
