package belt.operations.access;

import belt.client.Snapshot;
import belt.core.StopRequest;
import belt.model.group.GroupLabels;
import belt.operations.access.api.ApiClients;
import belt.operations.access.api.ApiWaits;
import belt.operations.access.api.Apis;
import belt.operations.access.api.BlockedWorkers;
import belt.operations.access.api.DnsWithdrawer;
import belt.operations.access.api.NodeSelection;
import belt.operations.access.api.OperatorCertificate;
import belt.operations.access.api.Polling;
import belt.operations.access.certificate.CaRotation;
import belt.operations.access.certificate.CertificateInspector;
import belt.operations.access.mirror.ClusterLocks;
import belt.operations.access.mirror.FolderRefresh;
import belt.operations.access.mirror.Lease;
import belt.operations.access.mirror.ManagerFinder;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.access.mirror.OwnNodeFolder;
import belt.operations.access.operator.OperatorFolder;
import belt.operations.access.operator.Operators;
import belt.operations.access.operator.RevocationDelivery;
import belt.operations.access.ssh.ApiRoutes;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.access.ssh.HostKeyPolicy;
import belt.operations.access.ssh.KeyDelivery;
import belt.operations.access.ssh.ReportedHostKeys;
import belt.operations.access.ssh.SshCredentials;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.CommandSession;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.PipelineCredential;
import belt.provision.ssh.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Builds the classes of the `access` subject for a command.
public final class AccessWiring {
    private final Invocation context;
    private final WorkspaceWiring workspace;

    /// For the cluster that the command works on.
    public AccessWiring(Invocation context) {
        this.context = context;
        this.workspace = new WorkspaceWiring(context);
    }

    /// For the given cluster.
    public AccessWiring(Invocation invocation, ClusterState cluster) {
        this(ClusterContext.lazy(invocation, cluster));
    }

    /// The cluster's APIs. All parts of a command share them, and the command's end closes them.
    public Apis apis() {
        return sharedApis(true);
    }

    /// For callers that only observe and can do without any one node: a node that hangs is skipped after a minute.
    public Apis watchingApis() {
        return sharedApis(false);
    }

    /// Parts of a command that differ in one of these cannot share connections.
    /// The key is a list, because the first `hashCode` of a record generates classes.
    private Apis sharedApis(boolean needsEach) {
        ClusterState cluster = context.cluster();
        return context.connections()
                .of(
                        List.of(
                                Apis.class,
                                cluster.folder(),
                                context.out(),
                                context.command(),
                                needsEach),
                        Apis.class,
                        () -> new AccessWiring(context, cluster).newApis(needsEach));
    }

    /// Their SSH tunnels do not look up host keys, because the lookup itself uses these APIs.
    private Apis finderApis() {
        return newApis(false, routes(() -> ssh(context.limits().timeout(), Map::of)));
    }

    private Apis newApis(boolean needsEach) {
        return newApis(needsEach, routes());
    }

    private Apis newApis(boolean needsEach, ApiRoutes routes) {
        var clients =
                new ApiClients(
                        new OperatorCertificate(
                                context.cluster(),
                                context.environment().clock(),
                                context.environment()
                                        .findCredential()
                                        .map(PipelineCredential::key)),
                        new BlockedWorkers(
                                context.environment().findCredential().isPresent()
                                        ? ManagerFinder.knownManagers(context.cluster())
                                        : List.of(),
                                context.environment().clock()),
                        routes,
                        workspace.stoppedMachines(),
                        new ApiWaits(
                                context.limits().timeout(), context.out(), context.interrupts()),
                        context.access(),
                        context.command(),
                        needsEach,
                        snapshot());
        var targets =
                new Apis.Targets(
                        context.selection().nodes(),
                        context.environment().variable(GroupLabels.OWN_NODE),
                        context.environment().findCredential().isPresent(),
                        () -> ManagerFinder.knownManagers(context.cluster()));
        return new Apis(
                context.cluster(),
                clients,
                targets,
                this::selection,
                machine -> certificates().warnings(List.of(machine)),
                polling(),
                context.out());
    }

    public DnsWithdrawer dnsWithdrawer() {
        return new DnsWithdrawer(apis(), context.out(), context.interrupts(), workspace.risks());
    }

    public Polling polling() {
        return new Polling(
                context.limits().timeout(), context.out(), context.interrupts(), snapshot());
    }

