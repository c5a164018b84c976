package belt.operations.up;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import org.junit.jupiter.api.Test;

class FeasibilityTest {
    private static ClusterFile file(String services) {
        return ClusterFileReader.parse(
                "f",
                """
                cluster: c
                machines:
                  - {name: m1, role: manager, engine: false}
                  - {name: 'w[1:2]', labels: {tier: web}}
                services:
                """
                        + services);
    }

    private static void refuses(String services, String message) {
        assertThatThrownBy(() -> Feasibility.check(file(services), CurrentState.NOTHING))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(message);
    }

    private static void takes(String services) {
        assertThatNoException()
                .isThrownBy(() -> Feasibility.check(file(services), CurrentState.NOTHING));
    }

    @Test
    void aPortBelongsToOneService() {
        refuses(
                "  a: {image: hello, ports: ['8080:80']}\n  b: {image: hello, ports: ['8080:81']}\n",
                "f:7:6: service b: port 8080/tcp is already published by a (f:6:6)");
        refuses(
                "  a: {image: hello, ports: ['8080:80@host']}\n  b: {image: hello, ports: ['8080:81']}\n",
                "f:7:6: service b: port 8080/tcp is already published by a (f:6:6)");
        takes(
                "  a: {image: hello, ports: ['53:53']}\n  b: {image: hello, ports: ['53:53/udp', 80]}\n");
    }

    @Test
    void theNodesOwnPortsAreTaken() {
        refuses(
                "  a: {image: hello, ports: ['22:80']}\n",
                "f:6:6: service a: port 22/tcp is reserved by the nodes");
        refuses(
                "  a: {image: hello, ports: ['2376:80']}\n",
                "f:6:6: service a: port 2376/tcp is reserved by the nodes");
        takes("  a: {image: hello, ports: ['80:22', '2376:80/udp']}\n");
    }

    @Test
    void aServiceNeedsANodeThatMayRunIt() {
        refuses(
                "  a: {image: hello, constraints: [node.role==manager]}\n",
                "f:6:6: service a: no node meets its constraint node.role==manager");
        refuses(
                "  a: {image: hello, constraints: ['node.labels.tier == db']}\n",
                "f:6:6: service a: no node meets its constraint node.labels.tier == db");
        refuses(
                "  a: {image: hello, constraints: [nodes.role==worker]}\n",
                "f:6:6: service a: no node meets its constraint nodes.role==worker");
        takes(
                "  a: {image: hello, constraints: [node.labels.tier==WEB, node.labels.disk!=slow]}\n");
        takes("  a: {runtime: exec, command: top, constraints: [node.role==manager]}\n");
        takes("  a: {image: hello, constraints: [engine.labels.x==y, node.platform.os==linux]}\n");
    }

    @Test
    void aPortOfTheNodeIsForOneTask() {
        refuses(
                "  a: {image: hello, replicas: 3, ports: ['8080:80@host']}\n",
                "f:6:6: service a: publishes a port in host mode, which allows one task per node: 3 replicas do not fit"
                        + " on 2 nodes");
        takes("  a: {image: hello, mode: global, ports: ['8080:80@host']}\n");
    }
}
