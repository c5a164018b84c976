package belt.operations.applications.object;

import belt.model.Availability;
import belt.model.NetworkSpec;
import belt.model.NodeSpec;
import belt.model.ServiceSpec;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The desired objects of a cluster, by name. Services refer to secrets and configs by name.
///
/// @param nodes by host name
public record ClusterObjects(
        Map<String, NetworkSpec> networks,
        Map<String, ServiceSpec> services,
        Map<String, NodeSettings> nodes) {
    /// @param labels are added to those of the node
    /// @param availability null to keep it
    public record NodeSettings(Map<String, String> labels, @Nullable Availability availability) {
        NodeSpec applyTo(NodeSpec spec) {
            var all = new HashMap<>(spec.labels());
            all.putAll(labels);
            return spec.withLabels(all)
                    .withAvailability(availability == null ? spec.availability() : availability);
        }
    }
}
