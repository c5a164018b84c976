package belt.operations.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.CoreProblem;
import belt.operations.Progress;
import belt.operations.api.Apis;
import belt.operations.api.MachineNodes;
import belt.operations.api.NodeSelection;
import belt.operations.api.Polling;
import belt.operations.cluster.ClusterContext;
import belt.operations.invocation.Risk;
import belt.operations.invocation.Risks;
import belt.operations.service.Convergence;
import belt.operations.ssh.ClusterSsh;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Carries out moves of volumes: copies while their tasks run, stops them, copies the rest, and lets them start on the other node. The old
/// data is removed last, when the copy is compared, on the disk and claimed.
public final class VolumeMover {
    private final ClusterContext context;
    private final Apis apis;

    public VolumeMover(ClusterContext context) {
        this.context = context;
        this.apis = Apis.of(context);
    }

    /// Volumes of one task move in one stop.
    public void run(List<VolumeMove> moves) throws InterruptedException {
        var done = new HashSet<String>();
        for (VolumeMove move : moves) {
            List<ClaimedVolume> all = ClaimedVolume.list(apis.manager().client());
            ClaimedVolume now = ClaimedVolume.require(all, move.volume().name());
            if (!done.contains(now.name())) {
                List<ClaimedVolume> group = VolumeMove.together(all, now);
                run(group, requireNode(move.to()));
                group.forEach(each -> done.add(each.name()));
            }
        }
    }

    /// Gives the claim to another node, and copies nothing. Tasks on the old node are stopped.
    public void claim(ClaimedVolume volume, NodeSummary target) throws InterruptedException {
        if (volume.reachable()) {
            whileStopped(
                    List.of(volume),
                    NodeSelection.one(context, volume.claim().hostname()),
                    target,
                    () -> {});
        } else {
            apis.changes(apis.manager().client()).putClaim(volume.claim(), target, false);
        }
    }

    /// Gives claims to a node without copying: their tasks get whatever it has under these names.
    public void claim(List<ClaimedVolume> volumes, NodeSummary target) throws InterruptedException {
        new VolumeHandover(context, volumes, target).run(Map::of);
    }

