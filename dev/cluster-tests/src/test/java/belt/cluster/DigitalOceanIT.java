package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Capture;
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

    @Override
    List<String> joiners() {
        return List.of("joiner1");
    }

    @Override
    List<String> nodes() {
        return List.of("joiner1", "manager1", "worker1");
    }

    @Test
    void membersUseOnlyTheVpc() throws Exception {
        try (Capture outside = bed.captureBetweenSites();
                Capture inside = bed.captureInside(bed.ocean().guests().getFirst())) {
            everyPairSays("for-the-vpc");
            assertThat(inside.shows("for-the-vpc")).isTrue();
            assertThat(outside.packets("ip")).as("the operator's SSH").isNotEmpty();
            assertThat(outside.packets(Capture.BETWEEN_MACHINES)).isEmpty();
        }
    }

    @Test
    void aNodeThatJoinedByItselfAnswersWithoutACertificate() {
        answersTheOperator("joiner1");
        assertThat(operator.folder().resolve(".belt/sky/certs/server/joiner1.pem")).doesNotExist();
    }

    @Test
    @Order(Order.DEFAULT + 2) // it leaves ports open in the firewall
    void plainProcessesAnswerAtTheirPublishedPorts() throws Exception {
        new PublishedProcessChecks(this).check();
    }

    @Test
    @UsesItUp
    void theMonitorWorksBehindTheFirewall() throws Exception {
        theMonitorReadsEveryNodeAndLetsOnlyTheOperatorIn();
    }
}
