package redisha.validate.rule.ha;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.finding.Finding;
import redisha.manifest.ManifestReader;
import redisha.manifest.Manifests;
import redisha.render.FileTable;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;

class OverlayRulesTest {
    static Stream<String> mounted() {
        FileTable table = FileTable.load();
        return Stream.concat(table.members().mount().stream(), table.proxies().mount().stream())
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("mounted")
    void each_config_map_of_scripts_is_missed_when_an_overlay_leaves_it_out(String purpose) throws IOException {
        String sources = "projected: {sources: [{configMap: {name: cache}}, {configMap: {name: cache-scripts-%s}}]}";
        String text = Files.readString(Path.of("src/test/resources/rules/objects/small-members.yaml"))
                .replace("configMap: {name: cache}", sources.formatted(purpose));
        Manifests manifests = new Manifests(
                ManifestReader.read("overlay", text.getBytes(UTF_8)).manifests());

        assertThat(Findings.of(new Input(manifests, Optional.empty(), 36), OverlayRules.RULES))
                .extracting(Finding::rule)
                .containsExactly("ha/scripts-missing");
    }
}
