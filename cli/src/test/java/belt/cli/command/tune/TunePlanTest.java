package belt.cli.command.tune;

import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.machines.node.TunedNode;
import belt.provision.KernelValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The lines of `belt tune --plan` for a node.
class TunePlanTest {
    private static final KernelValue GOOD =
            new KernelValue("net.a", "4096", "4096", KernelValue.State.GOOD);

    private static List<String> lines(boolean back, Map<String, String> original, KernelValue now) {
        return Tune.planned(new TunedNode("n1", List.of(now), original, true), back).lines();
    }

    @Test
    void valuesThatChangeAreShown() {
        var low = new KernelValue("net.a", "128", "4096", KernelValue.State.DIFFERS);
        assertThat(lines(false, Map.of(), low))
                .containsExactly("~ node n1", "  - net.a: 128", "  + net.a: 4096");
        assertThat(lines(true, Map.of("net.a", "128"), GOOD))
                .containsExactly("~ node n1", "  - net.a: 4096", "  + net.a: 128");
    }

    @Test
    void aChangeOfTheFileAloneHasAName() {
        assertThat(lines(false, Map.of(), GOOD))
                .containsExactly("~ node n1  writes /etc/sysctl.d/90-belt.conf");
        assertThat(lines(true, Map.of("net.a", "4096"), GOOD))
                .containsExactly("~ node n1  removes /etc/sysctl.d/90-belt.conf");
    }
}
