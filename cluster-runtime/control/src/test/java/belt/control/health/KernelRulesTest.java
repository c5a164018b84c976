package belt.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.KernelMessage;
import belt.control.Specs;
import belt.model.health.ClusterProblem;
import belt.model.kernel.KernelValue;
import java.util.List;
import org.junit.jupiter.api.Test;

class KernelRulesTest {
    private static final KernelMessage.Troubles REFUSED =
            new KernelMessage.Troubles(
                    List.of(new KernelValue("vm.a", "1", "9", KernelValue.State.REFUSED, true, "")),
                    "");

    private final MonitoredCluster world = new MonitoredCluster();

    @Test
    void manyNodesWithTheSameTroubleAreOneProblem() {
        world.monitor.reported(world.worker, REFUSED);
        assertThat(world.monitor.problems())
                .extracting(ClusterProblem::message)
                .containsExactly("on w1, the kernel refuses vm.a = 9 and keeps 1");

        for (int number = 2; number <= 9; number++) {
            world.monitor.reported(world.cluster.join(Specs.node("w" + number)).id(), REFUSED);
        }
        world.monitor.reported(world.worker, KernelMessage.Troubles.NONE);

        assertThat(world.monitor.problems())
                .extracting(ClusterProblem::message)
                .contains("on 8 nodes, such as w2, the kernel refuses vm.a = 9 and keeps 1")
                .hasSizeLessThanOrEqualTo(2);
    }
}
