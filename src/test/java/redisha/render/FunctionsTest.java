package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FunctionsTest {
    @Test
    void a_number_that_a_template_writes_or_calculates_is_a_whole_number_in_yaml() {
        assertThat(Templates.render("numbers", Map.of())).isEqualTo("{\"weight\": 100, \"half\": [3]}\n");
    }
}
