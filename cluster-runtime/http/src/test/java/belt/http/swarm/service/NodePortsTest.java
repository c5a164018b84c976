package belt.http.swarm.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.http.json.JsonBodies;
import belt.model.ServiceSpec;
import belt.spec.ApiError;
import belt.spec.check.NodePortCheck;
import belt.spec.json.ServiceSpecJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodePortsTest {
    private static ServiceSpec publishing(int port, String mode) {
        String body =
                """
                {"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"x"}},"EndpointSpec":{"Ports":
                [{"Protocol":"tcp","TargetPort":80,"PublishedPort":%d,"PublishMode":"%s"}]}}\
                """
                        .formatted(port, mode);
        return ServiceSpecJson.read(JsonBodies.parse(body.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void whatEveryNodeListensOnIsRefused() {
        for (int port : List.of(22, 2376, 2377)) {
            assertThatThrownBy(
                            () -> NodePortCheck.check(publishing(port, "ingress"), null, _ -> true))
                    .isInstanceOf(ApiError.class)
                    .hasMessageEndingWith("port " + port + "/tcp is reserved for the nodes");
        }
        NodePortCheck.check(publishing(8080, "ingress"), null, _ -> true);
    }

    @Test
    void whereSshdIsElsewhereItsPortIsFree() {
        NodePortCheck.check(publishing(22, "ingress"), null, _ -> false);
        NodePortCheck.check(publishing(22, "host"), null, _ -> true); // the engine reports it
    }

    @Test
    void aServiceThatHasThePortKeepsIt() {
        ServiceSpec before = publishing(22, "ingress");
        NodePortCheck.check(publishing(22, "ingress"), before, _ -> true);
    }

    @Test
    void readsTheKernelsListOfSockets() {
        List<String> table =
                List.of(
                        "  sl  local_address rem_address   st tx_queue rx_queue",
                        "   0: 00000000:0016 00000000:0000 0A 00000000:00000000 00:00000000",
                        "   1: 0100007F:0948 0100007F:9C40 01 00000000:00000000 00:00000000");
        assertThat(NodePorts.isTaken(table, 22)).isTrue();
        assertThat(NodePorts.isTaken(table, 2376)).isFalse(); // a connection, not a listener
    }
}
