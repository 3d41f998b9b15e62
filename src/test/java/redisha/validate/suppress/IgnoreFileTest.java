package redisha.validate.suppress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.finding.UserError;
import redisha.repository.Glob;

class IgnoreFileTest {

    @TempDir
    private Path folder;

    @Test
    void a_named_file_may_be_empty_and_has_to_be_there() throws IOException {
        Path file = folder.resolve("other.yaml");
        assertThatThrownBy(() -> IgnoreFile.find(Optional.of(file)))
                .isInstanceOf(UserError.class)
                .hasMessageEndingWith("other.yaml: no such file");

        Files.writeString(file, "");

        assertThat(IgnoreFile.find(Optional.of(file))).isPresent();
    }

    @ParameterizedTest(name = "{0} and {1}: {2}")
    @CsvSource(
            textBlock =
                    """
                    a.yaml,          a.yaml,                true
                    a.yaml,          axyaml,                false
                    a.yaml,          b/a.yaml,              false
                    *.yaml,          a.yaml,                true
                    *.yaml,          b/a.yaml,              false
                    a?.yaml,         ab.yaml,               true
                    a?.yaml,         a/.yaml,               false
                    b/**,            b/a.yaml,              true
                    b/**,            b/c/a.yaml,            true
                    b/**,            bc/a.yaml,             false
                    **/a.yaml,       a.yaml,                true
                    **/a.yaml,       b/c/a.yaml,            true
                    **/a.yaml,       b/ca.yaml,             false
                    b/**/a.yaml,     b/a.yaml,              true
                    Service/**/x,    Service/x,             true
                    Service/**/x,    Service/prod/x,        true
                    Service/prod/*,  Service/prod/x,        true
                    Service/prod/*,  Service/x,             false
                    """)
    void a_pattern_matches_the_whole_path(String glob, String path, boolean matches) {
        assertThat(Glob.of(glob).matcher(path).matches()).isEqualTo(matches);
    }
}
