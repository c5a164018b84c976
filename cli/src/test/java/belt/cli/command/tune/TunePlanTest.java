package belt.cli.command.tune;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Outcome;
import belt.model.kernel.KernelStatus;
import belt.model.kernel.KernelValue;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The lines of `belt tune --plan` for a node.
class TunePlanTest {
    private static List<String> lines(boolean back, KernelValue.State state, String now) {
        var value = new KernelValue("net.a", now, "4096", state, false, "");
        var status = new KernelStatus(1, List.of(value), false, true, "");
        return Tune.planned(new Outcome.Done<>("n1", status), back).lines();
    }

    @Test
    void valuesThatChangeOrAreRefusedAreShown() {
        assertThat(lines(false, KernelValue.State.DIFFERS, "128"))
                .containsExactly("~ node n1", "  - net.a: 128", "  + net.a: 4096");
        assertThat(lines(false, KernelValue.State.REFUSED, "128"))
                .containsExactly("~ node n1", "  the kernel refuses net.a = 4096 and keeps 128");
    }

    @Test
    void aChangeOfTheFileAloneHasAName() {
        assertThat(lines(false, KernelValue.State.GOOD, "4096"))
                .containsExactly("~ node n1  writes /etc/sysctl.d/90-belt.conf");
        assertThat(lines(true, KernelValue.State.GOOD, "4096"))
                .containsExactly("~ node n1  removes /etc/sysctl.d/90-belt.conf");
    }
}
