package belt.operations.data.backup;

import belt.client.ClusterClient;
import belt.client.NodeInfo;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.group.GroupLabels;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.machines.MachinesWiring;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.MachineListing;
import belt.operations.workspace.cluster.NodeLabels;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Writes backups of a running cluster, and lets a machine continue from one.
public final class ClusterBackup {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final ClusterContext context;

    public ClusterBackup(ClusterContext context) {
        this.context = context;
    }

    /// The file for a backup made now that was given no name: `demo-20261222-160000.backup`.
    public Path usualFile() {
        Instant now = context.environment().clock().instant();
        return context.environment()
                .path(context.cluster().name() + "-" + TIME.format(now) + ".backup");
    }

    /// Writes the cluster's whole state to a new file.
    public BackupFile.Summary save(Path file) throws InterruptedException {
        BackupFile.requireNew(file);
        Secret passphrase = new BackupPassphrase(context).choose();
        ClusterClient client = new AccessWiring(context).apis().manager().client();
        Instant now = context.environment().clock().instant();
        var summary =
                new BackupFile.Summary(
                        context.cluster().name(),
                        now.truncatedTo(ChronoUnit.SECONDS),
                        client.nodes().list().size(),
                        client.services().list().size());
        BackupFile.write(
                file,
                summary,
                client.cluster().backup(),
                new AccessWiring(context).mirroredFolder().pack(),
                passphrase);
        return summary;
    }

    /// The operators' folder in a backup.
    ///
    /// @throws BeltException.NotFound if it has none
    public static MirroredFolder folderIn(Invocation invocation, BackupFile backup)
            throws InterruptedException {
        return backup.folder(new BackupPassphrase(invocation).of(backup))
                .map(MirroredFolder::unpack)
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                StateProblem.NO_MIRROR,
                                "the backup of "
                                        + backup.summary().made()
                                        + " has no copy of the folder: belt 0.1 wrote it"));
    }

    /// Checks whether a machine may continue a cluster, and asks if managers of the cluster in use still work: belt would
    /// take both for one.
    ///
    /// @return whether such a manager may still be running
    /// @throws BeltException.Conflict if the machine is in a cluster
    public boolean checkRestore(Machine machine) throws InterruptedException {
        Apis apis = new AccessWiring(context).apis();
        NodeInfo node = apis.of(machine).system().node();
        if (node.member()) {
            throw new BeltException.Conflict(
                    BackupProblem.MEMBER,
                    machine.name() + " is a " + node.role() + " of a cluster already");
        }
        List<Machine> others =
                context.cluster().inventory().machines().stream()
                        .filter(each -> !each.name().equals(machine.name()))
                        .filter(each -> !each.addresses().isEmpty())
                        .toList();
        Optional<String> rival =
                apis.answering(others).stream()
                        .filter(Apis.Reached::manager)
                        .findFirst()
                        .map(manager -> manager.machine().name() + " is a manager and works");
        Optional<String> original = rival.isPresent() ? rival : findDoubt();
        original.ifPresent(fact ->
                new WorkspaceWiring(context)
                        .risks()
                        .accept(
                                fact
                                        + ": "
                                        + context.cluster().name()
                                        + " would then be two clusters, and a command might change either;"
                                        + " use a machine in a cluster of its own (belt cluster new)",
                                Risk.DATA_LOSS));
        return original.isPresent();
    }

    /// A machine that runs and is silent may be a slow manager, or a locked one.
    private Optional<String> findDoubt() throws InterruptedException {
        MachineListing.Look look = new WorkspaceWiring(context).listing().look(false);
        List<String> running =
                look.machines().stream()
                        .filter(each ->
                                !StoppedMachines.isRecorded(each)
                                        && !look.vanished().contains(each.id()))
                        .map(Machine::name)
                        .toList();
        List<String> silent = new MachinesWiring(context).managerSearch().all().suspected(running);
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of("cannot find out whether a manager works on " + Risks.named(silent));
    }

    /// Opens a backup for a plan, which asks for no passphrase.
    ///
    /// @return whether the passphrase is known, and with it that the backup is whole
    /// @throws BeltException if it is the wrong one, or the backup is damaged
    public boolean checkOpens(BackupFile backup) throws InterruptedException {
        Optional<Secret> passphrase = new BackupPassphrase(context).known(backup);
        passphrase.ifPresent(backup::state);
        return passphrase.isPresent();
    }

    /// Lets a machine that is in no cluster continue one as its only manager.
    ///
    /// @param trial whether to suspend its jobs and its autoscaler; a backup from another folder is always restored that way
    /// @return the node's id
    public String restore(BackupFile backup, Machine machine, boolean trial)
            throws InterruptedException {
        Apis apis = new AccessWiring(context).apis();
        ClusterClient client = apis.of(machine);
        Secret passphrase = new BackupPassphrase(context).of(backup);
        byte[] state = backup.state(passphrase);
        boolean ownFolder =
                backup.folder(passphrase)
                        .map(packed -> MirroredFolder.unpack(packed).hasCaOf(context.cluster()))
                        .orElse(true);
        new MachinesWiring(context).managerRules().addFirst(machine);
        String id = client.cluster().restore(state, trial || !ownFolder);
        apis.recordNodes(Map.of(machine, id));
        takeOverRecords(client, id);
        client.cluster()
                .findTrial()
                .ifPresentOrElse(
                        found -> context.out().warn(found.warning()),
                        () ->
                                context.out()
                                        .say(
                                                "jobs and volume backups continue on their schedules"));
        if (client.services().find(GroupLabels.SERVICE).isPresent()) {
            context.out()
                    .warn(
                            "the autoscaler cannot run until belt up installs it on "
                                    + machine.name());
        }
        if (client.cluster().inspect().spec().autoLockManagers()) {
            context.out()
                    .warn(
                            "this cluster locks its managers: note the key before "
                                    + machine.name()
                                    + " restarts, with belt docker swarm unlock-key");
        }
        return id;
    }

    /// A backup may have a node of the same name as the one that continues it, which gets that one's labels.
    private static void takeOverRecords(ClusterClient changes, String id)
            throws InterruptedException {
        List<NodeSummary> nodes = changes.nodes().list();
        Set<String> own =
                nodes.stream()
                        .filter(node -> node.id().equals(id))
                        .map(NodeSummary::hostname)
                        .collect(Collectors.toSet());
        for (NodeSummary former : nodes) {
            if (own.contains(former.hostname()) && !former.id().equals(id) && !former.ready()) {
                // These describe the state of the former machine, not its place in the cluster.
                var stale = new HashSet<>(NodeLabels.OF_OPERATIONS);
                stale.addAll(List.of(GroupLabels.PROGRAM, NodeLabels.RETIRING));
                Map<String, String> labels = NodeLabels.without(former.labels(), stale);
                changes.nodes().change(id, spec -> spec.withLabels(labels));
                changes.nodes().remove(former.id(), true);
            }
        }
    }
}
