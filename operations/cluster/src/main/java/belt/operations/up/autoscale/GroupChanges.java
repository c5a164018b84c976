package belt.operations.up.autoscale;

import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.model.state.GroupAction;
import belt.operations.access.api.Apis;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.machines.machine.MachineOrder;
import belt.operations.machines.node.NodeBundles;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.join.JoinFinish;
import belt.operations.up.clusterfile.Group;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.state.ClusterState;
import belt.provider.CreatePlan;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Carries the controller's steps out, with the code and the journal of `belt create --join` and `belt rm`. Each can be cut short anywhere:
/// a creation stays open in the journal, a removal is marked on its nodes. The caller holds the cluster's lock.
public final class GroupChanges {
    private final ClusterState cluster;
    private final Apis apis;
    private final GroupMembers members;
    private final GroupOrders orders;
    private final GroupRemoval removal;
    private final Supplier<CreationOperations> creations;
    private final Supplier<JoinFinish> joins;
    private final NodeProvisioning provisioning;
    private final NodeBundles bundles;
    private boolean paid;

    public GroupChanges(
            ClusterState cluster,
            Apis apis,
            GroupMembers members,
            GroupOrders orders,
            GroupRemoval removal,
            Supplier<CreationOperations> creations,
            Supplier<JoinFinish> joins,
            NodeProvisioning provisioning,
            NodeBundles bundles) {
        this.cluster = cluster;
        this.apis = apis;
        this.members = members;
        this.orders = orders;
        this.removal = removal;
        this.creations = creations;
        this.joins = joins;
        this.provisioning = provisioning;
        this.bundles = bundles;
    }

    /// Whether machines were made and then removed, as they did not join.
    boolean paidInVain() {
        return paid;
    }

    void run(GroupStep step) throws InterruptedException {
        switch (step.kind()) {
            case LABEL -> {
                members.label(step.group(), step.names());
                loadHello(step.names());
            }
            case ADD -> add(step.group(), step.names());
            case REMOVE_DEAD -> removal.removeDead(step.names());
            case REMOVE_IDLE -> removal.removeIdle(step.names());
            case FINISH_REMOVAL -> removal.remove(step.names());
        }
    }

    /// How many machines of an addition have joined, or of a removal are gone. A failed step may have done a part.
    int completed(GroupStep step) throws InterruptedException {
        int nodes = members.nodes(step.names()).size();
        return step.kind() == GroupAction.ADD
                ? nodes
                : step.names().size() - Math.max(nodes, members.machines(step.names()).size());
    }

    /// Those of these machines whose nodes take tasks.
    List<String> serving(List<String> names) throws InterruptedException {
        return members.names(members.nodes(names).stream().filter(GroupSurvey::serves).toList());
    }

    private void add(Group group, List<String> wanted) throws InterruptedException {
        try (MachineProvider provider = orders.open(group)) {
            JoinFinish join = joins.get();
            MachineOrder order = orders.order(group, wanted, provider, join);
            CreationOperations operations = creations.get();
            CreatePlan plan = operations.plan(order, provider);
            bundles.requireFit(plan);
            undoingFailures(
                    group,
                    List.of(),
                    () -> finish(operations.make(order, provider, plan, List.of()), join));
        }
        members.label(group, wanted);
        members.markEngines(group, wanted);
        loadHello(wanted);
    }

    private List<Creation> open(Group group) {
        return creations.get().open().stream()
                .filter(each -> GroupOrders.COMMAND.equals(each.beginning().get("command")))
                .filter(each ->
                        group.machines().names().contains(each.request().names().getFirst()))
                .toList();
    }

    /// Whether a controller has ended in the middle of a creation.
    boolean hasOpenCreations(Group group) {
        return !open(group).isEmpty();
    }

    /// Finishes the machines that were bought and cancels the others. The next round orders what is still needed, within the current settings, bounds and budget.
    void resume(Group group) throws InterruptedException {
        for (Creation creation : open(group)) {
            // A machine may have joined, got data and lost its node record in the meantime.
            undoingFailures(group, members.withClaims(), () -> finishBought(creation));
            loadHello(creation.request().names());
        }
    }

    private void finishBought(Creation creation) throws InterruptedException {
        CreationOperations operations = creations.get();
        operations.cancel(creation, creation.names());
        if (creation.ended()) {
            joins.get().revoke(creation.tokens());
        } else {
            finish(operations.resume(creation), joins.get());
        }
    }

    private void finish(CreationOperations.Made made, JoinFinish join) throws InterruptedException {
        List<Machine> machines = OutcomeSummary.values(made.outcomes());
        new MachineHostKeys(cluster).pin(machines);
        List<Outcome<Machine>> joined = join.run(machines, made.log());
        OutcomeSummary.require(made.outcomes(), "were not created");
        OutcomeSummary.require(joined, "did not join");
        made.endIfAllAre(join.goal());
    }

    /// Nobody will come to look at a machine that has not joined, so it is not left to cost money.
    private void undoingFailures(Group group, List<String> spared, Exclusive.Action work)
            throws InterruptedException {
        try {
            work.run();
        } catch (BeltException e) {
            for (Creation creation : open(group)) {
                Set<String> joined =
                        Stream.concat(
                                        spared.stream()
                                                .filter(creation.request().names()::contains),
                                        members
                                                .names(members.nodes(creation.request().names()))
                                                .stream())
                                .collect(Collectors.toSet());
                joins.get().revoke(creation.tokens());
                paid |= !creations.get().rollback(creation, joined).isEmpty();
            }
            throw e;
        }
    }

    /// The image `hello` is in no registry. A manager has neither the image nor a way to log in.
    private void loadHello(List<String> names) throws InterruptedException {
        if (apis.findOwnNode().isEmpty()
                && apis.manager().client().services().list().stream()
                        .map(ServiceSummary::image)
                        .anyMatch(HelloSource::makes)) {
            OutcomeSummary.require(
                    provisioning.withHello(true).provision(members.machines(names)),
                    "did not receive the hello image");
        }
    }
}
