package belt.operations.membership.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provision.step.Plan;
import belt.provision.step.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingUpdatesTest {
    @Test
    void aLoginAccountOutsideTheSocketGroupNeedsNoUpgrade() {
        Step group = new Step.JoinGroup("admin", "belt");
        Step config = new Step.WriteFile("/etc/belt/beltd.yaml", "", 0644);

        assertThat(PendingUpdates.describe(new Plan("w1", List.of(group), List.of())).isEmpty())
                .isTrue();
        assertThat(PendingUpdates.describe(new Plan("w1", List.of(group, config), List.of())))
                .isEqualTo(PendingUpdates.UNKNOWN);
    }
}
