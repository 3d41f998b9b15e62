package redisha.capacity.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.capacity.schedule.ContainerBounds.Amounts;

/** The amounts that advice offers where a namespace refuses those of a container. */
class ContainerBoundsTest {

    /** Columns: cluster, what the container has, what it gets. Its usual amounts are 100m to 1 of cpu, and 128Mi to 256Mi. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a | cpu=50m | cpu=50m
                    quota q hard(cpu=9) | | cpu=100m
                    quota q hard(requests.memory=9Gi) | | memory=128Mi
                    quota q hard(limits.memory=9Gi) | | memory=128Mi limit(memory=256Mi)
                    quota q hard(limits.memory=9Gi) | memory=1Gi | memory=1Gi limit(memory=1Gi)
                    quota q hard(limits.memory=9Gi) in=other | cpu=50m | cpu=50m
                    limits Container min(cpu=200m) | | cpu=200m
                    limits Container min(cpu=200m) | cpu=50m limit(cpu=200m) | cpu=200m limit(cpu=200m)
                    limits Container min(cpu=200m) | cpu=50m limit(cpu=100m) | cpu=200m limit(cpu=1)
                    limits Container max(cpu=500m) | | cpu=100m limit(cpu=500m)
                    limits Container max(cpu=500m) | cpu=2 limit(cpu=3 memory=1Gi) | cpu=500m limit(cpu=500m memory=1Gi)
                    limits Container ratio(cpu=3) | | cpu=334m limit(cpu=1)
                    limits Container ratio(memory=3) | cpu=50m memory=1Mi limit(cpu=2 memory=1Gi) | cpu=50m memory=342Mi limit(cpu=2 memory=1Gi)
                    """)
    void the_nearest_amounts_are_those_that_the_namespace_accepts(String objects, String given, String nearest) {
        Cluster cluster = Notation.cluster(objects);
        Pod accepted = Notation.pod("p " + nearest);
        Amounts usual = amounts("cpu=100m memory=128Mi limit(cpu=1 memory=256Mi)");

        assertThat(new ContainerBounds(cluster, accepted).nearest(amounts(given), usual))
                .isEqualTo(amounts(nearest));
        assertThat(new ClusterState(cluster).refusal(accepted, List.of())).isEmpty();
    }

    private static Amounts amounts(String text) {
        PodNeeds needs = Notation.pod(text == null ? "p" : "p " + text).needs();
        return new Amounts(needs.requests(), needs.limits());
    }
}
