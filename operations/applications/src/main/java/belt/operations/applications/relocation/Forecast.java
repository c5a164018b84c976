package belt.operations.applications.relocation;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.Availability;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.placement.HostFacts;
import belt.model.preview.Background;
import belt.model.preview.Proposal;
import belt.model.preview.Proposal.Fate;
import belt.model.preview.Proposal.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Describes a change to the leader, which plays it through to find its refusals and risks, the data that stays behind, and the tasks
/// that have no other place.
/// Changes nothing. Not thread-safe.
///
/// ```java
/// Relocation relocation = Forecast.of(client).drain(nodes).result();
/// ```
public final class Forecast {
    private final ClusterClient client;
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> nodes = new HashSet<>();
    private boolean changesServices;
    private boolean movesVolumes;
    private boolean reassignsClaims;
    private Proposal.Intent intent = Proposal.Intent.PLACEMENT;
    private Background background = Background.NONE;
    private boolean dryRun;
    private boolean provisional;

    private Forecast(ClusterClient client) {
        this.client = client;
    }

    /// @param client a manager's
    public static Forecast of(ClusterClient client) {
        return new Forecast(client);
    }

    /// Nodes lose their tasks, and stay in the cluster.
    public Forecast drain(Collection<NodeSummary> those) {
        return evacuate(those, _ -> Fate.DRAINED);
    }

    /// Nodes go down.
    public Forecast stop(Collection<NodeSummary> those) {
        return evacuate(those, _ -> Fate.STOPPED);
    }

    /// Nodes leave the cluster.
    public Forecast remove(Collection<NodeSummary> those) {
        return evacuate(those, _ -> Fate.REMOVED);
    }

    /// Nodes leave the cluster, and their machines are deleted.
    public Forecast delete(Collection<NodeSummary> those) {
        return evacuate(those, _ -> Fate.DELETED);
    }

    /// Groups of nodes lose their tasks one after the other, and each is back before the next one.
    ///
    /// @param availability what a node has when it is back
    public Forecast inTurn(
            List<List<NodeSummary>> groups, Function<NodeSummary, Availability> availability) {
        for (List<NodeSummary> group : groups) {
            evacuate(
                            group,
                            node ->
                                    availability.apply(node) == Availability.ACTIVE
                                            ? Fate.RETURNS
                                            : Fate.DRAINED)
                    .settle();
        }
        return this;
    }

    private Forecast evacuate(Collection<NodeSummary> those, Function<NodeSummary, Fate> fate) {
        for (NodeSummary node : those) {
            nodes.add(node.hostname());
            steps.add(new Step.Evacuate(new NodeId(node.id()), fate.apply(node)));
        }
        return this;
    }

    /// A node gets another spec.
    public Forecast change(NodeSummary node, NodeSpec spec) {
        nodes.add(node.hostname());
        return add(new Step.SetNode(new NodeId(node.id()), spec));
    }

    /// A machine joins.
    public Forecast join(String name, boolean manager, Map<String, String> labels, HostFacts host) {
        return add(new Step.Join(name, manager ? Role.MANAGER : Role.WORKER, labels, host));
    }

    /// These claimed volumes are restored from backups on another node.
    public Forecast restoring(List<String> volumes) {
        volumes.forEach(volume -> add(new Step.RestoreVolume(volume)));
        return this;
    }

    /// See {@link Proposal#movesVolumes}.
    public Forecast movingVolumes(boolean moves) {
        movesVolumes = moves;
        return this;
    }

    /// See {@link Proposal#reassignsClaims}.
    public Forecast reassigningClaims() {
        reassignsClaims = true;
        return this;
    }

    /// The steps for services are judged as their requests would be.
    public Forecast judging(Proposal.Intent other, Background known) {
        intent = other;
        background = known;
        return this;
    }

    /// See {@link Proposal#dryRun}.
    public Forecast asDryRun(boolean dry) {
        dryRun = dry;
        return this;
    }

