package belt.client;

import belt.core.json.JsonObject;
import belt.model.NetworkSpec;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Map;

/// A network.
///
/// @param id its id
/// @param name its name
/// @param scope `swarm` for those of the cluster, `local` for those of one node
/// @param driver `overlay`, `bridge`, …
/// @param labels its labels
/// @param document the API's whole object
public record NetworkSummary(
        String id,
        String name,
        String scope,
        String driver,
        Map<String, String> labels,
        JsonObject document)
        implements ServiceResource {
    /// The scope of networks that tasks on all nodes can share.
    public static final String SWARM = "swarm";

    public NetworkSummary {
        labels = Map.copyOf(labels);
    }

    public static NetworkSummary of(JsonObject network) {
        return new NetworkSummary(
                network.text("Id"),
                network.text("Name"),
                network.text("Scope"),
                network.text("Driver"),
                network.textMap("Labels"),
                network);
    }

    /// Whether it belongs to the cluster, not to one node.
    public boolean swarm() {
        return scope.equals(SWARM);
    }

    /// The subnets that the network's creator chose; older managers report none.
    public List<String> requestedSubnets() {
        return document.texts("BeltRequestedSubnets");
    }

    /// Without the VXLAN segment and the subnets that the cluster has assigned.
    public NetworkSpec requestedSpec() {
        NetworkSpec spec = spec();
        return spec.withoutAllocations()
                .withRanges(
                        spec.ranges().stream()
                                .filter(range ->
                                        requestedSubnets().contains(range.subnet())
                                                || !range.reserved().isEmpty())
                                .toList());
    }

    /// Includes the subnets and options that the cluster has assigned.
    public NetworkSpec spec() {
        return Specs.decode(SpecCodec.NETWORK, document);
    }
}
