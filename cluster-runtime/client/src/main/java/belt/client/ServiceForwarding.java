package belt.client;

import belt.client.NetworkFacts.Difference;
import belt.core.json.JsonObject;
import java.util.List;

/// How a node forwards connections to a service: what the leader ordered, and whether the node's kernel has it.
///
/// @param ports published by the service, or on this node alone by one of its tasks
/// @param networks of the service that are on this node
/// @param unsubscribed the IDs of the on-demand networks on which the node does not receive the service; `ingress` for its ports
public record ServiceForwarding(
        List<Port> ports, List<OnNetwork> networks, List<String> unsubscribed) {
    /// The state of an order that is in force. Others are `missing`, `changed` and `taken`.
    public static final String PRESENT = "present";

    /// @param published the port on the node
    /// @param protocol `tcp`, `udp` or `sctp`
    /// @param target the port of the tasks
    /// @param state {@link #PRESENT}, `missing`, `changed`; `taken` if another program has the port
    /// @param targets to which connections are distributed, `10.0.0.5:80`
    public record Port(
            int published, String protocol, int target, String state, List<String> targets) {
        public Port {
            targets = List.copyOf(targets);
        }

        /// `8080/tcp`.
        public String key() {
            return published + "/" + protocol;
        }
    }

    /// @param partial whether the node knows only subsets of the large services there
    /// @param vni its VXLAN identifier
    /// @param port the UDP port of its frames
    /// @param faults what is wrong with the network as a whole
    /// @param virtuals the service's virtual addresses; empty if its name leads to the tasks themselves
    /// @param endpoints the service's tasks, those on other nodes too
    public record OnNetwork(
            String id,
            String name,
            boolean ingress,
            boolean partial,
            long vni,
            long port,
            List<Difference> faults,
            List<Virtual> virtuals,
            List<Endpoint> endpoints) {
        public OnNetwork {
            faults = List.copyOf(faults);
            virtuals = List.copyOf(virtuals);
            endpoints = List.copyOf(endpoints);
        }
    }

    /// @param targets the addresses to which its connections are distributed
    public record Virtual(String address, String state, List<String> targets) {
        public Virtual {
            targets = List.copyOf(targets);
        }
    }

    /// @param task its id
    /// @param address on the network
    /// @param node the address of its node
    /// @param here whether it is on the node that answers
    /// @param serving whether it gets new connections
    /// @param answer on its own node: `accepts` a connection to the service's port, `refuses` it, `pings` if no such port
    ///     is known, `silent`; `takes-datagrams` or `refuses-datagrams` at a UDP port; empty if nobody tried
    public record Endpoint(
            String task,
            String address,
            String node,
            boolean here,
            boolean serving,
            String state,
            String answer) {}

    public ServiceForwarding {
        ports = List.copyOf(ports);
        networks = List.copyOf(networks);
        unsubscribed = List.copyOf(unsubscribed);
    }

    public ServiceForwarding(List<Port> ports, List<OnNetwork> networks) {
        this(ports, networks, List.of());
    }

    static ServiceForwarding of(JsonObject forwarding) {
        return new ServiceForwarding(
                forwarding.objects("Ports").stream()
                        .map(each ->
                                new Port(
                                        Math.toIntExact(each.number("Published")),
                                        each.text("Protocol"),
                                        Math.toIntExact(each.number("Target")),
                                        each.text("State"),
                                        each.texts("Targets")))
                        .toList(),
                forwarding.objects("Networks").stream().map(ServiceForwarding::network).toList(),
                forwarding.texts("Unsubscribed"));
    }

    private static OnNetwork network(JsonObject network) {
        return new OnNetwork(
                network.text("ID"),
                network.text("Name"),
                network.flag("Ingress"),
                network.flag("Partial"),
                network.number("VNI"),
                network.number("Port"),
                network.objects("Faults").stream().map(Difference::of).toList(),
                network.objects("Virtual").stream()
                        .map(each ->
                                new Virtual(
                                        each.text("Address"),
                                        each.text("State"),
                                        each.texts("Targets")))
                        .toList(),
                network.objects("Endpoints").stream()
                        .map(each ->
                                new Endpoint(
                                        each.text("Task"),
                                        each.text("Address"),
                                        each.text("Node"),
                                        each.flag("Here"),
                                        each.flag("Serving"),
                                        each.text("State"),
                                        each.text("Answer")))
                        .toList());
    }
}
