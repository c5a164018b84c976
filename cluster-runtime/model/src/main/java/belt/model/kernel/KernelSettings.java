package belt.model.kernel;

import belt.model.NodeId;
import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The cluster's kernel settings. The leader derives each node's {@link KernelOrder} from them.
///
/// @param revision increases with every change, and when an admin asks the nodes to try again
/// @param fromFile whether the cluster file has set the policy, which then ends when the file loses its key
/// @param reverted the nodes that keep their original values
/// @param resumed the nodes that are tuned again after a revert
/// @param acknowledged the nodes whose drift was shown to the admin who stored this revision
public record KernelSettings(
        long revision,
        KernelPolicy policy,
        boolean fromFile,
        List<NodeId> reverted,
        List<NodeId> resumed,
        List<NodeId> acknowledged) {
    public static final ResourceType<KernelSettings> KIND =
            new ResourceType<>(
                    "kernel-settings",
                    KernelSettings.class,
                    ResourceAccess.of(Level.READ, Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "kernel";

    public static final KernelSettings DEFAULT =
            new KernelSettings(0, KernelPolicy.DEFAULT, false, List.of(), List.of(), List.of());

    public KernelSettings {
        reverted = List.copyOf(reverted);
        resumed = List.copyOf(resumed);
        acknowledged = List.copyOf(acknowledged);
    }

    /// The next revision.
    public KernelSettings with(KernelPolicy next, boolean ofFile) {
        return new KernelSettings(revision + 1, next, ofFile, reverted, resumed, List.of());
    }

    public KernelSettings acknowledging(List<NodeId> nodes) {
        return new KernelSettings(revision, policy, fromFile, reverted, resumed, nodes);
    }

    /// Whether these settings already are what a cluster file asks for. A file without the key leaves the policy of `belt tune` alone.
    public boolean matchesFile(@Nullable KernelPolicy wanted) {
        return wanted == null ? !fromFile : fromFile && policy.equals(wanted);
    }

    /// The nodes that were reverted or resumed.
    public Map<NodeId, KernelOrder.Mode> modes() {
        var modes = new LinkedHashMap<NodeId, KernelOrder.Mode>();
        resumed.forEach(node -> modes.put(node, KernelOrder.Mode.TUNED));
        reverted.forEach(node -> modes.put(node, KernelOrder.Mode.REVERTED));
        return modes;
    }

    public KernelSettings withModes(Map<NodeId, KernelOrder.Mode> modes) {
        return new KernelSettings(
                revision,
                policy,
                fromFile,
                select(modes, KernelOrder.Mode.REVERTED),
                select(modes, KernelOrder.Mode.TUNED),
                acknowledged);
    }

    private static List<NodeId> select(Map<NodeId, KernelOrder.Mode> modes, KernelOrder.Mode mode) {
        return modes.keySet().stream().filter(node -> modes.get(node) == mode).toList();
    }
}
