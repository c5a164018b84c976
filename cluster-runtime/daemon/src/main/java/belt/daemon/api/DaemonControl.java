package belt.daemon.api;

import belt.control.deploy.DeploymentOps;
import belt.control.image.ImagePlatforms;
import belt.control.ops.ClaimOps;
import belt.control.ops.ClusterOps;
import belt.control.ops.DataKeyOps;
import belt.control.ops.DrainOps;
import belt.control.ops.FileOps;
import belt.control.ops.HandoverOps;
import belt.control.ops.MirrorOps;
import belt.control.ops.MoveOps;
import belt.control.ops.NetworkOps;
import belt.control.ops.NodeOps;
import belt.control.ops.OperatorOps;
import belt.control.ops.ResourceOps;
import belt.control.ops.ServiceOps;
import belt.control.ops.TicketOps;
import belt.control.ops.UpgradeOps;
import belt.control.project.PreviewOps;
import belt.control.roles.RaftMembership;
import belt.control.scheduler.PlacementReport;
import belt.control.scheduler.Rebalancing;
import belt.control.slot.DirtyCheck;
import belt.control.slot.ImagePreparer;
import belt.control.slot.TaskMoves;
import belt.control.wait.Lines;
import belt.control.wait.Wait;
import belt.core.Bytes;
import belt.core.Secret;
import belt.daemon.membership.LeaderRole;
import belt.daemon.membership.ManagerRole;
import belt.daemon.membership.RaftAdapter;
import belt.http.swarm.node.ClusterControl;
import belt.model.AccessEvent;
import belt.model.AttachedContainer;
import belt.model.Balance;
import belt.model.ClaimChange;
import belt.model.ClusterSpec;
import belt.model.ClusterUsage;
import belt.model.FileSpec;
import belt.model.JoinTicket;
import belt.model.MirrorLease;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.NodeFit;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeVolumes;
import belt.model.OperatorCertificate;
import belt.model.RelayedQuery;
import belt.model.ResourceChange;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.Usage;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.model.deploy.Report;
import belt.model.deploy.WaitRequest;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.drain.DrainRequest;
import belt.model.health.ClusterProblem;
import belt.model.health.ServiceVerdict;
import belt.model.preview.ConfirmedDeployment;
import belt.model.preview.Finding;
import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.model.state.PreviewRequest;
import belt.model.upgrade.UpgradeRequest;
import belt.spec.ApiError;
import belt.store.ChangeAuthor;
import belt.store.View;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The changes that the API can make, on the leader. Each request has its own, so whatever orders requests belongs to the role.
public final class DaemonControl implements ClusterControl {
    private final ManagerRole role;
    private final RaftMembership membership;
    private final ServiceOps services;
    private final ImagePlatforms platforms;
    private final DeploymentOps deployments;
    private final NodeOps nodes;
    private final DrainOps drains;
    private final UpgradeOps upgrades;
    private final ClusterOps cluster;
    private final DataKeyOps dataKeys;
    private final TicketOps tickets;
    private final ClaimOps claims;
    private final HandoverOps handovers;
    private final PreviewOps projectPreviews;
    private final OperatorOps operators;
    private final FileOps files;
    private final ResourceOps resources;
    private final MirrorOps mirror;
    private final NetworkOps networks;

    public DaemonControl(ManagerRole role) {
        this.role = role;
        this.membership = new RaftAdapter(role.raft(), role.self());
        this.services = role.services();
        this.platforms = role.platforms();
        this.deployments = new DeploymentOps(role.store(), role.raft());
        this.nodes = new NodeOps(role.store(), role.raft(), membership);
        this.drains = new DrainOps(role.store(), role.raft(), role.clock());
        this.upgrades = role.upgrades();
        this.cluster = new ClusterOps(role.store(), role.raft(), role.cas());
        this.dataKeys = new DataKeyOps(role.store(), role.raft());
        this.tickets = new TicketOps(role.raft());
        this.claims = new ClaimOps(role.store(), role.raft());
        this.handovers = role.handovers();
        this.projectPreviews = new PreviewOps(role.store(), role.raft(), role.clock());
        this.operators = new OperatorOps(role.store(), role.raft(), role.clock());
        this.files = new FileOps(role.store(), role.raft());
        this.resources = new ResourceOps(role.store(), role.raft());
        this.mirror = new MirrorOps(role.store(), role.raft(), role.clock());
        this.networks = new NetworkOps(role.store(), role.raft());
    }

    @Override
    public ServiceId createService(ServiceSpec spec) {
        return services.create(platforms.forCreation(spec));
    }

    @Override
    public void updateService(ServiceId id, long version, ServiceSpec spec) {
        Optional<Service> stored = role.store().read(view -> view.service(id));
        services.update(
                id,
                version,
                stored.map(before -> platforms.forUpdate(before.spec(), spec)).orElse(spec));
    }

