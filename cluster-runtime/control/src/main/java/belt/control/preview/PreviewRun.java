package belt.control.preview;

import belt.control.volume.BindVolumes;
import belt.control.volume.VolumeLocations;
import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.deploy.request.DeploymentStep;
import belt.model.placement.Requirements;
import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.model.preview.Proposal.Fate;
import belt.model.preview.Proposal.Step;
import belt.model.preview.ServiceChanges;
import belt.store.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes the steps of one proposal in a {@link ClusterCopy}. A step for a node or service that is gone has no effect.
final class PreviewRun {
    private final ClusterCopy copy;
    private final View view;
    private final Proposal proposal;
    private final LeftData data;
    private final ClaimPolicy claims;
    private final Evictions evictions;
    private final ServiceChanges changes;
    private final TrialWrites writes;
    private final FirstNodes firstNodes;
    private final boolean movesTasks;

    // since the tasks last moved
    private final Set<NodeId> affected = new LinkedHashSet<>();
    private final Set<NodeId> opened = new LinkedHashSet<>();
    private final Map<NodeId, Fate> evacuated = new LinkedHashMap<>();

    PreviewRun(
            ClusterCopy copy,
            Proposal proposal,
            ServiceChanges changes,
            TrialWrites writes,
            FirstNodes firstNodes) {
        this.copy = copy;
        this.proposal = proposal;
        this.changes = changes;
        this.writes = writes;
        this.firstNodes = firstNodes;
        movesTasks = ClusterCopy.mayMoveTasks(proposal);
        view = copy.view();
        Map<String, ServiceSpec> present = changes.current();
        data = new LeftData(copy, present, proposal.movesVolumes());
        claims = new ClaimPolicy(copy, present, data, proposal.reassignsClaims());
        evictions = new Evictions(copy, data);
    }

    void apply(Step step) {
        switch (step) {
            case Step.PutService(var spec, var write) -> {
                Service before =
                        write == Proposal.Write.CREATE
                                ? null
                                : view.serviceByName(spec.name()).orElse(null);
                writes.put(before, spec, write);
                noteAffected(spec);
            }
            case Step.Deploy deploy -> deploy.steps().forEach(each -> apply(deploy.stack(), each));
            case Step.MoveVolume _ -> {}
            case Step.RemoveService(var name) -> view.serviceByName(name).ifPresent(writes::remove);
            case Step.ReleaseClaim(var volume) -> writes.release(volume);
            case Step.RestoreVolume(var volume) -> {
                data.recreate(volume);
                view.claim(volume).ifPresent(copy::forget);
            }
            case Step.SetNode(var id, var spec) ->
                    view.node(id).ifPresent(node -> setNode(node, spec));
            case Step.Join machine -> opened.add(copy.join(machine));
            case Step.Evacuate(var id, var fate) ->
                    view.node(id).ifPresent(_ -> evacuated.put(id, fate));
            case Step.Settle _ -> settle();
        }
    }

    private void apply(String stack, DeploymentStep step) {
        writes.apply(stack, step);
        step.deployed().ifPresent(this::noteAffected);
        if (step instanceof DeploymentStep.PlaceClaim(var volume)) {
            firstNodes.request(volume);
        }
    }

    /// Lets the tasks move, and start if the proposal is for a dry run.
    Preview forecast() {
        if (movesTasks) {
            settle();
        }
        var findings = new ArrayList<>(chooseNodes().findings());
        if (proposal.dryRun() && !proposal.provisional()) {
            Set<String> stranded =
                    evictions.stranded().stream()
                            .map(Preview.Stranded::service)
                            .collect(Collectors.toSet());
            findings.addAll(
                    new NewTasks(copy, changes.current())
                            .place(
                                    deployed()
                                            .filter(each -> !stranded.contains(each.spec().name()))
                                            .toList()));
        }
        return new Preview(
                data.left(),
                evictions.stranded(),
                claims.reassignments(),
                claims.conflicts(),
                data.disks(),
                findings);
    }

    /// The part of {@link #forecast} that a confirmed deployment needs.
    Preview chooseNodes() {
        if (proposal.intent() == Proposal.Intent.PLACEMENT || proposal.provisional()) {
            return Preview.NONE;
        }
        firstNodes.choose(deployed().toList());
        return Preview.NONE.withFindings(
                changes.background().declared() ? firstNodes.warnings() : List.of());
    }