    private NodeSummary requireNode(String name) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        return MachineNodes.find(manager.nodes(), name).orElseGet(() -> manager.requireNode(name));
    }

    private void run(List<ClaimedVolume> group, NodeSummary target) throws InterruptedException {
        group.forEach(each -> new VolumeMove(each, target.hostname()).check());
        NodeSummary source = group.getFirst().node().orElseThrow();
        if (source.id().equals(target.id())) {
            return;
        }
        Machine from = NodeSelection.one(context, source.hostname());
        Machine to = NodeSelection.one(context, target.hostname());
        SshClient ssh = new ClusterSsh(context).client(List.of(from, to));
        try (SshSession reading = ssh.connect(ClusterSsh.target(from));
                SshSession writing = ssh.connect(ClusterSsh.target(to))) {
            var copies = new ArrayList<VolumeCopy>();
            try {
                for (ClaimedVolume volume : group) {
                    Optional<JsonObject> there = apis.of(from).findVolume(volume.name());
                    if (there.isPresent()) { // else no task has come so far as to make it
                        copies.add(
                                new VolumeCopy(
                                        volume.name(),
                                        folder(reading, there.get()),
                                        emptyFolder(writing, to, there.get()),
                                        context.out()));
                        context.out()
                                .say(
                                        "copying volume "
                                                + volume.name()
                                                + " from "
                                                + from.name()
                                                + " to "
                                                + to.name());
                        copies.getLast().begin();
                    }
                }
                whileStopped(
                        group,
                        from,
                        target,
                        () -> {
                            for (VolumeCopy copy : copies) {
                                copy.finish();
                            }
                        });
            } catch (BeltException e) {
                for (VolumeCopy copy : copies) {
                    copy.discard();
                }
                throw e;
            }
            copies.forEach(copy -> removeOld(from, copy.volume()));
        }
        new Convergence(context, apis)
                .await(
                        group.stream()
                                .flatMap(each -> each.runningServices().stream())
                                .distinct()
                                .toList(),
                        Progress.NONE,
                        false);
    }

    /// Work on volumes that nothing uses.
    @FunctionalInterface
    interface Work {
        void run() throws InterruptedException;
    }

    /// @param machine where the volumes are claimed
    /// @param target where their tasks start after the work; if it fails they return
    void whileStopped(List<ClaimedVolume> group, Machine machine, NodeSummary target, Work work)
            throws InterruptedException {
        var holds = new ArrayList<VolumeHold>();
        try {
            for (ClaimedVolume volume : group) {
                context.interrupts().check();
                if (!volume.runningServices().isEmpty()) {
                    context.out()
                            .say(
                                    "stopping "
                                            + String.join(", ", volume.runningServices())
                                            + " for volume "
                                            + volume.name());
                }
                holds.add(
                        VolumeHold.take(
                                context, apis, current(volume), volume.node().orElseThrow()));
            }
            for (ClaimedVolume volume : group) {
                awaitUnused(volume, machine);
            }
            work.run();
            for (VolumeHold hold : holds) {
                hold.release(target);
            }
        } finally {
            holds.forEach(VolumeHold::close);
        }
    }

    /// The hold of a run that was killed may have lapsed since the claim was read.
    private ClaimSummary current(ClaimedVolume volume) throws InterruptedException {
        return apis.manager().client().claims().stream()
                .filter(each ->
                        each.volume().equals(volume.name())
                                && each.nodeId().equals(volume.claim().nodeId())
                                && !each.moving())
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.Conflict(
                                        VolumeProblem.IN_USE,
                                        "volume "
                                                + volume.name()
                                                + " is being moved by another command")
                                .withDetail(
                                        "if that has ended, the volume is free again within a minute")
                                .withRemedy("belt volume ls"));
    }

    private void awaitUnused(ClaimedVolume volume, Machine machine) throws InterruptedException {
        Set<String> own =
                volume.services().stream().map(ServiceSummary::id).collect(Collectors.toSet());
        new Polling(context)
                .require(
                        "the tasks of volume " + volume.name() + " have stopped",
                        CoreProblem.DEADLINE,
                        () -> {
                            List<JsonObject> users = users(machine, volume.name());
                            users.stream()
                                    .filter(each ->
                                            !own.contains(
                                                    each.text(
                                                            "Labels",
                                                            "com.docker.swarm.service.id")))
                                    .findFirst()
                                    .ifPresent(other -> {
                                        throw inUse(machine, volume.name(), other);
                                    });
                            // a task that is only starting has no container that runs
                            return users.isEmpty()
                                    && apis
                                            .manager()
                                            .client()
                                            .tasks(Map.of("node", List.of(volume.claim().nodeId())))
                                            .stream()
                                            .noneMatch(task -> uses(task, volume));
                        });
    }

    private static boolean uses(TaskSummary task, ClaimedVolume volume) {
        return !Set.of("complete", "shutdown", "failed", "rejected", "remove", "orphaned")
                        .contains(task.state().word())
                && volume.services().stream()
                        .anyMatch(service ->
                                service.id().equals(task.serviceId())
                                        && ClaimLabel.volumes(
                                                        service.labels(),
                                                        service.name(),
                                                        task.slot())
                                                .contains(volume.name()));
    }

    private List<JsonObject> users(Machine machine, String volume) {
        return apis.of(machine).containersWith(volume).stream()
                .filter(each ->
                        Set.of("running", "paused", "restarting").contains(each.text("State")))
                .toList();
    }

    private static BeltException inUse(Machine machine, String volume, JsonObject container) {
        String name =
                container.texts("Names").stream()
                        .findFirst()
                        .orElse(container.text("Id"))
                        .replaceFirst("^/", "");
        return new BeltException.Conflict(
                        VolumeProblem.IN_USE,
                        "container "
                                + name
                                + " on "
                                + machine.name()
                                + " uses volume "
                                + volume
                                + " without a claim")
                .withRemedy(
                        "belt --host " + machine.name() + " docker ps --filter volume=" + volume);
    }

    /// @param volume as its engine describes it
    static VolumeFolder folder(SshSession session, JsonObject volume) {
        if (!volume.text("Driver").equals("local")
                || !volume.object("Options").members().isEmpty()) {
            throw new BeltException.Refused(
                    VolumeProblem.CANNOT_MOVE,
                    "volume "
                            + volume.text("Name")
                            + " on "
                            + session.target().node()
                            + " has a driver or options of its own: its data is not in the engine's folder");
        }
        return new VolumeFolder(session, volume.text("Mountpoint"));
    }

    private VolumeFolder emptyFolder(SshSession session, Machine machine, JsonObject original)
            throws InterruptedException {
        String name = original.text("Name");
        VolumeFolder folder =
                folder(
                        session,
                        apis.changes(apis.of(machine))
                                .createVolume(name, original.textMap("Labels")));
        users(machine, name).stream()
                .findFirst()
                .ifPresent(other -> {
                    throw inUse(machine, name, other);
                });
        if (!folder.run("look into " + name, VolumeScripts.ANY_FILE).isEmpty()
                && !context.prompt().accepts(Risk.DATA_LOSS)) {
            Risks.accept(
                    context,
                    machine.name()
                            + " has a volume "
                            + name
                            + " with other data, which is replaced",
                    Risk.DATA_LOSS);
        }
        return folder;
    }

    private void removeOld(Machine machine, String volume) {
        try {
            apis.changes(apis.of(machine)).removeVolume(volume);
        } catch (BeltException e) {
            context.out()
                    .warn(
                            "the old data of volume "
                                    + volume
                                    + " stays on "
                                    + machine.name()
                                    + ": "
                                    + e.getMessage());
        }
    }
}