    /// See {@link Proposal#provisional}.
    public Forecast provisional(boolean changes) {
        provisional = changes;
        return this;
    }

    public Forecast moveVolume(String volume, NodeSummary target) {
        return add(new Step.MoveVolume(volume, new NodeId(target.id())));
    }

    /// A service is created.
    public Forecast addService(ServiceSpec spec) {
        return put(spec, Proposal.Write.CREATE);
    }

    /// The service of this name gets another spec.
    public Forecast changeService(ServiceSpec spec) {
        return put(spec, Proposal.Write.UPDATE);
    }

    /// A service returns to its previous spec, which is this one.
    public Forecast rollBack(ServiceSpec previous) {
        return put(previous, Proposal.Write.ROLLBACK);
    }

    private Forecast put(ServiceSpec spec, Proposal.Write write) {
        changesServices = true;
        return add(new Step.PutService(spec.withRegistryAuth(null), write));
    }

    /// A service is removed: its tasks need no place.
    public Forecast removeService(String name) {
        return add(new Step.RemoveService(name));
    }

    /// The tasks move for the changes so far; further changes happen after that.
    public Forecast settle() {
        return add(new Step.Settle());
    }

    private Forecast add(Step step) {
        steps.add(step);
        return this;
    }

    /// Whether the changes so far can evict a task. If not, joining machines make no difference.
    public boolean mayEvict() {
        return changesServices || !nodes.isEmpty();
    }

    /// @throws BeltException.Refused if the managers have to be upgraded first
    public Relocation result() {
        return findResult().orElseThrow(Forecast::tooOld);
    }

    /// The result if deployments follow the changes so far, which stay as they are.
    ///
    /// @throws BeltException.Refused as {@link #result}, unless nothing changes
    public Relocation deploying(List<Step> deployments, boolean reverts, Background known) {
        boolean changes = mayEvict() || !deployments.isEmpty();
        if (!changes && known.unchanged().isEmpty()) {
            return Relocation.NONE;
        }
        Optional<Relocation> result =
                ask(
                        new Proposal(
                                Stream.concat(steps.stream(), deployments.stream()).toList(),
                                movesVolumes,
                                reassignsClaims && changes,
                                reverts ? Proposal.Intent.REVERT : Proposal.Intent.CHANGE,
                                known,
                                dryRun,
                                provisional));
        return changes ? result.orElseThrow(Forecast::tooOld) : result.orElse(Relocation.NONE);
    }

    private static BeltException tooOld() {
        return new BeltException.Refused(
                        ClientProblem.NOT_UNDERSTOOD,
                        "the managers' beltd is too old to check this change")
                .withDetail("nothing was changed; upgrade the cluster first")
                .withRemedy("belt upgrade");
    }

    /// For changes of nodes that an upgrade or a repair needs: managers that have yet to be upgraded leave the result in doubt.
    public Relocation resultOrDoubt() {
        boolean removes =
                steps.stream()
                        .anyMatch(step ->
                                step instanceof Step.Evacuate(_, var fate) && fate.leavesCluster());
        return findResult()
                .orElseGet(() ->
                        Relocation.unknown(
                                nodes,
                                "the managers have yet to be upgraded"
                                        + (removes
                                                ? "; reassign the claims of removed nodes with belt volume move --no-copy VOLUME NODE"
                                                : "")));
    }

    private Optional<Relocation> findResult() {
        return mayEvict() || (intent != Proposal.Intent.PLACEMENT && !steps.isEmpty())
                ? ask(
                        new Proposal(
                                steps,
                                movesVolumes,
                                reassignsClaims,
                                intent,
                                background,
                                dryRun,
                                provisional))
                : Optional.of(Relocation.NONE);
    }

    private Optional<Relocation> ask(Proposal proposal) {
        return client.services().preview(proposal).map(preview -> new Relocation(preview, ""));
    }
}
