package belt.control.project;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.VolumeMessage;
import belt.control.FakeClock;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.allocator.PortAllocator;
import belt.control.deploy.Deployments;
import belt.control.deploy.NodeSessions;
import belt.control.loop.LoopDriver;
import belt.control.ops.FileOps;
import belt.control.ops.NetworkOps;
import belt.control.ops.ServiceOps;
import belt.control.secret.StoredSecrets;
import belt.control.volume.VolumeReports;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.Secret;
import belt.core.StackLabel;
import belt.model.Availability;
import belt.model.DiskOrder;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.LocalVolume;
import belt.model.ManagerPeer;
import belt.model.Mount;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.RelayedQuery;
import belt.model.ResourceType;
import belt.model.Role;
import belt.model.SecretReferences;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.VolumeHandover;
import belt.model.deploy.AdoptionOrder;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.TimeLimit;
import belt.model.image.ClusterImage;
import belt.model.project.Confinement;
import belt.model.setting.Claims;
import belt.model.setting.RecoveryPolicy;
import belt.model.state.PreviewRequest;
import belt.model.state.ProjectPreview;
import belt.model.state.ProjectPreview.State;
import belt.model.state.Release;
import belt.model.state.ResourceTypes;
import belt.model.state.StackReleases;
import belt.pki.ClusterCa;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.StoreProblem;
import belt.store.TxResult;
import belt.store.View;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/// A {@link SteppedCluster} with the project `shop`, whose database is on the first of three workers and has a backup. The nodes have disks in
/// memory, and the leader can be killed at a transaction of a preview or a deployment.
public final class PreviewCluster implements NodeSessions {
    static final String PASSWORDS = "ada:$6$salt$" + "a".repeat(86);
    static final String SNAPSHOT = "4bba301e90c1d2aa";
    private static final ClusterCa CA = ClusterCa.create(new FakeClock());