    private Stream<Service> deployed() {
        return changes.stored().stream()
                .map(ServiceSpec::name)
                .distinct()
                .flatMap(name -> view.serviceByName(name).stream());
    }

    /// Notes the nodes that a stored spec may have to leave.
    private void noteAffected(ServiceSpec spec) {
        if (!movesTasks) {
            return;
        }
        var volumes = new ServiceVolumes(spec);
        view.claims().stream()
                .filter(claim -> volumes.uses(claim.volume()))
                .forEach(claim -> affected.add(claim.node()));
        ServiceSpec before = changes.current().get(spec.name());
        if (before != null && !before.task().placement().equals(spec.task().placement())) {
            view.serviceByName(spec.name()).stream()
                    .flatMap(service -> copy.liveTasks(service).stream())
                    .filter(task -> task.number() != 0)
                    .forEach(task -> affected.add(Objects.requireNonNull(task.nodeId())));
        }
    }

    private void setNode(Node node, NodeSpec spec) {
        boolean drains = spec.availability() == Availability.DRAIN;
        Node changed = node.withSpec(spec).withRole(spec.role(), node.manager());
        copy.put(changed, node.status().state());
        if (drains) {
            evacuated.putIfAbsent(node.id(), Fate.DRAINED);
        } else if (accepts(changed)) {
            affected.add(node.id());
            opened.add(node.id());
        }
    }

    private void settle() {
        affected.addAll(evacuated.keySet());
        List<Node> nodes = affected.stream().flatMap(id -> view.node(id).stream()).toList();
        List<Node> remaining = view.nodes().stream().filter(node -> !leaves(node)).toList();
        List<Node> returning = remaining.stream().filter(PreviewRun::accepts).toList();
        data.noteClaims();
        nodes.stream().filter(node -> evacuated.containsKey(node.id())).forEach(this::close);
        // Global services and tasks that wait already are the first to use new room.
        opened.forEach(this::startGlobalServices);
        List<Long> displaced = copy.scheduler().run();

        var stage = new Stage(Map.copyOf(evacuated), remaining, returning, copy.usableNodes());
        for (Node node : nodes) {
            if (leaves(node)) {
                data.abandon(node, remaining);
                evictions.abandon(node, remaining);
            }
            if (!proposal.movesVolumes()) {
                claims.settle(node, stage);
            } else if (stage.evacuates(node)) {
                data.claimsOn(node).forEach(copy::forget);
            }
        }
        evictions.move(nodes, displaced, stage);

        opened.clear();
        for (Node node : nodes) {
            if (evacuated.get(node.id()) == Fate.RETURNS) {
                copy.put(
                        node.withSpec(node.spec().withAvailability(Availability.ACTIVE)),
                        NodeState.READY);
                opened.add(node.id());
            }
        }
        data.describeDisks();
        affected.clear();
        evacuated.clear();
    }

    /// Also if it is rebooting.
    private static boolean accepts(Node node) {
        return node.takesTasks() && node.status().state() == NodeState.READY;
    }

    private boolean leaves(Node node) {
        return evacuated.getOrDefault(node.id(), Fate.DRAINED).leavesCluster();
    }

    private void close(Node node) {
        Fate fate = evacuated.get(node.id());
        if (fate == Fate.DELETED) {
            data.delete(node);
        }
        if (fate != Fate.STOPPED) {
            copy.put(
                    node.withSpec(node.spec().withAvailability(Availability.DRAIN)),
                    node.status().state());
            return;
        }
        copy.put(node, NodeState.DOWN);
        data.claimsOn(node).stream()
                .filter(claim -> BindVolumes.isAbandoned(view, claim))
                .forEach(claim -> data.recreate(claim.volume()));
    }

    private void startGlobalServices(NodeId id) {
        Node node = copy.node(id);
        Set<ServiceId> there =
                view.tasksOn(id).stream()
                        .filter(VolumeLocations::isLive)
                        .map(Task::serviceId)
                        .collect(Collectors.toSet());
        for (Service service : view.services()) {
            ServiceSpec spec = service.spec();
            if (node.usable()
                    && spec.global()
                    && !spec.stopped()
                    && !there.contains(service.id())
                    && !ClusterCopy.isPlain(spec)
                    && Requirements.of(spec).permits(copy.candidate(node))) {
                var _ = copy.addTask(service, 0, id);
            }
        }
    }
}
