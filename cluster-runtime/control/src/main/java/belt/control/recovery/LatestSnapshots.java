package belt.control.recovery;

import belt.control.ops.HandoverOps;
import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.model.NodeId;
import belt.model.VolumeClaim;
import belt.model.backup.HandoverRequest;
import belt.model.backup.RecoveryGroup;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.Part;
import belt.model.backup.VolumeSnapshot;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.View;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Fills volumes from the snapshots of other volumes that a recovery would use. The sources are only read. Valid only while the view may be read.
public record LatestSnapshots(View view) {
    /// The last complete snapshot of a volume's current data; empty if none is on record.
    public Optional<VolumeSnapshot> find(String source) {
        return findMember(source).map(member -> member.part().snapshot());
    }

    private Optional<RecoveryGroup.Member> findMember(String source) {
        return members(source).filter(member -> member.volume().equals(source)).findFirst();
    }

    /// The volumes that are recovered together with one, including itself.
    private Stream<RecoveryGroup.Member> members(String source) {
        return view.claim(source).flatMap(claim -> view.node(claim.node())).stream()
                .flatMap(node -> new NodeData(view, node).groups().stream())
                .filter(group -> group.volumes().contains(source))
                .flatMap(group -> group.members().stream());
    }

    /// Why {@link #copy} would refuse.
    ///
    /// @param targets the volume to fill, by source volume
    public Optional<String> findObstacle(Map<String, String> targets) {
        if (!view.managers().stream().allMatch(node -> node.description().knowsHandovers())) {
            return Optional.of("a manager needs belt upgrade");
        }
        return new TreeMap<>(targets)
                .entrySet().stream()
                        .flatMap(each ->
                                findObstacle(each.getKey(), each.getValue(), targets.keySet())
                                        .stream())
                        .findFirst();
    }

    private Optional<String> findObstacle(String source, String target, Set<String> sources) {
        if (sources.contains(target)) {
            return Optional.of("volume " + target + " is both a source and a target");
        }
        RecoveryGroup.Member member = findMember(source).orElse(null);
        VolumeSnapshot snapshot = member == null ? null : member.part().snapshot();
        if (member == null || snapshot == null) {
            return Optional.of("no backup of the current data of " + source + " is on record");
        }
        return Optional.ofNullable(member.drop())
                .map(drop -> drop.describe() + ", so a snapshot must be chosen")
                .or(member::findInconsistency)
                .or(() -> Part.findMismatch(source, target))
                .or(() ->
                        members(source)
                                .flatMap(other -> Stream.ofNullable(other.part().snapshot()))
                                .filter(other -> other.capture().equals(snapshot.capture()))
                                .filter(other -> !sources.contains(other.volume()))
                                .findFirst()
                                .map(other ->
                                        "%s was captured together with %s, which has no target"
                                                .formatted(source, other.volume())));
    }

    /// The action that begins the handover. Follow it as the resource of {@link VolumeHandover#KIND} with the name `id`, until
    /// {@link VolumeHandover#hasEnded}. It has succeeded if it is then `COMMITTED` without an error.
    ///
    /// @param id 8 to 25 lowercase letters and digits. The action conflicts if a handover has this id
    /// @param targets the volume to fill, by source volume; not empty. A target may be new. If it is claimed, its data is replaced
    /// @param stack the one that the targets belong to
    /// @param node gets the claims of the targets. The node of the sources is certain to reach their repository
    /// @throws BeltException.Refused if there is an {@link #findObstacle obstacle}
    /// @throws BeltException.Conflict if another handover has one of the targets
    public Action copy(
            String id,
            Map<String, String> targets,
            String stack,
            NodeId node,
            ChangeAuthor author) {
        Optional<String> obstacle = findObstacle(targets);
        if (obstacle.isPresent()) {
            throw new BeltException.Refused(ControlProblem.OUT_OF_SEQUENCE, obstacle.get());
        }
        List<Part> parts =
                new TreeMap<>(targets)
                        .entrySet().stream()
                                .map(each -> part(each.getKey(), each.getValue(), stack))
                                .toList();
        var request = new HandoverRequest(id, node, parts, Map.of(), false);
        return new Action.PutResource(
                VolumeHandover.KIND.encode(id, HandoverOps.begin(view, request, author)), 0);
    }

    private Part part(String source, String target, String stack) {
        RecoveryGroup.Member member = findMember(source).orElseThrow();
        Optional<VolumeClaim> claim = view.claim(target);
        return new Part(
                target,
                claim.map(VolumeClaim::identity).orElse(null),
                member.part().snapshot(),
                claim.map(VolumeClaim::node).orElse(null),
                Objects.requireNonNull(member.job()).name(),
                "",
                stack);
    }
}
