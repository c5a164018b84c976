package belt.operations.applications.stack.merge;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.ServiceSpec;
import belt.model.scale.Autoscale;
import belt.operations.workspace.plan.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReconcilerTest {
    private static ServiceSpec running(String... command) {
        return ServiceSpec.ofImage("web", "hello").withCommand(List.of(command));
    }

    private static ServiceSpec spreading(String... labels) {
        return running()
                .changeTask(task ->
                        task.withPlacement(task.placement().withSpreadOver(List.of(labels))));
    }

    @Test
    void aReorderedCommandIsShownWithoutItsSecrets() {
        assertThat(
                        Reconciler.reconcile(
                                        running("--port=1", "--password=hunter2"),
                                        running("--password=hunter2", "--port=1"),
                                        Ownership.WHOLE)
                                .lines())
                .hasSize(2)
                .allSatisfy(line ->
                        assertThat(line.text()).contains("--port=1").doesNotContain("hunter2"));
    }

    @Test
    void theOrderOfPreferencesCounts() {
        assertThat(
                        Reconciler.reconcile(
                                        spreading("zone", "rack"),
                                        spreading("rack", "zone"),
                                        Ownership.WHOLE)
                                .lines())
                .hasSize(2);
        assertThat(
                        Reconciler.reconcile(
                                        spreading("zone", "rack"),
                                        spreading("zone", "rack"),
                                        Ownership.WHOLE)
                                .lines())
                .isEmpty();
    }

    @Test
    void whereAWordEndsCounts() {
        assertThat(
                        Reconciler.reconcile(
                                        running("rm", "a b"),
                                        running("rm", "a", "b"),
                                        new PartialOwnership(
                                                Map.of(running("rm").name(), Set.of("command"))))
                                .changes())
                .map(Phrase::text)
                .containsExactly("command rm 'a b' → rm a b");
    }

    private static ServiceSpec scaled(long replicas, String max) {
        return running()
                .withReplicas(replicas)
                .withLabels(Map.of(Autoscale.PREFIX + "max", max, Autoscale.PREFIX + "cpus", "1"));
    }

    private static long afterUp(ServiceSpec live, ServiceSpec file, ServiceSpec lastFile) {
        Set<String> given = Set.of("replicas");
        return Reconciler.reconcile(
                        live.withLabel(
                                AppliedService.LABEL, AppliedService.of(given, lastFile).text()),
                        file,
                        new PartialOwnership(Map.of(file.name(), given)))
                .spec()
                .replicas();
    }

    @Test
    void replicasThatFollowTheLoadStayWithinTheNewBounds() {
        assertThat(Reconciler.reconcile(scaled(7, "9"), scaled(2, "9"), Ownership.WHOLE).lines())
                .isEmpty();
        assertThat(
                        Reconciler.reconcile(scaled(7, "9"), scaled(2, "5"), Ownership.WHOLE)
                                .spec()
                                .replicas())
                .isEqualTo(5);
        assertThat(
                        Reconciler.reconcile(scaled(7, "9"), scaled(0, "9"), Ownership.WHOLE)
                                .spec()
                                .replicas())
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
