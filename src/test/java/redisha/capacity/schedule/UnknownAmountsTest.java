package redisha.capacity.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.command.Main;

/** Quotas and LimitRanges with a pod or claim in which a placeholder stands for an amount. */
class UnknownAmountsTest {
    private static final String CLUSTER =
            """
            apiVersion: v1
            kind: Node
            metadata: {name: a}
            status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}, conditions: [{type: Ready, status: 'True'}]}
            ---
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: example.com/disk}
            ---
            {apiVersion: v1, kind: %s, metadata: {name: rule, namespace: default}, spec: {%s}}
            """;

    private static final String WORKLOAD =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: s}
            spec:
              selector: {matchLabels: {app: s}}
              template:
                metadata: {labels: {app: s}}
                spec: {containers: [{name: c, image: x, resources: {%s}}]}
              volumeClaimTemplates:
                - metadata: {name: data}
                  spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}
            """;

    @TempDir
    Path folder;

    @ParameterizedTest(name = "{1} with {2} and {3}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            ResourceQuota | hard: {requests.memory: 8Gi} | requests: {memory: $SIZE} | 1Gi | Install: fits
            ResourceQuota | hard: {requests.memory: 8Gi} | requests: $ALL | 1Gi | Install: fits
            ResourceQuota | hard: {requests.memory: 8Gi} | requests: {cpu: 1} | $SIZE | must specify requests.memory
            ResourceQuota | hard: {requests.cpu: 1} | requests: {cpu: 2, memory: $SIZE} | 1Gi | exceeded quota
            LimitRange | limits: [{type: Pod, max: {memory: 1Gi}}] | limits: {memory: $SIZE} | 1Gi | Install: fits
            LimitRange | limits: [{type: Pod, max: {memory: 1Gi}}] | limits: {memory: 2Gi} | $SIZE | maximum memory
            LimitRange | limits: [{type: Container, min: {cpu: 1}}] | requests: {cpu: $SIZE} | 1Gi | Install: fits
            LimitRange | limits: [{type: Container, default: {cpu: 1}}] | requests: {cpu: 2}, limits: {cpu: $SIZE} | 1Gi | Install: fits
            LimitRange | limits: [{type: PersistentVolumeClaim, min: {storage: 2Gi}}] | limits: {cpu: 1} | $SIZE | Install: fits
            LimitRange | limits: [{type: PersistentVolumeClaim, min: {storage: 2Gi}}] | limits: {cpu: $SIZE} | 1Gi | minimum storage
            LimitRange | limits: [{type: PersistentVolumeClaim, min: {storage: 2Gi}}] | limits: {cpu: $SIZE} | 0 | minimum storage
            """)
    void only_what_is_known_is_refused(String kind, String rule, String resources, String storage, String answer)
            throws IOException {
        Path cluster = Files.writeString(folder.resolve("cluster.yaml"), CLUSTER.formatted(kind, rule));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(out, true, UTF_8);

        Main.run(
                new ByteArrayInputStream(WORKLOAD.formatted(resources, storage).getBytes(UTF_8)),
                both,
                both,
                new String[] {"capacity", "--cluster", cluster.toString(), "--manifests", "-"});

        assertThat(out.toString(UTF_8).replaceAll("\\s+", " ")).contains(answer, "a placeholder stands in");
    }
}
