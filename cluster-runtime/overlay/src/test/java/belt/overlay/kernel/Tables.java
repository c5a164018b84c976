package belt.overlay.kernel;

import belt.api.NetworkMessage.Backend;
import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.model.Meta;
import belt.model.Network;
import belt.model.Network.Subnet;
import belt.model.NetworkSpec;
import belt.model.NodeId;
import belt.model.Protocol;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Updates as a leader sends them.
final class Tables {
    static final ServiceId WEB = new ServiceId("webwebwebwebwebwebwebwebw");
    static final ServiceId SHELL = new ServiceId("shellshellshellshellshell");
    static final String SHOP = "shopshopshopshopshopshops";
    static final String INGRESS = "ingressingressingressingr";

    private Tables() {}

    static Network network(String id, int vni, boolean ingress, String... ranges) {
        var spec =
                new NetworkSpec(
                        id.substring(0, 4),
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        Map.of(),
                        false,
                        false,
                        ingress,
                        ranges.length > 1,
                        "default",
                        Map.of(),
                        List.of(),
                        "");
        var subnets =
                List.of(ranges).stream()
                        .map(range ->
                                new Subnet(
                                        range,
                                        range.replaceAll("0/24|/64", "1").replace("::1", "::1"),
                                        range,
                                        List.of(),
                                        ""))
                        .toList();
        return new Network(id, new Meta(1, Instant.EPOCH, Instant.EPOCH), spec, vni, subnets);
    }

    static Endpoint endpoint(String network, String id, String host, String... addresses) {
        return new Endpoint(
                new EndpointKey(network, id), 0, host, List.of(addresses), WEB, List.of(), true);
    }

    static NetworkService service(String network, String... virtualAddresses) {
        return new NetworkService(
                new ServiceKey(network, WEB), List.of("web"), List.of(virtualAddresses));
    }

    static MeshPort port(int published, Protocol protocol, int target, boolean hidesClient) {
        return new MeshPort(published, protocol, WEB, target, hidesClient, List.of());
    }

    /// A port of a process that is on its node's own network.
    static MeshPort process(int published, String host, int port) {
        var process = new Backend(new TaskId("x"), new NodeId("y"), host, port);
        return new MeshPort(published, Protocol.TCP, SHELL, port, false, List.of(process));
    }

    static NetworkUpdate full(
            List<Network> networks,
            List<Endpoint> endpoints,
            List<NetworkService> services,
            List<MeshPort> ports,
            List<Gateway> gateways) {
        return new NetworkUpdate(
                true,
                1,
                networks.stream().map(each -> new NetworkDelivery(each, 4789)).toList(),
                List.of(),
                endpoints,
                List.of(),
                services,
                List.of(),
                ports,
                List.of(),
                gateways,
                List.of());
    }

    static NetworkUpdate endpoints(List<Endpoint> changed, List<EndpointKey> removed) {
        return new NetworkUpdate(
                false, 2, List.of(), List.of(), changed, removed, List.of(), List.of(), List.of(),
                List.of(), List.of(), List.of());
    }

    static NetworkUpdate nothing() {
        return full(List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
