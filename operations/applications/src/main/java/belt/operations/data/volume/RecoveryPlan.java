package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Durations;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.backup.BackupStatus;
import belt.model.backup.RecoveryGroup;
import belt.model.backup.VolumeSnapshot;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the replacement of a node restores from backups. It is empty unless the node is down.
///
/// @param groups those that the leader can restore
/// @param warnings about the other volumes that have backups
/// @param to the name of the machine that gets the volumes
/// @param assumeOff whether the operator vouches that the old machine is off, should its provider be unable to tell
public record RecoveryPlan(
        NodeSummary node,
        List<RecoveryGroup> groups,
        List<String> warnings,
        String to,
        boolean assumeOff) {

    public static RecoveryPlan of(
            ClusterClient manager, NodeSummary node, String to, boolean assumeOff) {
        var groups = new ArrayList<RecoveryGroup>();
        var warnings = new ArrayList<String>();
        if (node.state() == NodeState.DOWN) {
            for (RecoveryGroup group :
                    RecoveryGroup.of(
                            manager.volumes().claims().stream()
                                    .filter(claim -> claim.nodeId().equals(node.id()))
                                    .collect(
                                            Collectors.toMap(
                                                    ClaimSummary::volume,
                                                    claim ->
                                                            Optional.ofNullable(claim.identity()))),
                            manager.services().list().stream().map(ServiceSummary::spec).toList(),
                            volume -> manager.resources().find(BackupStatus.KIND, volume),
                            manager.volumes()
                                    .reported()
                                    .getOrDefault(node.id(), NodeVolumes.NONE))) {
                Optional<String> obstacle = group.findObstacle();
                if (obstacle.isEmpty()) {
                    groups.add(group);
                } else {
                    group.members().stream()
                            .filter(member -> member.job() != null)
                            .forEach(member ->
                                    warnings.add(
                                            "volume %s is not restored, because %s; afterwards, run: belt volume restore %s %s"
                                                    .formatted(
                                                            member.volume(),
                                                            obstacle.get(),
                                                            member.volume(),
                                                            to)));
                }
            }
        }
        return new RecoveryPlan(node, groups, warnings, to, assumeOff);
    }

    private Stream<RecoveryGroup.Member> members() {
        return groups.stream().flatMap(group -> group.members().stream());
    }

    public List<String> volumes() {
        return members().map(RecoveryGroup.Member::volume).toList();
    }

    public List<PlannedChange> planned(Instant now) {
        return members()
                .map(member ->
                        PlannedChange.update(
                                "volume", member.volume(), describe(member.part().snapshot(), now)))
                .toList();
    }

    private Phrase describe(@Nullable VolumeSnapshot snapshot, Instant now) {
        if (snapshot == null) {
            return Phrase.of(
                    "volume.recover-recreate", "has no snapshot, and is recreated on {0}", to);
        }
        Duration age =
                Duration.ofSeconds(Math.max(0, Duration.between(snapshot.time(), now).toSeconds()));
        return Phrase.of(
                "volume.recover",
                "restored on {0} from snapshot {1}, {2} old",
                to,
                snapshot.shortId(),
                Phrase.note(Durations.text(age)));
    }

    /// What the operator has to accept.
    List<String> losses() {
        return members()
                .flatMap(member ->
                        Optional.ofNullable(member.part().snapshot())
                                .map(snapshot ->
                                        "writes to "
                                                + member.volume()
                                                + " after "
                                                + snapshot.time().truncatedTo(ChronoUnit.SECONDS)
                                                + " are lost")
                                .or(() ->
                                        Optional.of("all data in " + member.volume() + " is lost")
                                                .filter(_ -> member.unprotected()))
                                .stream())
                .toList();
    }

    /// As in a restore, an anonymous volume without a backup job is filled from its image again.
    ///
    /// @throws BeltException.Refused if a service would start with another volume empty
    public void requireSnapshots() {
        List<String> empty =
                members()
                        .filter(member ->
                                member.unprotected()
                                        && (member.job() != null
                                                || !AnonymousVolumes.isAnonymous(member.volume())))
                        .map(RecoveryGroup.Member::volume)
                        .toList();
        if (!empty.isEmpty()) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "volume "
                                    + Risks.named(empty)
                                    + " has no snapshot, so its data is only on "
                                    + node.hostname())
                    .withDetail("bring that node back, or continue without this data")
                    .withRemedy(
                            "belt node replace --allow-empty "
                                    + (assumeOff ? "--assume-off " : "")
                                    + node.hostname()
                                    + " "
                                    + to);
        }
    }
}
