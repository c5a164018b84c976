package belt.engine.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.BeltException;
import belt.engine.EngineProblem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Requests as Docker Engine 20.10 sends them.
class NetworkPluginTest {
    private final List<String> calls = new ArrayList<>();
    private final NetworkPlugin plugin = new NetworkPlugin(new Recorder());

    private final class Recorder implements PluginNetworks {
        @Override
        public void created(String network, Map<String, String> options) {
            calls.add("created " + network + " " + options);
        }

        @Override
        public void deleted(String network) {
            calls.add("deleted " + network);
        }

        @Override
        public String attach(String network, String endpoint, List<String> addresses) {
            if (addresses.contains("10.0.9.9")) {
                throw new BeltException.Conflict(EngineProblem.CONFLICT, "10.0.9.9 is taken");
            }
            calls.add("attach " + network + " " + endpoint + " " + addresses);
            return "02:42:0a:00:00:05";
        }

        @Override
        public Interface interfaceOf(String network, String endpoint) {
            return new Interface("bc" + endpoint, List.of("10.0.0.1", "fd00::1"));
        }

        @Override
        public void detach(String network, String endpoint) {
            calls.add("detach " + network + " " + endpoint);
        }
    }

    private String answer(String method, String body) throws InterruptedException {
        byte[] answer = plugin.answer(method, body.getBytes(StandardCharsets.UTF_8));
        return new String(answer, StandardCharsets.UTF_8);
    }

    @Test
    void saysWhatItIs() throws InterruptedException {
        assertThat(answer("Plugin.Activate", "")).isEqualTo("{\"Implements\":[\"NetworkDriver\"]}");
        assertThat(answer("NetworkDriver.GetCapabilities", ""))
                .isEqualTo("{\"Scope\":\"local\",\"ConnectivityScope\":\"global\"}");
    }

    @Test
    void givesAContainerItsInterface() throws InterruptedException {
        assertThat(
                        answer(
                                "NetworkDriver.CreateNetwork",
                                """
                                {"NetworkID":"n1","Options":{"com.docker.network.enable_ipv6":false,
                                "com.docker.network.generic":{"belt.network":"abc"}},"IPv4Data":[],"IPv6Data":[]}
                                """))
                .isEqualTo("{}");
        assertThat(
                        answer(
                                "NetworkDriver.CreateEndpoint",
                                """
                                {"NetworkID":"n1","EndpointID":"e1","Options":{},
                                "Interface":{"Address":"10.0.0.5/24","AddressIPv6":"fd00::5/64","MacAddress":""}}
                                """))
                .isEqualTo("{\"Interface\":{\"MacAddress\":\"02:42:0a:00:00:05\"}}");
        assertThat(
                        answer(
                                "NetworkDriver.Join",
                                "{\"NetworkID\":\"n1\",\"EndpointID\":\"e1\",\"SandboxKey\":\"/x\"}"))
                .isEqualTo(
                        "{\"InterfaceName\":{\"SrcName\":\"bce1\",\"DstPrefix\":\"eth\"},"
                                + "\"Gateway\":\"10.0.0.1\",\"GatewayIPv6\":\"fd00::1\"}");
        answer("NetworkDriver.Leave", "{\"NetworkID\":\"n1\",\"EndpointID\":\"e1\"}");
        answer("NetworkDriver.DeleteEndpoint", "{\"NetworkID\":\"n1\",\"EndpointID\":\"e1\"}");
        answer("NetworkDriver.DeleteNetwork", "{\"NetworkID\":\"n1\"}");
        assertThat(calls)
                .containsExactly(
                        "created n1 {belt.network=abc}",
                        "attach n1 e1 [10.0.0.5, fd00::5]",
                        "detach n1 e1",
                        "deleted n1");
    }

    @Test
    void appliesTheOptionsOfAnEndpointWhenItJoins() throws InterruptedException {
        answer(
                "NetworkDriver.CreateEndpoint",
                "{\"EndpointID\":\"e1\",\"Options\":{\"belt.interface-prefix\":\"eth1\",\"belt.no-gateway\":\"true\"}}");
        assertThat(answer("NetworkDriver.Join", "{\"EndpointID\":\"e1\"}"))
                .contains("\"DstPrefix\":\"eth1\"", "\"DisableGatewayService\":true");
    }

    @Test
    void tellsTheEngineWhyNot() throws InterruptedException {
        assertThat(
                        answer(
                                "NetworkDriver.CreateEndpoint",
                                "{\"NetworkID\":\"n1\",\"EndpointID\":\"e1\",\"Interface\":{\"Address\":\"10.0.9.9/24\"}}"))
                .isEqualTo("{\"Err\":\"10.0.9.9 is taken\"}");
        assertThat(answer("NetworkDriver.Join", "{")).startsWith("{\"Err\":\"invalid JSON: ");
    }
}
