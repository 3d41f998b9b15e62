package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redisha.model.Address;

class RecordsTest {
    @Test
    void a_number_of_a_template_becomes_that_of_the_record() {
        assertThat(Records.of(Address.class, Map.of("host", "a", "port", BigDecimal.TEN, "scheme", "redis")))
                .isEqualTo(new Address("a", 10, "redis"));
    }

    @Test
    void a_misspelt_member_is_named() {
        assertThatThrownBy(() -> Records.of(Address.class, Map.of("hots", "a", "port", 1)))
                .hasMessage("the record Address has no member [hots]");
    }

    @Test
    void a_number_that_no_template_sets_is_named() {
        assertThatThrownBy(() -> Records.of(Address.class, Map.of("host", "a")))
                .hasMessage("nothing sets Address.port");
    }
}
