package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.chart.translate.Translator;
import redisha.render.Templates;

/** Constructs of the subset at their edges, and what is outside of it. */
class TranslatorTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            a ~~<#if true>~b ~~</#if>~c~                                        | a ~~b ~~c~
            a~<#if false>~b~<#elseif true>c<#else>~d~</#if>e~                   | a~ce~
            {{ a }} ${[=1]} {{{                                                 | {{ a }} ${1} {{{
            <#list ['a', 'b'] as x>[=x?index][=x?upper_case]</#list>            | 0A1B
            [=(7 / 2)?int] [=7 % 2 + 2 * 3 - 1] [=[1, 2]?max] [='5%' + 1]       | 3 6 2 5%1
            <#assign n = 0>[=n!5] [=n?has_content?c] [=''?has_content?c]        | 0 true false
            <#assign v = 1><#macro m a b=a>[=a + b + v]</#macro><@m 1/> <@m 'x'/> | 3 xx1
            [=({'a': {'b': 1}} + {'a': {'c': 1}}).a?keys?join(',')]             | c
            """)
    void helm_writes_the_same_text(String template, String text, @TempDir Path folder) {
        Translator translator = translator(template.replace('~', '\n'));
        translator.define("a.txt.ftl");
        Map<String, String> files = Map.of(
                "Chart.yaml",
                "{apiVersion: v2, name: a, version: 1.0.0}",
                "templates/_helpers.tpl",
                Templates.source("chart/_helpers.tpl"),
                "templates/_a.tpl",
                translator.definitions().get("a.txt"),
                "templates/a.yaml",
                "{kind: A, metadata: {name: a}, text: {{ include `redisha.a.txt` . | quote }} }");

        Object written = new Installation(folder, new Chart("a", "1.0.0", new TreeMap<>(files)))
                .template("a", "a", Map.of())
                .get("A/a");
        assertThat(((Map<?, ?>) written).get("text")).isEqualTo("\n" + text.replace('~', '\n'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            [='a'?cap_first]                                    | ?cap_first
            <#list [1]?filter(x -> true) as x></#list>          | ?filter
            <#list 1..2 as x></#list>                           | '..'
            <#list [1] as x><#break></#list>                    | #break
            [=1 / 2]                                            | '/'
            <#if true><#assign a = 1></#if>[=a]                 | 'a', which is not assigned
            <#assign a = 1><#macro m><#assign a = 2></#macro><@m/> | a change of the outer variable
            """)
    void anything_else_fails_with_file_and_line(String template, String what) {
        assertThatThrownBy(() -> translator("first\n" + template).define("a.txt.ftl"))
                .hasMessageStartingWith("templates/a.txt.ftl:2: " + what);
    }

    @Test
    void a_macro_that_needs_a_second_translation_is_named_after_its_caller() {
        Translator translator = translator("<#-- What it is for. -->\n<#macro m a>[=a + 1]</#macro><@m 1/><@m 'x'/>");
        translator.define("a.txt.ftl");
        assertThat(translator.definitions().get("a.txt"))
                .startsWith("{{/* What it is for. */}}\n")
                .contains("define \"redisha.a.m\"", "define \"redisha.a.m.in.a\"");
    }

    private static Translator translator(String template) {
        return new Translator(path -> template, null, Map.of());
    }
}