    /// The one that all clients of the command share.
    public Snapshot snapshot() {
        return context.connections()
                .of(KeptSnapshot.class, KeptSnapshot.class, () -> new KeptSnapshot(new Snapshot()))
                .snapshot();
    }

    private record KeptSnapshot(Snapshot snapshot) implements Connections.Kept {
        @Override
        public void end() {
            snapshot.end();
        }
    }

    public NodeSelection selection() {
        return new NodeSelection(
                context.cluster(),
                this::apis,
                workspace::listing,
                context.out(),
                context.limits().names());
    }

    public CertificateInspector certificates() {
        return new CertificateInspector(
                context.cluster(),
                context.environment().clock(),
                this::apis,
                workspace.stoppedMachines(),
                context.limits().parallel());
    }

    /// The caller closes them.
    public ApiRoutes routes() {
        return routes(this::ssh);
    }

    private ApiRoutes routes(Supplier<ClusterSsh> ssh) {
        return new ApiRoutes(
                context.cluster(), ssh, context.environment(), context.out(), context.interrupts());
    }

    public ClusterSsh ssh() {
        return ssh(context.limits().timeout());
    }

    private ClusterSsh ssh(Duration timeout) {
        return ssh(timeout, () -> managerFinder().nodes());
    }

    private ClusterSsh ssh(Duration timeout, ReportedHostKeys.Source nodes) {
        ClusterState cluster = context.cluster();
        return new ClusterSsh(
                cluster,
                new SshCredentials(
                        cluster,
                        workspace.lentKeys(),
                        context.environment(),
                        context.prompt(),
                        context.out()),
                new HostKeyPolicy(
                        cluster,
                        context.environment().terminal(),
                        context.prompt(),
                        context.out(),
                        context.limits().parallel(),
                        context.strictHostKeys()),
                new ReportedHostKeys(nodes, cluster.access().writes()),
                new Patience(timeout, context.out()::say, context.interrupts()),
                workspace::stoppedMachines);
    }

    public KeyDelivery keyDelivery() {
        return new KeyDelivery(
                context.cluster(), workspace.keys(), ssh(), context.limits(), context.interrupts());
    }

    public ClusterLocks locks() {
        return new ClusterLocks(
                context.cluster(),
                this::lease,
                this::keyDelivery,
                context.environment().clock(),
                context.out(),
                context.interrupts());
    }

    private Lease lease(String command) {
        return new Lease(
                context.cluster(),
                managerFinder(),
                workspace.halt(),
                context.environment(),
                context.out(),
                context.interrupts(),
                context.limits().timeout(),
                command);
    }

    public FolderRefresh folderRefresh() {
        return new FolderRefresh(
                context.cluster(),
                this::managerFinder,
                context.environment().clock(),
                context.out());
    }

    /// Reads the cluster's folder as it is now.
    public MirroredFolder mirroredFolder() {
        return MirroredFolder.of(context.cluster(), context.environment().clock(), managerFinder());
    }

    public OwnNodeFolder ownNodeFolder() {
        return new OwnNodeFolder(
                context.workspace(), context.environment().clock(), context.limits().timeout());
    }

    /// Connects to a manager.
    public Operators operators() throws InterruptedException {
        return new Operators(
                context.cluster(),
                workspace.keys(),
                keyDelivery(),
                new RevocationDelivery(context.cluster(), apis(), context.limits().parallel()),
                name ->
                        new OperatorFolder(
                                context.cluster(),
                                this::mirroredFolder,
                                context.environment().clock(),
                                name),
                context.environment().clock(),
                context.out(),
                apis().manager().client());
    }

    private ManagerFinder managerFinder() {
        ClusterState cluster = context.cluster();
        return context.connections()
                .of(
                        List.of(ManagerFinder.class, cluster.folder()),
                        ManagerFinder.class,
                        () ->
                                new ManagerFinder(
                                        cluster,
                                        new AccessWiring(background(), cluster).finderApis(),
                                        workspace.lentKeys()));
    }

    /// A session that prints nothing, ignores Ctrl-C and `--host`, and has no borrowed keys.
    private Invocation background() {
        return new CommandSession(
                context.environment(),
                Reporter.SILENT,
                context.prompt(),
                StopRequest.NEVER,
                context.access(),
                context.limits(),
                new Invocation.Selection(context.selection().cluster(), List.of()),
                context.strictHostKeys(),
                context.command(),
                new Connections());
    }

    public CaRotation caRotation() {
        return new CaRotation(apis(), polling());
    }
}
