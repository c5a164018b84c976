package belt.core.probe;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A node's part in a round of test requests. All nodes are opened, then all send, then all are closed.
public interface RequestProbe {
    /// Starts temporary listeners and packet captures. They end by themselves if the round is never closed.
    Endpoints open(Round round) throws InterruptedException;

    /// Sends the requests concurrently, and returns their results in the same order.
    List<TestRequest.Result> send(int run, List<TestRequest> requests, Duration timeout)
            throws InterruptedException;

    Evidence close(int run) throws InterruptedException;

    /// Asks the kernel how it routes a packet, and returns the output of `look-up-route.sh`.
    String lookUp(RouteQuery query) throws InterruptedException;

    /// @param run identifies the round
    /// @param self the node's number in it
    /// @param port the UDP port of VXLAN
    /// @param mtu the size of the largest packets between nodes
    /// @param peers the other nodes' addresses by their numbers
    /// @param traced the source ports of the requests to trace through the firewall
    record Round(
            int run,
            int self,
            int port,
            int mtu,
            Map<Integer, String> peers,
            List<Integer> traced) {}

    /// @param listeners where this node answers test requests, and can send them from
    /// @param services the virtual addresses on the listeners' networks
    /// @param ports the published TCP ports that lead to the ingress network
    record Endpoints(List<Endpoint> listeners, List<Endpoint> services, List<Integer> ports) {}

    /// @param network the name of the overlay network, if any
    /// @param external whether it has a route out of the cluster's networks
    record Endpoint(TestRequest.Kind kind, String network, String address, boolean external) {}

    /// @param sightings for each namespace, in the order of their first packets
    /// @param trace the output of `nft monitor trace`; empty if nothing was traced
    /// @param before the output of `read-counters.sh` at the start of a traced round
    /// @param after the same at its end
    record Evidence(List<Sighting> sightings, String trace, String before, String after) {}

    /// @param device the interface on which the packet arrived; empty if the node sends it
    /// @param mark its firewall mark
    record RouteQuery(Header header, String device, long mark) {}
}
