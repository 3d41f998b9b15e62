package redisha.validate.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.finding.Finding;
import redisha.manifest.Manifest;
import redisha.repository.ManifestFiles;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What holds for the schemas of every minor version, however they were made. */
class BundleTest {
    /** One object of each kind that a real API server 1.36 lists; it accepts them all. */
    private static final List<Manifest> ALL_KINDS = ManifestFiles.read(
                    List.of("src/test/resources/golden/validate/all-kinds/manifests.yaml"),
                    InputStream.nullInputStream())
            .manifests();

    @ParameterizedTest
    @ValueSource(ints = {28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38})
    void every_model_refuses_unknown_keys_and_every_reference_leads_to_a_definition(int minor) throws IOException {
        JsonNode definitions =
                new ObjectMapper().readTree(new Bundle(minor).json()).get("$defs");

        for (JsonNode definition : definitions) {
            if (definition.path("type").asString("").equals("object") && definition.has("properties")) {
                assertThat(definition.get("additionalProperties").toString()).isEqualTo("false");
            }
        }
        for (JsonNode value : definitions.findValues("$ref")) {
            String reference = value.asString("");
            // Empty is that of the schemas in a CustomResourceDefinition, which have a property of this name.
            assertThat(reference.isEmpty() || definitions.has(reference.substring("#/$defs/".length())))
                    .as(reference)
                    .isTrue();
        }
    }

    @Test
    void every_stable_kind_of_the_real_server_has_a_schema_that_accepts_what_the_server_accepts() {
        assertThat(new Bundle(36).names())
                .filteredOn(name -> name.matches("(.+\\.)?v\\d\\..+")
                        && !name.matches("monitoring.*|.*\\.(ComponentStatus|Eviction|Scale)"))
                .containsExactlyInAnyOrderElementsOf(ALL_KINDS.stream()
                        .map(each -> each.apiVersion().replace('/', '.') + "." + each.kind())
                        .toList());
        assertThat(findings(36)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    38 |
                    37 |
                    35 | MutatingAdmissionPolicy 36, MutatingAdmissionPolicyBinding 36
                    33 | MutatingAdmissionPolicy 36, MutatingAdmissionPolicyBinding 36, DeviceClass 34, ResourceClaim 34, ResourceClaimTemplate 34, ResourceSlice 34, VolumeAttributesClass 34
                    28 | MutatingAdmissionPolicy 36, MutatingAdmissionPolicyBinding 36, ValidatingAdmissionPolicy 30, ValidatingAdmissionPolicyBinding 30, FlowSchema 29, PriorityLevelConfiguration 29, IPAddress 33, ServiceCIDR 33, DeviceClass 34, ResourceClaim 34, ResourceClaimTemplate 34, ResourceSlice 34, VolumeAttributesClass 34
                    """)
    void a_kind_that_came_later_is_an_error_that_names_the_version(int minor, String later) {
        assertThat(findings(minor))
                .containsExactlyElementsOf(Stream.of(later == null ? new String[0] : later.split(", "))
                        .map(each -> each.split(" "))
                        .map(each -> "schema/unknown-api apiVersion: there is no " + each[0]
                                + " in this version. Kubernetes has it from 1." + each[1] + " on.")
                        .toList());
    }

    private static List<String> findings(int minor) {
        return ALL_KINDS.stream()
                .flatMap(each -> KubernetesSchemas.of(minor).check(each).stream())
                .map(BundleTest::text)
                .toList();
    }

    private static String text(Finding finding) {
        return finding.rule() + " " + finding.text().replaceFirst("^\\S+:\\d+:\\d+: ", "");
    }
}
