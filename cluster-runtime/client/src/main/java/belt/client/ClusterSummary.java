package belt.client;

import belt.core.json.JsonObject;
import belt.model.ClusterSpec;
import belt.model.NodeDescription;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Map;

/// The cluster's settings and CA, without its join tokens.
///
/// @param version of the object
/// @param tls during a CA rotation, the old root and the new issuer
/// @param addressPool the ranges from which networks get their subnets
/// @param subnetSize the prefix length of a new network
public record ClusterSummary(
        String id,
        long version,
        ClusterSpec spec,
        NodeDescription.TlsInfo tls,
        boolean rotatingCa,
        List<String> addressPool,
        int subnetSize) {
    static ClusterSummary of(JsonObject json) {
        return new ClusterSummary(
                json.text("ID"),
                json.number("Version", "Index"),
                Specs.decode(SpecCodec.CLUSTER, json.object("Spec")),
                ApiValues.tls(json.object("TLSInfo")),
                json.flag("RootRotationInProgress"),
                json.texts("DefaultAddrPool"),
                (int) json.number("SubnetSize"));
    }

    public Map<String, String> labels() {
        return spec.labels();
    }
}