    @Override
    public void rollbackService(ServiceId id, long version) {
        services.rollback(id, version);
    }

    @Override
    public void storeServiceLogin(ServiceId id, long version, Secret login) {
        services.storeLogin(id, version, login);
    }

    @Override
    public void removeService(ServiceId id) {
        services.remove(id);
    }

    @Override
    public boolean isUpToDate(View view, Service service, Task task) {
        return DirtyCheck.upToDate(view, service, task);
    }

    @Override
    public List<NodeFit> placement(Service service) {
        return role.store().read(view -> PlacementReport.of(view, service, role.clock().instant()));
    }

    @Override
    public Preview preview(Proposal proposal, boolean trusted) throws InterruptedException {
        return role.previews().of(proposal, trusted);
    }

    @Override
    public List<Finding> risks(Proposal write) throws InterruptedException {
        return role.previews().risks(write);
    }

    @Override
    public Balance balance(Set<ServiceId> chosen) {
        return role.store()
                .read(view -> new Rebalancing(view, chosen, role.clock().instant()))
                .plan();
    }

    @Override
    public void moveTasks(ServiceId service, Map<TaskId, NodeId> targets) {
        // without the leadership the proposal fails
        TaskMoves moves = role.leader().map(LeaderRole::moves).orElseGet(TaskMoves::new);
        new MoveOps(role.store(), role.raft(), moves, role.clock()).move(service, targets);
    }

    @Override
    public ClusterUsage usage(
            Collection<ServiceId> chosen, Map<NodeId, List<String>> machines, Duration window)
            throws InterruptedException {
        Optional<LeaderRole> leader = role.leader();
        return leader.isEmpty()
                ? ClusterUsage.NONE
                : leader.get().surveys().measure(chosen, machines, window);
    }

    @Override
    public List<Usage> usage(Collection<ServiceId> chosen, boolean byTask)
            throws InterruptedException {
        Optional<LeaderRole> leader = role.leader();
        return leader.isEmpty()
                ? List.of()
                : leader.get().surveys().measure(chosen, Duration.ofSeconds(1), byTask);
    }

    @Override
    public Optional<String> findScalingState(ServiceId service) {
        return role.leader().flatMap(leader -> leader.findScalingState(service));
    }

    @Override
    public boolean prepareImages(NodeId node, ServiceSpec spec) {
        Optional<LeaderRole> leader = role.leader();
        if (leader.isEmpty()) {
            return false;
        }
        ImagePreparer.Result result =
                leader.get()
                        .images()
                        .prepare(node, spec, 0)
                        .toCompletableFuture()
                        .completeOnTimeout(
                                new ImagePreparer.Result.Unanswered(), 3, TimeUnit.SECONDS)
                        .join();
        if (result instanceof ImagePreparer.Result.Failed(String reason)) {
            throw new ApiError(409, reason);
        }
        return result instanceof ImagePreparer.Result.Ready;
    }

    @Override
    public Map<NodeId, NodeVolumes> surveyVolumes(Set<NodeId> asked, long survey)
            throws InterruptedException {
        Optional<LeaderRole> leader = role.leader();
        return leader.isEmpty() ? Map.of() : leader.get().volumes().ask(asked, survey);
    }

    @Override
    public Map<Integer, RelayedQuery.Reply> queryNodes(List<RelayedQuery> queries, Duration timeout)
            throws InterruptedException {
        Optional<LeaderRole> leader = role.leader();
        return leader.isEmpty() ? Map.of() : leader.get().queries().ask(queries, timeout);
    }

    @Override
    public int connectingNodes() {
        return role.leader().map(leader -> leader.dispatcher().connectingCount()).orElse(0);
    }

    @Override
    public boolean isDisconnected(NodeId node) {
        return role.leader().filter(leader -> !leader.queries().isConnected(node)).isPresent();
    }

    @Override
    public void endTrial() {
        cluster.endTrial();
    }

    @Override
    public void rotateDataKey() {
        dataKeys.rotate();
    }

    @Override
    public void recordRotation(String key) {
        operators.recordRotation(key);
    }

    @Override
    public void recordFailure() {
        deployments.recordFailure(ChangeAuthor.current().orElseThrow());
    }

    @Override
    public ConfirmedDeployment.Receipt submit(ConfirmedDeployment deployment)
            throws InterruptedException {
        return role.previews()
                .admit(
                        deployment,
                        request ->
                                deployments.submit(request, ChangeAuthor.current().orElseThrow()));
    }

    @Override
    public boolean isOutdated(String stack, DeploymentRequest.@Nullable Basis basis) {
        return basis != null && deployments.isOutdated(stack, basis);
    }

