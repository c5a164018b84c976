package belt.control.recovery;

import belt.model.backup.PowerOff;
import belt.model.backup.RecoveryGroup;
import belt.model.backup.VolumeHandover;
import belt.store.Action;
import belt.store.View;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The conditions under which the volumes of a dead node are handed over. They take the place of stopping its tasks.
record RecoveryTerms(View view, VolumeHandover handover, PowerOff confirmation) {
    Optional<String> findViolation() {
        if (!findNode().flatMap(NodeData::findConfirmation).equals(Optional.of(confirmation))) {
            return Optional.of(
                    "node " + handover.hostname() + " has reconnected, or was changed or removed");
        }
        RecoveryGroup group = findGroup().orElse(null);
        if (group == null) {
            return Optional.of("the claims or the backups of the volumes have changed");
        }
        // An older client requests a recovery without this check.
        return group.members().stream()
                .flatMap(each -> each.findInconsistency().stream())
                .findFirst();
    }

    List<SnapshotJobs.Source> sources() {
        return findGroup().orElseThrow().members().stream()
                .filter(member -> member.part().snapshot() != null)
                .map(member ->
                        new SnapshotJobs.Source(
                                member.part(), Objects.requireNonNull(member.job())))
                .toList();
    }

    /// Makes a transaction conflict if the node reconnects before it.
    List<Action> requireUnchanged() {
        return findNode().orElseThrow().requireUnchanged(confirmation);
    }

    private Optional<NodeData> findNode() {
        return view.node(handover.node()).map(node -> new NodeData(view, node));
    }

    private Optional<RecoveryGroup> findGroup() {
        return findNode().stream()
                .flatMap(data -> data.groups().stream())
                .filter(each -> each.parts().equals(handover.parts()))
                .findFirst();
    }
}
