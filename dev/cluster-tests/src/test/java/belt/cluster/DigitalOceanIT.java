package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Capture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster at the fake DigitalOcean, with a worker that has joined by its user data.
@Tag("full")
class DigitalOceanIT extends CloudClusterContract {
    @Override
    String machines() {
        return """
        provider: digitalocean
        machines:
          - {name: manager1, role: manager}
          - {name: worker1}
        """;
    }

    /// There is no registry: the image `hello` is copied.
    @Override
    void grow() throws IOException, InterruptedException {
        ok("create", "-y", "--accept-risk", "cost", "1gb", "joiner1", "--join", "worker");
        assertThat(operator.belt("doctor").out()).contains("fix: belt machine provision joiner1");
        ok("machine", "provision", "joiner1"); // the certificate of its API, which the doctor asks
        String belt = Operator.CLONE.resolve("belt").toString();
        shell(
                        "'%1$s' ssh manager1 -- docker save hello | '%1$s' ssh joiner1 -- docker load"
                                .formatted(belt))
                .succeeds();
    }

    @Override
    List<String> nodes() {
        return List.of("joiner1", "manager1", "worker1");
    }

    @Test
    @Order(10)
    void membersUseOnlyTheVpc() throws Exception {
        try (Capture outside = bed.captureBetweenSites();
                Capture inside = bed.captureInside(bed.ocean().guests().getFirst())) {
            everyPairSays("for-the-vpc");
            assertThat(inside.shows("for-the-vpc")).isTrue();
            assertThat(outside.packets("ip")).as("the operator's SSH").isNotEmpty();
            assertThat(outside.packets(Capture.BETWEEN_MACHINES)).isEmpty();
        }
    }
}
