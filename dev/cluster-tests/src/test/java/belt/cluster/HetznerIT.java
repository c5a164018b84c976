package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Capture;
import belt.cluster.cloud.Condition;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster at the fake Hetzner, with a worker that has joined by its user data. The machines start without an engine, and their
/// private interface appears late.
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

    @Override
    Condition[] conditions() {
        return new Condition[] {Condition.NO_ENGINE, Condition.LATE_NETWORK};
    }

    @Test
    void aJoiningMachineWaitsForItsPrivateAddress() {
        assertThat(ok("ssh", "joiner1", "--", "cat /var/log/belt/join.log"))
                .containsSubsequence(
                        "waiting for an address in 172.16.",
                        "joiner1 at 172.16.",
                        "Setting up docker.io");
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
