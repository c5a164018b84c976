package belt.operations.data;

import belt.client.NodeSummary;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.service.Convergence;
import belt.operations.data.backup.BackupPassphrase;
import belt.operations.data.backup.ClusterBackup;
import belt.operations.data.backup.RestoreCheck;
import belt.operations.data.volume.BackupJob;
import belt.operations.data.volume.BackupRepository;
import belt.operations.data.volume.ClaimedVolume;
import belt.operations.data.volume.CrossRestore;
import belt.operations.data.volume.DirectoryRestore;
import belt.operations.data.volume.DiskContents;
import belt.operations.data.volume.GroupMove;
import belt.operations.data.volume.Handover;
import belt.operations.data.volume.HandoverChecks;
import belt.operations.data.volume.HandoverOperations;
import belt.operations.data.volume.MoveNode;
import belt.operations.data.volume.NodeRecovery;
import belt.operations.data.volume.PowerCheck;
import belt.operations.data.volume.RetainedCopies;
import belt.operations.data.volume.ServiceRestart;
import belt.operations.data.volume.VolumeDeletion;
import belt.operations.data.volume.VolumeMover;
import belt.operations.data.volume.VolumeRestore;
import belt.operations.machines.MachinesWiring;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.invocation.Invocation;
import belt.provider.Machine;
import belt.provision.ssh.SshSession;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Builds the classes of the `data` subject for a command.
public final class DataWiring {
    private final Invocation context;
    private final WorkspaceWiring workspace;
    private final AccessWiring access;
    private final Consumer<String> detached;

    public DataWiring(Invocation context) {
        this(context, _ -> {});
    }

    /// @param detached is given the ID of an operation once the leader can finish it without this command
    public DataWiring(Invocation context, Consumer<String> detached) {
        this.context = context;
        this.detached = detached;
        this.workspace = new WorkspaceWiring(context);
        this.access = new AccessWiring(context);
    }

    public VolumeMover mover() {
        return mover(() -> Progress.NONE);
    }

    /// @param display opens a progress display for each pass
    public VolumeMover mover(Supplier<Progress> display) {
        return new VolumeMover(
                context.cluster(),
                access.apis(),
                access.ssh(),
                this::handover,
                this::moveNode,
                (handover, group, source, target) ->
                        groupMove(handover, group, source, target, display));
    }

    public HandoverOperations handoverOperations() {
        return new HandoverOperations(
                access.apis(), access.polling(), context.environment().clock());
    }

    private Handover handover(List<ClaimedVolume> group, NodeSummary target) {
        return new Handover(
                access.apis(),
                handoverOperations(),
                new HandoverChecks(access.apis(), access.polling(), context.out()),
                serviceRestart(),
                context.out(),
                detached,
                group,
                target);
    }

    public VolumeDeletion volumeDeletion() {
        return new VolumeDeletion(access.apis(), access.polling(), context.out());
    }

    public DiskContents diskContents() {
        return new DiskContents(context.cluster(), access.apis());
    }

    public RetainedCopies retainedCopies() {
        return new RetainedCopies(access.apis(), this::handover, context.out());
    }

    public BackupRepository repository(BackupJob job, NodeSummary node) {
        return new BackupRepository(
                access.apis(),
                access.polling(),
                context.environment().clock(),
                context.out(),
                job,
                node);
    }

    public VolumeRestore restore(BackupJob job, NodeSummary target) throws InterruptedException {
        return new VolumeRestore(
                access.apis(),
                this::handover,
                this::repository,
                mover(),
                context.out(),
                job,
                target);
    }

    public CrossRestore crossRestore() {
        return new CrossRestore(access.apis(), this::handover, this::repository, context.out());
    }

    public DirectoryRestore directoryRestore() {
        return new DirectoryRestore(access.apis(), this::repository, context.out());
    }

    public PowerCheck powerCheck() {
        return new PowerCheck(access.apis(), workspace.providers(), context.out());
    }

    public NodeRecovery nodeRecovery() {
        return new NodeRecovery(
                access.apis(),
                powerCheck(),
                access.polling(),
                convergence(),
                workspace.risks(),
                context.out());
    }

    public ClusterBackup clusterBackup() {
        return new ClusterBackup(
                context.cluster(),
                access.apis(),
                passphrase(),
                access::mirroredFolder,
                new MachinesWiring(context).managerRules(),
                context.environment(),
                context.out());
    }

    public RestoreCheck restoreCheck() {
        return new RestoreCheck(
                context.cluster(),
                access.apis(),
                workspace.listing(),
                new MachinesWiring(context).managerSearch(),
                workspace.risks());
    }

    public BackupPassphrase passphrase() {
        return new BackupPassphrase(context.environment(), context.prompt());
    }

    private GroupMove groupMove(
            Handover handover,
            List<ClaimedVolume> group,
            MoveNode source,
            MoveNode target,
            Supplier<Progress> display) {
        return new GroupMove(
                access.apis(),
                handover,
                workspace.risks(),
                context.out(),
                context.interrupts(),
                group,
                source,
                target,
                display);
    }

    private MoveNode moveNode(NodeSummary node, Machine machine, SshSession session) {
        return new MoveNode(access.apis(), access.polling(), context.out(), node, machine, session);
    }

    private ServiceRestart serviceRestart() {
        return new ServiceRestart(
                access.apis(),
                convergence(),
                new AccessWiring(context.silent()).polling(),
                context.out());
    }

    private Convergence convergence() {
        return new ApplicationsWiring(context).convergence();
    }
}
