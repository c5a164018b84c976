package belt.model.backup;

import belt.core.RandomId;
import belt.core.Sha256;
import belt.model.NodeId;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.VolumeIdentity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The restore of a {@link RecoveryGroup} of a dead node on another node. The leader carries it out, whoever has requested it.
///
/// @param id differs for each attempt
/// @param hostname that of the dead node
/// @param confirmation the recovery fails unless this one stays valid
/// @param attempt counts the automatic attempts from 1; 0 if an operator has requested the recovery
/// @param error empty unless it has failed
public record VolumeRecovery(
        String id,
        NodeId node,
        String hostname,
        PowerOff confirmation,
        NodeId target,
        List<Part> parts,
        int attempt,
        State state,
        String error) {
    public static final ResourceType<VolumeRecovery> KIND =
            new ResourceType<>(
                    "volume-recovery",
                    VolumeRecovery.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.ADMIN));

    public enum State {
        FAILED,
        FETCHING,
        /// The claims name the restored copies.
        COMMITTED
    }

    /// @param lost the claimed copy on the dead node
    /// @param snapshot null if the volume is recreated
    public record Part(
            String volume, @Nullable VolumeIdentity lost, @Nullable VolumeSnapshot snapshot) {}

    public VolumeRecovery {
        parts = List.copyOf(parts);
    }

    public static VolumeRecovery begin(
            NodeId node,
            String hostname,
            PowerOff confirmation,
            NodeId target,
            List<Part> parts,
            int attempt) {
        return new VolumeRecovery(
                RandomId.next(),
                node,
                hostname,
                confirmation,
                target,
                parts,
                attempt,
                State.FETCHING,
                "");
    }

    /// The name of the resource, which allows one recovery of a group at a time.
    public static String nameOf(NodeId node, List<Part> parts) {
        return node.value() + "." + Sha256.ofText(parts.getFirst().volume()).substring(0, 16);
    }

    public boolean automatic() {
        return attempt > 0;
    }

    public VolumeRecovery failed(String reason) {
        return new VolumeRecovery(
                id, node, hostname, confirmation, target, parts, attempt, State.FAILED, reason);
    }

    public VolumeRecovery committed() {
        return new VolumeRecovery(
                id, node, hostname, confirmation, target, parts, attempt, State.COMMITTED, "");
    }
}
