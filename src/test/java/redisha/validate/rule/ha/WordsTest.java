package redisha.validate.rule.ha;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WordsTest {
    @Test
    void a_name_is_found_at_each_place_where_it_begins_with_a_whole_word() {
        Words words = new Words("init.sh reinit.sh init.awk /init.sh");

        assertThat(words.offsetsOf("init.sh")).containsExactly(0, 28);
        assertThat(words.offsetsOf("ini")).isEmpty();
    }

    @Test
    void a_name_may_begin_or_end_with_a_character_that_is_in_no_word() {
        Words words = new Words("env.sh .env.sh on_$event on_start");

        assertThat(words.offsetsOf(".env.sh")).containsExactly(7);
        assertThat(words.offsetsOf("on_$")).containsExactly(15);
        assertThat(words.offsetsOf(".")).isEmpty();
    }
}
