package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Capture;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster at the fake Hetzner, with a worker that has joined by its user data.
@Tag("full")
class HetznerIT extends CloudClusterContract {
    @Override
    String machines() {
        return """
        provider: hetzner
        machines:
          - {name: manager1, role: manager}
          - {name: worker1}
        """;
    }

    @Override
    List<String> joiners() {
        return List.of("joiner1");
    }

    @Override
    List<String> nodes() {
        return List.of("joiner1", "manager1", "worker1");
    }

    @Test
    void membersUseOnlyThePrivateNetwork() throws Exception {
        try (Capture outside = bed.captureBetweenSites();
                Capture inside = bed.captureInside(bed.hetzner().guests().getFirst())) {
            everyPairSays("for-the-network");
            assertThat(inside.shows("for-the-network")).isTrue();
            assertThat(outside.packets("ip")).as("the operator's SSH").isNotEmpty();
            assertThat(outside.packets("udp port 4789")).isEmpty();
        }
    }
}
