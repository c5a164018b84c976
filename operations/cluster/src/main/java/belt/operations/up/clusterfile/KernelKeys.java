package belt.operations.up.clusterfile;

import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.kernel.KernelPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads the key `kernel` of a cluster file.
final class KernelKeys {
    static final String KEY = "kernel";

    private KernelKeys() {}

    static KernelPolicy read(YamlNode part) {
        Map<String, YamlNode> keys = ClusterFileKeys.KERNEL.entries(part);
        YamlNode automatic = keys.get("automatic");
        YamlNode nodes = keys.get("nodes");
        YamlNode listed = keys.get("minimums");
        var minimums = new HashMap<String, Long>();
        if (listed != null) {
            listed.entries(List.of())
                    .forEach((key, value) ->
                            minimums.put(key, value.read(KernelPolicy::parseMinimum)));
        }
        var policy =
                new KernelPolicy(
                        automatic == null || automatic.read(ClusterFileReader::yesOrNo),
                        nodes == null ? 0 : ClusterFileKeys.KERNEL_NODES.read(nodes),
                        minimums);
        policy.findFault()
                .ifPresent(fault -> {
                    throw part.bad(YamlProblem.BAD_VALUE, fault);
                });
        return policy;
    }
}
