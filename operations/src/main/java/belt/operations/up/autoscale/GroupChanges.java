package belt.operations.up.autoscale;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.applications.relocation.Room;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.machines.machine.MachineOrder;
import belt.operations.machines.node.NodeBundles;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.join.JoinFinish;
import belt.operations.membership.join.JoinRole;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.Group;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.NodeLabels;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.Providers;
import belt.provider.Account;
import belt.provider.Capability;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.ProviderProblem;
import belt.provider.ProviderType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Carries the controller's steps out, with the code and the journal of `belt create --join` and `belt rm`. Each can be cut short anywhere:
/// a creation stays open in the journal, a removal is marked on its nodes. The caller holds the cluster's lock.
final class GroupChanges {
    private static final String COMMAND = "autoscale";
    private static final String DEAD = "dead";
    private static final String IDLE = "idle";

    /// At once: a request names them all.
    private static final int MAX_DRAINED = 50;

    private static final int MAX_REQUESTS = 8;

    private final ClusterContext context;
    private final Progress progress;
    private final Apis apis;
    private final Set<String> vanished;
    private boolean paid;

    /// @param vanished the ids of the machines that their providers no longer have
    GroupChanges(ClusterContext context, Progress progress, Set<String> vanished) {
        this.vanished = vanished;
        this.context = context;
        this.progress = progress;
        this.apis = new AccessWiring(context).apis();
    }

    /// Whether machines were made and then removed, as they did not join.
    boolean paidInVain() {
        return paid;
    }

    static CreateRequest request(ClusterContext context, Group group, List<String> names) {
        ClusterFile.Machines machines = group.machines();
        var labels = new HashMap<>(machines.machineLabels());
        labels.put(MachineLabels.AUTOSCALED, "true");
        return new MachinesWiring(context)
                .creator(Progress.NONE)
                .request(
                        machines.provider(),
                        new MachineCreator.MachineRequest(
                                names,
                                machines.size(),
                                machines.region(),
                                machines.image(),
                                labels,
                                machines.options()));
    }

    void run(GroupStep step) throws InterruptedException {
        switch (step.kind()) {
            case LABEL -> {
                label(step.group(), step.names());
                loadHello(step.names());
            }
            case ADD -> add(step.group(), step.names());
            case REMOVE_DEAD -> remove(mark(step.names(), DEAD));
            case REMOVE_IDLE -> remove(mark(step.names(), IDLE));
            case FINISH_REMOVAL -> remove(step.names());
        }
    }

    private List<NodeSummary> nodes(List<String> names) throws InterruptedException {
        Map<String, NodeSummary> all =
                apis.machineNodes(new MembershipWiring(context).nodeChanges().list()).byName();
        return names.stream().flatMap(name -> Stream.ofNullable(all.get(name))).toList();
    }

