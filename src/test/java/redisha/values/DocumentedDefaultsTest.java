package redisha.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redisha.yaml.YamlWriter;

class DocumentedDefaultsTest {
    private static final String TEXT = ValuesText.defaults(Given.SCHEMA);

    @Test
    void readingThemGivesTheDefaultsInTheirOrder() {
        String opened = TEXT.replaceAll("(?m)^( *)# (auth: false|defaultUser: true)$", "$1$2");
        assertThat(YamlWriter.write(Given.tree(opened))).isEqualTo(YamlWriter.write(Given.SCHEMA.defaults()));
    }

    @Test
    void aCopyOfThemGivesUpNoLogin() {
        MergedValues merged = Given.merged(TEXT);
        assertThat(List.of("auth", "sentinel.auth", "acl.defaultUser"))
                .allMatch(path -> merged.where(path).isBuiltIn());
    }

    @Test
    void everyKeyStandsBelowItsMeaningUnlessItsSectionIsNull() {
        String words = TEXT.replaceAll("(?m)^ *(# )?", "").replaceAll("\\s+", " ");
        for (Key key : Given.SCHEMA.keys()) {
            if (key.path().startsWith("splitBrainDetection.livenessProbe.")
                    || key.path().startsWith("splitBrainDetection.readinessProbe.")) {
                continue;
            }
            assertThat(words).as(key.path()).contains(key.description() + " " + key.name() + ":");
        }
    }

    @Test
    void aKeyWithoutDefaultStandsInACommentThatCanBeOpened() {
        assertThat(TEXT)
                .contains("\n# serviceAnnotations: {}\n", "\n  # sslEnabled: false\n", "\n  # secretName: \"\"\n");
        String opened = TEXT.replace("# serviceAnnotations:", "serviceAnnotations:");
        assertThat(Given.merged(opened).plain("serviceAnnotations")).isEqualTo(Map.of());
    }

    @Test
    void noLineIsLongerThanAHundredCharacters() {
        assertThat(TEXT.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
    }
}
