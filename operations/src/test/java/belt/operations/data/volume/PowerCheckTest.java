package belt.operations.data.volume;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.List;
import org.junit.jupiter.api.Test;

class PowerCheckTest {
    private static final Machine RECORDED = machine("1", "fra1", MachineState.STOPPED);

    private static Machine machine(String id, String region, MachineState state) {
        return Machine.named("node" + id, id, "digitalocean", "shop")
                .region(region)
                .state(state)
                .build();
    }

    private static PowerCheck.Power judge(Machine... listed) {
        return PowerCheck.judge(RECORDED, List.of(listed));
    }

    @Test
    void onlyTheListedStateCounts() {
        assertThat(judge(RECORDED)).isEqualTo(PowerCheck.Power.OFF);
        assertThat(judge(machine("1", "fra1", MachineState.ACTIVE))).isEqualTo(PowerCheck.Power.ON);
        assertThat(judge(machine("1", "fra1", MachineState.CHANGING)))
                .isEqualTo(PowerCheck.Power.UNKNOWN);
    }

    @Test
    void aListingOfAnotherAccountOrRegionProvesNoDeletion() {
        assertThat(judge()).isEqualTo(PowerCheck.Power.UNKNOWN);
        assertThat(judge(machine("2", "nyc1", MachineState.ACTIVE)))
                .isEqualTo(PowerCheck.Power.UNKNOWN);
        assertThat(judge(machine("2", "fra1", MachineState.ACTIVE)))
                .isEqualTo(PowerCheck.Power.OFF);
    }
}