    private void change(List<NodeSummary> nodes, UnaryOperator<NodeSpec> change)
            throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        each(nodes, node -> manager.nodes().change(node.id(), change));
    }

    private interface NodeWork {
        void on(NodeSummary node) throws InterruptedException;
    }

    /// Requests that arrive together share an entry of the log.
    private static void each(List<NodeSummary> nodes, NodeWork work) throws InterruptedException {
        List<Fanout.Job<Boolean>> jobs =
                nodes.stream()
                        .map(node ->
                                new Fanout.Job<>(
                                        node.hostname(),
                                        () -> {
                                            work.on(node);
                                            return true;
                                        }))
                        .toList();
        var failed = new AtomicBoolean();
        for (Outcome<Boolean> outcome :
                new Fanout(MAX_REQUESTS)
                        .run(
                                jobs,
                                () -> !failed.get(),
                                each ->
                                        failed.compareAndSet(
                                                false, each instanceof Outcome.Failed))) {
            if (outcome instanceof Outcome.Failed<Boolean>(_, var problem)) {
                throw problem;
            }
        }
    }

    private void label(Group group, List<String> names) throws InterruptedException {
        change(
                nodes(names),
                spec ->
                        spec.withLabels(
                                AppliedNode.merge(spec.labels(), group.machines().labels())));
    }

    private void add(Group group, List<String> wanted) throws InterruptedException {
        ClusterFile.Machines machines = group.machines();
        ProviderType type = Providers.require(machines.provider(), context.environment());
        if (type.can(Capability.TAGS)) {
            context.providers().keepReach(type.name(), machines.options());
        }
        try (MachineProvider provider =
                context.providers().open(type.name(), machines.options(), progress)) {
            CreateRequest request = request(context, group, withinQuota(wanted, provider));
            request =
                    request.withSpec(
                            request.spec()
                                    .withUserData(
                                            context.providers()
                                                    .userData(type, machines.options())));
            request =
                    request.withSpec(
                            new MembershipWiring(context)
                                    .joinUserData(progress)
                                    .of(request, type, machines.options(), JoinRole.WORKER));
            var join = new MembershipWiring(context).joinFinish(progress, JoinRole.WORKER);
            MachineOrder order =
                    new MachinesWiring(context)
                            .operatorAddress()
                            .guarded(
                                    type,
                                    new MachineOrder(
                                            type.name(),
                                            request,
                                            machines.options(),
                                            COMMAND,
                                            join.details()),
                                    true);
            CreationOperations creations = creations();
            CreatePlan plan = creations.plan(order, provider);
            NodeBundles.of(context.environment()).requireFit(plan);
            undoingFailures(
                    group,
                    List.of(),
                    () -> finish(creations.make(order, provider, plan, List.of()), join));
        }
        label(group, wanted);
        loadHello(wanted);
    }

    private static List<String> withinQuota(List<String> wanted, MachineProvider provider)
            throws InterruptedException {
        Account account = provider.check();
        if (account.machineLimit() <= 0 || account.machines() < 0) {
            return wanted;
        }
        if (account.machines() >= account.machineLimit()) {
            throw new BeltException.Refused(
                    ProviderProblem.QUOTA,
                    "the account at "
                            + provider.type().name()
                            + " may have "
                            + account.machineLimit()
                            + " machines, and has them");
        }
        return wanted.subList(
                0, Math.min(wanted.size(), account.machineLimit() - account.machines()));
    }

    private CreationOperations creations() {
        return new MachinesWiring(context)
                .creations(progress, new MembershipWiring(context).finishes(progress)::firstBoot);
    }

    private List<Creation> open(Group group) {
        return creations().open().stream()
                .filter(each -> COMMAND.equals(each.beginning().get("command")))
                .filter(each ->
                        group.machines().names().contains(each.request().names().getFirst()))
                .toList();
    }

    /// Whether a controller has ended in the middle of a creation.
    boolean hasOpenCreations(Group group) {
        return !open(group).isEmpty();
    }

    void resume(Group group) throws InterruptedException {
        for (Creation creation : open(group)) {
            // A machine may have joined, got data and lost its node record in the meantime.
            List<String> withClaims =
                    apis.manager().client().volumes().claims().stream()
                            .map(ClaimSummary::hostname)
                            .filter(creation.request().names()::contains)
                            .toList();
            undoingFailures(
                    group,
                    withClaims,
                    () ->
                            finish(
                                    creations().resume(creation),
                                    new MembershipWiring(context)
                                            .joinFinish(progress, JoinRole.WORKER)));
            loadHello(creation.request().names());
        }
    }

    private void finish(CreationOperations.Made made, JoinFinish join) throws InterruptedException {
        List<Machine> machines = OutcomeSummary.values(made.outcomes());
        new MachineHostKeys(context.cluster()).pin(machines);
        List<Outcome<Machine>> joined = join.run(machines, made.log());
        OutcomeSummary.require(made.outcomes(), "were not made");
        OutcomeSummary.require(joined, "did not join");
        made.endIfAllAre(join.goal());
    }

    interface Work {
        void run() throws InterruptedException;
    }

    /// Nobody will come to look at a machine that has not joined, so it is not left to cost money.
    private void undoingFailures(Group group, List<String> spared, Work work)
            throws InterruptedException {
        try {
            work.run();
        } catch (BeltException e) {
            for (Creation creation : open(group)) {
                Set<String> joined =
                        Stream.concat(
                                        spared.stream(),
                                        nodes(creation.request().names()).stream()
                                                .map(NodeSummary::hostname))
                                .collect(Collectors.toSet());
                new MembershipWiring(context)
                        .joinFinish(progress, JoinRole.WORKER)
                        .revoke(creation.tokens());
                paid |= !creations().rollback(creation, joined).isEmpty();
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
                    new MachinesWiring(context)
                            .provisioning(progress)
                            .withHello(true)
                            .provision(machines(names)),
                    "did not get the image hello");
        }
    }

    private List<Machine> machines(List<String> names) {
        Set<String> wanted = Set.copyOf(names);
        return context.cluster().inventory().machines().stream()
                .filter(machine -> wanted.contains(machine.name()))
                .toList();
    }

    /// They get no further tasks, so that what is found on them afterwards is all.
    private List<String> mark(List<String> names, String why) throws InterruptedException {
        change(
                nodes(names),
                spec ->
                        spec.withLabel(NodeLabels.RETIRING, why)
                                .withAvailability(Availability.PAUSE));
        return names;
    }

    /// The machine goes before the node's record, whose mark tells the next controller what is left to do.
    private void remove(List<String> names) throws InterruptedException {
        List<NodeSummary> marked = nodes(names);
        var going = new ArrayList<>(names);
        // A machine whose node was removed since the decision cannot be asked.
        Set<String> withNode =
                marked.stream().map(NodeSummary::hostname).collect(Collectors.toSet());
        machines(names).stream()
                .filter(machine ->
                        !withNode.contains(machine.name()) && !vanished.contains(machine.id()))
                .forEach(machine -> going.remove(machine.name()));
        try {
            List<NodeSummary> staying = empty(marked);
            keep(staying);
            staying.forEach(node -> going.remove(node.hostname()));
        } catch (BeltException e) {
            keep(marked);
            throw e;
        }
        List<Outcome<Machine>> removed =
                new MachinesWiring(context).remover(progress).delete(machines(going));
        removed.stream()
                .filter(Outcome.Failed.class::isInstance)
                .forEach(each -> going.remove(each.node()));
        each(nodes(going), new MembershipWiring(context).nodeChanges()::remove);
        OutcomeSummary.require(removed, "were not removed");
    }

    /// Moves the tasks away: those of one node at a time.
    ///
    /// @return those that must stay after all: they have come back, or have data, which a task may write as late as its shutdown
    private List<NodeSummary> empty(List<NodeSummary> nodes) throws InterruptedException {
        var room = new Room(apis.manager().client(), nodes);
        List<NodeSummary> going = removable(nodes, room);
        for (NodeSummary node : going) {
            if (node.ready() && !room.isEmpty(node)) {
                new MembershipWiring(context).evacuation().drain(List.of(node));
            }
        }
        // what global services run there gets its time to end
        for (List<NodeSummary> some :
                going.stream()
                        .filter(node -> node.ready() && room.isEmpty(node) && !room.isUnused(node))
                        .gather(Gatherers.windowFixed(MAX_DRAINED))
                        .toList()) {
            new MembershipWiring(context).evacuation().drain(some);
        }
        Set<String> wereUp =
                going.stream()
                        .filter(NodeSummary::ready)
                        .map(NodeSummary::id)
                        .collect(Collectors.toSet());
        // The last report of a node that failed during its drain may be out of date.
        List<NodeSummary> drained =
                nodes(going.stream().map(NodeSummary::hostname).toList()).stream()
                        .filter(node -> node.ready() || !wereUp.contains(node.id()))
                        .toList();
        Set<String> confirmed =
                removable(drained, new Room(apis.manager().client(), drained)).stream()
                        .map(NodeSummary::id)
                        .collect(Collectors.toSet());
        return nodes.stream().filter(node -> !confirmed.contains(node.id())).toList();
    }

    /// Asks the nodes what they hold.
    private List<NodeSummary> removable(List<NodeSummary> nodes, Room room)
            throws InterruptedException {
        Map<String, Machine> existing =
                machines(nodes.stream().map(NodeSummary::hostname).toList()).stream()
                        .filter(machine -> !vanished.contains(machine.id()))
                        .collect(Collectors.toMap(Machine::name, machine -> machine));
        room.read(nodes);
        var guard = new DataGuard(apis.manager().client(), room);
        guard.ask(nodes);
        return nodes.stream()
                .filter(node ->
                        !node.ready()
                                || !node.labels()
                                        .getOrDefault(NodeLabels.RETIRING, "")
                                        .equals(DEAD))
                .filter(node -> guard.findReason(node, existing.get(node.hostname())).isEmpty())
                .toList();
    }

    private void keep(List<NodeSummary> nodes) throws InterruptedException {
        change(
                nodes,
                spec ->
                        spec.withoutLabel(NodeLabels.RETIRING)
                                .withoutLabel(NodeLabels.EVACUATED)
                                .withAvailability(Availability.ACTIVE));
    }
}