    @Override
    public boolean cancelDeployment(String id) {
        return deployments.cancel(id, ChangeAuthor.current().orElseThrow().name());
    }

    @Override
    public Optional<Report> findReport(String deployment) {
        return role.leader().flatMap(leader -> leader.deployments().report(deployment));
    }

    @Override
    public Supplier<Report> await(WaitRequest request) {
        return new Wait(
                        role.store(),
                        role.clock(),
                        request.expectations(),
                        request.limit(),
                        new Lines())
                ::report;
    }

    @Override
    public List<ClusterProblem> problems() {
        return role.leader().map(leader -> leader.health().problems()).orElse(List.of());
    }

    @Override
    public Map<ServiceId, ServiceVerdict> verdicts() {
        return role.leader().map(leader -> leader.health().verdicts()).orElse(Map.of());
    }

    @Override
    public Map<String, String> testAlerts() {
        return role.leader()
                .map(leader -> leader.notifier().test(role.clock().instant()))
                .orElse(Map.of());
    }

    @Override
    public void updateNode(NodeId id, long version, NodeSpec spec) {
        nodes.update(id, version, spec);
    }

    @Override
    public void removeNode(NodeId id, boolean force) {
        nodes.remove(id, force);
    }

    @Override
    public void startDrain(DrainRequest request) {
        drains.start(request);
    }

    @Override
    public void cancelDrain(String name) {
        drains.cancel(name);
    }

    @Override
    public void releaseNodes(Set<NodeId> ids) {
        drains.release(ids);
    }

    @Override
    public void startUpgrade(UpgradeRequest request) {
        upgrades.start(request);
    }

    @Override
    public void cancelUpgrade(String name) {
        upgrades.cancel(name);
    }

    @Override
    public void acceptNode(NodeId id) {
        nodes.accept(id);
    }

    @Override
    public void putTicket(JoinTicket ticket) {
        tickets.put(ticket);
    }

    @Override
    public long putClaims(List<ClaimChange> changes) {
        return claims.put(changes);
    }

    @Override
    public void removeClaim(String volume, long version) {
        claims.remove(volume, version);
    }

    @Override
    public void submitHandover(HandoverRequest request) {
        handovers.submit(request);
    }

    @Override
    public void signalHandover(String id, VolumeHandover.Signal signal) {
        handovers.signal(id, signal);
    }

    @Override
    public void openPreview(PreviewRequest request) {
        projectPreviews.open(request, ChangeAuthor.current().orElseThrow());
    }

    @Override
    public void extendPreview(String id, Duration lifetime) {
        projectPreviews.extend(id, lifetime);
    }

    @Override
    public void removePreview(String id) {
        projectPreviews.remove(id);
    }

    @Override
    public void removeTicket(String id) {
        tickets.remove(id);
    }

    @Override
    public void addOperator(OperatorCertificate certificate) {
        operators.add(certificate);
    }

    @Override
    public void revokeOperator(String serial) {
        operators.revoke(serial);
    }

    @Override
    public void recordDownload(AccessEvent event, String serial) {
        operators.recordDownload(event, serial);
    }

    @Override
    public String createFile(FileSpec spec) {
        return files.create(spec);
    }

    @Override
    public void relabelFile(String id, long version, Map<String, String> labels) {
        files.relabel(id, version, labels);
    }

    @Override
    public void removeFile(String id) {
        files.remove(id);
    }

    @Override
    public Bytes fileContent(StoredFile file) {
        return files.content(file);
    }

    @Override
    public MirrorLease leaseMirror(MirrorLease wanted, String former) {
        return mirror.lease(wanted, former);
    }

    @Override
    public long writeMirror(String holder, Duration time, Map<String, Bytes> parts) {
        return mirror.write(holder, time, parts);
    }

    @Override
    public Network createNetwork(NetworkSpec spec) {
        return networks.create(spec);
    }

    @Override
    public void removeNetwork(String id) {
        networks.remove(id);
    }

    @Override
    public AttachedContainer attachContainer(AttachedContainer wanted) {
        return networks.attach(wanted);
    }

    @Override
    public void detachContainers(List<String> ids) {
        networks.detach(ids);
    }

    @Override
    public void updateCluster(long version, ClusterSpec spec, Rotation rotation) {
        cluster.update(
                version,
                spec,
                new ClusterOps.Rotation(
                        rotation.worker(),
                        rotation.manager(),
                        rotation.unlockKey(),
                        rotation.ca()));
    }

    @Override
    public void changeResource(ResourceChange change) {
        resources.apply(change);
    }

    @Override
    public Bytes resourceSecret(StoredResource resource) {
        return resources.secret(resource);
    }

    @Override
    public Map<NodeId, Boolean> managers() {
        return membership.members();
    }
}
