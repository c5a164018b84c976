package belt.client;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.VolumeIdentity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClaimSummaryTest {
    @Test
    void listsTheSuccessorWithTheNewestCopyFirst() {
        VolumeIdentity first = VolumeIdentity.create();
        VolumeIdentity second = first.nextCopy();
        var claim = new ClaimSummary("data", 1, "a", "node1", false, first, false);
        Map<String, NodeVolumes> reports =
                Map.of(
                        "a", holding(first),
                        "b", holding(second),
                        "c", holding(second.nextCopy()),
                        "d", holding(first));
        assertThat(claim.successors(reports)).containsExactly("c", "b", "d");
    }

    private static NodeVolumes holding(VolumeIdentity copy) {
        return new NodeVolumes(List.of(new LocalVolume("data", false, copy, false)), List.of());
    }
}
