package belt.provision;

import belt.core.kernel.KernelProfile;
import belt.provision.facts.HostFacts;
import belt.templates.NodeFile;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The kernel limits that a machine gets when belt is installed. From then on, beltd keeps them current.
///
/// @param nodes the number of nodes that the cluster has or will have, at least 1
/// @param tasksPerNode how many tasks on other nodes one node may communicate with, counted per node
public record SysctlProfile(int nodes, int tasksPerNode) {
    /// The profile for a cluster with the usual number of tasks.
    public static SysctlProfile ofCluster(int nodes) {
        return new SysctlProfile(nodes, KernelProfile.TASKS_PER_NODE);
    }

    /// The part of the profile that applies to one machine.
    ///
    /// @param dropIn the file's content: all settings that exist on the machine
    /// @param toApply the settings that are too low now
    /// @param notes settings that the machine lacks
    record Fit(Map<String, String> dropIn, Map<String, String> toApply, List<String> notes) {}

    private KernelProfile profile() {
        return KernelProfile.holding(nodes + (long) nodes * tasksPerNode);
    }

    String describe() {
        return profile().describe();
    }

    /// The settings for a machine without known facts: every key.
    List<NodeFile.JoinScript.Setting> unseen() {
        return profile().minimums().entrySet().stream()
                .map(each -> new NodeFile.JoinScript.Setting(each.getKey(), each.getValue(), true))
                .toList();
    }

    /// The keys to read: those of every size.
    static List<String> keys() {
        return List.copyOf(ofCluster(Integer.MAX_VALUE).profile().minimums().keySet());
    }

    /// What a machine needs.
    Fit fit(HostFacts facts) {
        Map<String, String> kernel = KernelModules.valuesOnceLoaded(facts);
        var dropIn = new LinkedHashMap<String, String>();
        var toApply = new LinkedHashMap<String, String>();
        var absent = new ArrayList<String>();
        profile()
                .minimums()
                .forEach((key, minimum) -> {
                    String now = kernel.get(key);
                    if (now == null) {
                        absent.add(key);
                    } else if (isAtLeast(now, minimum)) {
                        dropIn.put(key, now);
                    } else {
                        dropIn.put(key, minimum.toString());
                        toApply.put(key, minimum.toString());
                    }
                });
        return new Fit(
                dropIn,
                toApply,
                absent.isEmpty()
                        ? List.of()
                        : List.of(
                                "these settings must be changed on the machine's host: "
                                        + String.join(", ", absent)));
    }

    /// `fs.file-max` is often 2^63 - 1, and some values are unsigned.
    private static boolean isAtLeast(String now, long minimum) {
        return now.matches("\\d{1,40}")
                && new BigInteger(now).compareTo(BigInteger.valueOf(minimum)) >= 0;
    }
}
