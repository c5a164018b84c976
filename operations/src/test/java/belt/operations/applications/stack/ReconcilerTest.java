package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.model.scale.Autoscale;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReconcilerTest {
    private static ServiceDocument running(String... command) {
        return ServiceDocument.ofImage("web", "hello").withCommand(List.of(command));
    }

    private static ServiceDocument spreading(String... labels) {
        return new ServiceDocument(
                running()
                        .json()
                        .put(
                                Stream.of(labels)
                                        .map(each ->
                                                Map.of("Spread", Map.of("SpreadDescriptor", each)))
                                        .toList(),
                                ServiceField.PREFERENCES.path()));
    }

    @Test
    void aReorderedCommandIsShownWithoutItsSecrets() {
        assertThat(
                        Reconciler.owned(
                                        running("--port=1", "--password=hunter2"),
                                        running("--password=hunter2", "--port=1"),
                                        Map.of())
                                .changes())
                .hasSize(2)
                .allSatisfy(
                        line -> assertThat(line).contains("--port=1").doesNotContain("hunter2"));
    }

    @Test
    void theOrderOfPreferencesCounts() {
        assertThat(
                        Reconciler.owned(
                                        spreading("zone", "rack"),
                                        spreading("rack", "zone"),
                                        Map.of())
                                .changes())
                .hasSize(2);
        assertThat(
                        Reconciler.owned(
                                        spreading("zone", "rack"),
                                        spreading("zone", "rack"),
                                        Map.of())
                                .changes())
                .isEmpty();
    }

    @Test
    void whereAWordEndsCounts() {
        assertThat(
                        Reconciler.shared(
                                        running("rm", "a b"),
                                        running("rm", "a", "b"),
                                        Set.of("command"),
                                        AppliedService.of(Set.of("command"), running("rm", "a b")))
                                .changes())
                .containsExactly("command rm 'a b' → rm a b");
    }

    private static ServiceDocument scaled(long replicas, String max) {
        return running()
                .withReplicas(replicas)
                .with(
                        ServiceField.LABELS,
                        Map.of(Autoscale.PREFIX + "max", max, Autoscale.PREFIX + "cpus", "1"));
    }

    private static long afterUp(
            ServiceDocument live, ServiceDocument file, ServiceDocument lastFile) {
        Set<String> given = Set.of("replicas");
        return Reconciler.shared(live, file, given, AppliedService.of(given, lastFile))
                .spec()
                .replicas();
    }

    @Test
    void replicasThatFollowTheLoadStayWithinTheNewBounds() {
        assertThat(Reconciler.owned(scaled(7, "9"), scaled(2, "9"), Map.of()).changes()).isEmpty();
        assertThat(Reconciler.owned(scaled(7, "9"), scaled(2, "5"), Map.of()).spec().replicas())
                .isEqualTo(5);
        assertThat(Reconciler.owned(scaled(7, "9"), scaled(0, "9"), Map.of()).spec().replicas())
                .isZero();
        assertThat(afterUp(scaled(7, "9"), scaled(2, "9"), scaled(2, "9"))).isEqualTo(7);
        assertThat(afterUp(scaled(7, "9"), running(), running()))
                .as("labels set by hand")
                .isEqualTo(7);
        assertThat(afterUp(scaled(7, "9"), running(), scaled(2, "9")))
                .as("the file has dropped them")
                .isEqualTo(1);
    }
}