    final SteppedCluster cluster = new SteppedCluster();
    final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, PortAllocator::choose, cluster.clock);
    final FileOps files = new FileOps(cluster.store, cluster.log);
    final NetworkOps networks = new NetworkOps(cluster.store, cluster.log);
    final PreviewOps previews = new PreviewOps(cluster.store, cluster.log, cluster.clock);
    final List<NodeId> workers = new ArrayList<>();

    /// The volumes of each node, with their identities.
    final Map<NodeId, Map<String, Optional<VolumeIdentity>>> disks = new HashMap<>();

    /// Nodes on which a download fails.
    final Set<NodeId> full = new HashSet<>();

    /// Nodes that fail to delete a volume.
    final Set<NodeId> broken = new HashSet<>();

    boolean downloadsFinish = true;

    /// Asked before each transaction of a preview or a deployment.
    BooleanSupplier kills = () -> false;

    /// Whether the transaction at which the leader dies is committed.
    BooleanSupplier commitsAnyway = () -> false;

    private final Map<NodeId, List<DiskOrder.Result>> results = new HashMap<>();
    private List<LoopDriver> drivers;
    private boolean dead;

    PreviewCluster() {
        cluster.propose(new Action.PutCluster(Specs.cluster(CA), 0));
        NodeId manager =
                cluster.join(
                                current("manager")
                                        .withRole(
                                                Role.MANAGER, new ManagerPeer("a:1", "a:2", "a:3")))
                        .id();
        cluster.availability(manager, Availability.DRAIN);
        for (int number = 1; number <= 3; number++) {
            workers.add(cluster.join(current("worker" + number)).id());
            disks.put(workers.getLast(), new TreeMap<>());
        }
        drivers = lead();
        deployShop();
    }

    public static Node current(String name) {
        return Specs.withEveryFeature(Specs.node(name));
    }

    private void deployShop() {
        networks.create(NetworkSpec.overlay("shop_default").withLabels(labelsOf("shop")));
        services.secrets().set("shop", "DB_PASSWORD", Secret.of("in the data"));
        services.secrets().set("shop", "RESTIC_PASSWORD", Secret.of("opens the backups"));
        FileReference key = secret("shop_key", labelsOf("shop"), "signs cookies");
        FileReference restic =
                secret(
                        "shop_restic",
                        Map.of(StackLabel.NAME, "shop", SecretReferences.LABEL, "RESTIC_PASSWORD"),
                        SecretReferences.to("RESTIC_PASSWORD"));
        for (String volume : List.of("shop_data", "shop_uploads")) {
            var identity = VolumeIdentity.create();
            disk(worker(1)).put(volume, Optional.of(identity));
            cluster.propose(
                    new Action.PutClaim(
                            VolumeClaim.of(volume, cluster.node(worker(1))).withIdentity(identity),
                            0));
        }
        services.create(
                service("shop", "db", "data")
                        .changeContainer(container ->
                                container.env(
                                        List.of(
                                                "PASSWORD="
                                                        + SecretReferences.to("DB_PASSWORD")))));
        services.create(service("shop", "migrate").withMode(new ServiceMode.ReplicatedJob(1, 1)));
        services.create(
                Specs.withSecrets(service("shop", "web", "uploads"), key)
                        .withLabel("belt.route.1.host", "shop.test")
                        .withPorts(
                                List.of(
                                        new PortConfig(
                                                "", Protocol.TCP, 80, 8080, PublishMode.INGRESS))));
        services.create(
                Specs.withSecrets(
                        Specs.backupJob(
                                        "shop_data",
                                        "/mnt/backups",
                                        new RecoveryPolicy(
                                                Duration.ofHours(1), Duration.ofDays(99)))
                                .withLabel(StackLabel.NAME, "shop"),
                        restic));
        cluster.propose(
                Specs.backedUp(
                        read(view -> view.claim("shop_data")).orElseThrow(),
                        "/mnt/backups",
                        SNAPSHOT,
                        cluster.clock.instant()));
        put(
                StackReleases.KIND,
                "shop",
                new StackReleases(
                        List.of(),
                        "first",
                        true,
                        List.of(),
                        List.of(new Release.Prerequisite("shop_web", "shop_db", false, true)),
                        List.of()));
        pass(Duration.ofSeconds(1));
    }

    static Map<String, String> labelsOf(String stack) {
        return Map.of(StackLabel.NAME, stack);
    }

    /// A service of a project on its default network, with claimed volumes.
    static ServiceSpec service(String stack, String key, String... volumes) {
        List<String> names = Stream.of(volumes).map(each -> stack + "_" + each).toList();
        List<Mount> mounts =
                Stream.of(volumes)
                        .map(each ->
                                Mount.of("volume", stack + "_" + each, "/" + each, false)
                                        .withVolume(
                                                new Mount.VolumeOptions(
                                                        false, labelsOf(stack), "", Map.of(), "")))
                        .toList();
        return ServiceSpec.ofImage(stack + "_" + key, key + ":1")
                .withLabels(labelsOf(stack))
                .withClaims(Claims.NONE.withVolumes(names))
                .changeContainer(container ->
                        container
                                .mounts(mounts)
                                .capabilityDrop(
                                        stack.equals("shop") ? List.of() : List.of("NET_RAW")))
                .changeTask(task ->
                        task.withNetworks(
                                List.of(
                                        new NetworkAttachmentConfig(
                                                stack + "_default", List.of(key), Map.of()))));
    }

    FileReference secret(String name, Map<String, String> labels, String text) {
        String id =
                files.create(
                        new FileSpec(
                                FileKind.SECRET,
                                name,
                                labels,
                                "",
                                Bytes.of(text.getBytes(StandardCharsets.UTF_8))));
        return new FileReference(id, name, name, "0", "0", 0444);
    }

    /// Creates the default network of a preview.
    void network(PreviewRequest request) {
        networks.create(
                Objects.requireNonNull(
                        Confinement.of(request)
                                .confine(NetworkSpec.overlay(request.stack() + "_default"))
                                .spec()));
    }

    NodeId worker(int number) {
        return workers.get(number - 1);
    }

    Map<String, Optional<VolumeIdentity>> disk(NodeId node) {
        return Objects.requireNonNull(disks.get(node));
    }

    <T> T read(Function<View, T> look) {
        return cluster.store.read(look);
    }

    <T extends Record> void put(ResourceType<T> type, String name, T value) {
        cluster.propose(new Action.PutResource(type.encode(name, value), Action.ANY_VERSION));
    }

    Optional<Service> find(String service) {
        return read(view -> view.serviceByName(service));
    }

    String storedSecret(String project, String name) {
        return read(view -> {
            var secrets = new StoredSecrets(view, project);
            return secrets.value(secrets.require(name)).reveal();
        });
    }

    public static PreviewRequest request(
            String stack, boolean closed, boolean data, boolean release) {
        return new PreviewRequest(
                RandomId.next(),
                stack,
                "shop",
                closed,
                data,
                release,
                Duration.ofHours(2),
                new TimeLimit(Duration.ofMinutes(5), true));
    }

    /// A preview of `shop` that takes deployments, for tests that have no leader to open one.
    public static ProjectPreview ready(String stack, Instant now) {
        return ProjectPreview.reserved(
                        request(stack, true, false, false),
                        new ProjectPreview.Origin("ada", "", ""),
                        now)
                .seeded(now);
    }

    PreviewRequest open(PreviewRequest request) {
        previews.open(request, new ChangeAuthor("ada", "belt compose up"));
        return request;
    }

    ProjectPreview preview(PreviewRequest request) {
        return read(view -> view.find(ProjectPreview.KIND, request.stack())).orElseThrow();
    }

    ProjectPreview await(PreviewRequest request, State state) {
        for (int round = 0; preview(request).state() != state; round++) {
            assertThat(round).as("rounds until %s of %s", state, preview(request)).isLessThan(200);
            pass(Duration.ofSeconds(1));
        }
        return preview(request);
    }

    /// Everything in the store and on the disks that has a name, except for previews and what expires by itself.
    List<String> inventory() {
        var all = new ArrayList<String>();
        read(view -> {
            view.services().forEach(each -> all.add("service " + each.spec().name()));
            view.networks().forEach(each -> all.add("network " + each.spec().name()));
            view.files().forEach(each -> all.add("file " + each.name()));
            view.claims().forEach(each -> all.add("claim " + each));
            ResourceTypes.ALL.stream()
                    .filter(kind ->
                            !List.of(ProjectPreview.KIND, DeploymentState.KIND, VolumeHandover.KIND)
                                    .contains(kind))
                    .flatMap(kind -> view.resources(kind).stream())
                    .forEach(each -> all.add(each.kind() + " " + each.name()));
            return true;
        });
        disks.forEach(
                (node, disk) -> disk.keySet().forEach(each -> all.add(node + " has " + each)));
        return all.stream().sorted().toList();
    }

    private List<LoopDriver> lead() {
        dead = false;
        cluster.lead();
        Proposer log = this::propose;
        ServiceOps writes = services.through(log);
        return List.of(
                new Deployments(cluster.store, log, writes, this, cluster.clock, Runnable::run)
                        .driver(),
                new ProjectPreviews(
                                cluster.store, log, writes, _ -> true, cluster.clock, Runnable::run)
                        .driver());
    }

    private CompletableFuture<TxResult> propose(List<Action> actions) {
        if (!dead && !kills.getAsBoolean()) {
            return cluster.log.propose(actions);
        }
        if (!dead && commitsAnyway.getAsBoolean()) {
            var _ = cluster.log.propose(actions);
        }
        dead = true;
        return CompletableFuture.failedFuture(
                new BeltException.Unreachable(
                        StoreProblem.NOT_LEADER, "this manager is no longer the leader"));
    }

    /// One round of the leader and the nodes, and then this time without them.
    void pass(Duration time) {
        drivers.forEach(cluster::step);
        if (dead) {
            drivers.forEach(LoopDriver::close);
            cluster.stopLeading();
            drivers = lead();
        }
        cluster.settle();
        workers.stream().filter(cluster.alive::contains).forEach(this::work);
        cluster.clock.advance(time);
    }

    private void work(NodeId node) {
        for (Task task : read(view -> List.copyOf(view.tasksOn(node)))) {
            if (task.state() == TaskState.RUNNING && task.desired() == TaskState.RUNNING) {
                run(node, task);
            }
        }
        Map<String, Optional<VolumeIdentity>> disk = disk(node);
        var held =
                new NodeVolumes(
                        disk.entrySet().stream()
                                .map(each ->
                                        new LocalVolume(
                                                each.getKey(),
                                                false,
                                                each.getValue().orElse(null),
                                                false))
                                .toList(),
                        List.of());
        VolumeMessage.VolumeClaims reply =
                new VolumeReports(cluster.store, cluster.log)
                        .receive(
                                node,
                                new VolumeMessage.VolumeReport(
                                        1, held, results.getOrDefault(node, List.of())))
                        .join();
        for (VolumeClaim claim : reply.claims()) {
            boolean staged =
                    read(view ->
                            view.resources(VolumeHandover.KIND).stream()
                                    .map(VolumeHandover.KIND::decode)
                                    .anyMatch(each ->
                                            each.state() == VolumeHandover.State.ACTIVATING
                                                    && each.volumes().contains(claim.volume())));
            if (claim.node().equals(node)
                    && (staged || (claim.adopting() && disk.containsKey(claim.volume())))) {
                disk.put(claim.volume(), Optional.ofNullable(claim.identity()));
            }
        }
        results.put(node, reply.orders().stream().map(order -> carryOut(node, order)).toList());
    }

    private void run(NodeId node, Task task) {
        ServiceSpec spec =
                read(view -> view.spec(task.serviceId(), task.specVersion())).orElseThrow();
        if (RepositoryRequest.isJob(spec)) {
            if (downloadsFinish) {
                cluster.end(task, full.contains(node) ? TaskState.FAILED : TaskState.COMPLETE);
            }
        } else if (spec.job()) {
            cluster.end(task, TaskState.COMPLETE);
        } else {
            for (String volume : new ServiceVolumes(spec).named()) {
                assertThat(disk(node).containsKey(volume) || !volume.endsWith("_data"))
                        .as("%s starts on its data", spec.name())
                        .isTrue();
                disk(node).putIfAbsent(volume, Optional.empty());
            }
        }
    }

    private DiskOrder.Result carryOut(NodeId node, DiskOrder order) {
        if (order.kind() == DiskOrder.Kind.DELETE && broken.contains(node)) {
            return new DiskOrder.Result(order.id(), "the volume is in use");
        }
        if (order.kind() == DiskOrder.Kind.DELETE) {
            disk(node)
                    .entrySet()
                    .removeIf(each ->
                            each.getKey().equals(order.volume())
                                    && (order.identity() == null
                                            || each.getValue()
                                                    .equals(Optional.of(order.identity()))));
        }
        return new DiskOrder.Result(order.id(), "");
    }

    @Override
    public boolean name(ClusterImage image) {
        return true;
    }

    @Override
    public Optional<String> findArchitecture(ClusterImage image) {
        return Optional.empty();
    }

    @Override
    public Optional<NodeVolumes> survey(NodeId asked) {
        return Optional.empty();
    }

    @Override
    public RelayedQuery.Reply order(NodeId asked, String project, AdoptionOrder order) {
        throw new AssertionError("a preview adopts nothing");
    }
}
