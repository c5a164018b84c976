package belt.control;

import belt.core.RandomId;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.ClusterId;
import belt.model.ClusterSpec;
import belt.model.ContainerFeatures;
import belt.model.ContainerSpec;
import belt.model.EndpointSpec;
import belt.model.EngineDescription;
import belt.model.FailureAction;
import belt.model.FileReference;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.MinimumVersion;
import belt.model.Mount;
import belt.model.NetworkAttachmentConfig;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Placement;
import belt.model.Platform;
import belt.model.Privileges;
import belt.model.Resources;
import belt.model.RestartPolicy;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.TaskRuntime;
import belt.model.TaskSpec;
import belt.model.UpdateConfig;
import belt.model.UpdateOrder;
import belt.model.VolumeClaim;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupScope;
import belt.model.backup.BackupStatus;
import belt.model.backup.VolumeSnapshot;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.setting.BackupSettings;
import belt.model.setting.Claims;
import belt.model.setting.RecoveryPolicy;
import belt.pki.ClusterCa;
import belt.pki.JoinToken;
import belt.store.Action;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Services and nodes for tests.
public final class Specs {
    static final EngineDescription ENGINE = new EngineDescription("20.10.24", Map.of(), List.of());

    private Specs() {}

    public static ContainerSpec container(String image) {
        return container(image, Privileges.NONE);
    }

    public static ContainerSpec container(String image, Privileges privileges) {
        return ContainerSpec.builder().image(image).privileges(privileges).build();
    }

    /// The service with secrets.
    public static ServiceSpec withSecrets(ServiceSpec spec, FileReference... secrets) {
        return withTask(
                spec,
                task ->
                        task.withContainer(
                                task.container()
                                        .withFiles(List.of(), List.of(secrets), List.of())));
    }

    /// The node with a beltd that is older than the minimum version.
    public static Node outdated(Node node) {
        NodeDescription said = node.description();
        return node.withDescription(
                new NodeDescription(
                        said.hostname(),
                        said.platform(),
                        said.resources(),
                        said.engine(),
                        said.tls(),
                        "0.3.0",
                        List.of("files", NodeDescription.NETWORKS)));
    }

    /// The node with a beltd that supports networks.
    ///
    /// @param routes the ranges that its host has routes to
    public static Node withNetworks(Node node, String... routes) {
        return withFeatures(node, List.of(routes), NodeDescription.NETWORKS);
    }

    /// The node with a beltd that supports encrypted networks.
    ///
    /// @param key its WireGuard key; empty = WireGuard is not installed
    public static Node withEncryption(Node node, String key) {
        Node able =
                withFeatures(node, List.of(), NodeDescription.NETWORKS, NodeDescription.ENCRYPTION);
        return able.withDescription(able.description().withTunnelKey(key));
    }

    /// The service on networks.
    public static ServiceSpec on(ServiceSpec spec, String... networks) {
        return withTask(
                spec,
                task ->
                        task.withNetworks(
                                Stream.of(networks)
                                        .map(each ->
                                                new NetworkAttachmentConfig(
                                                        each, List.of(), Map.of()))
                                        .toList()));
    }

    /// The node with a certificate.
    ///
    /// @param trustRoot the root that it trusts
    /// @param issuer the CA of its certificate
    public static Node withCa(Node node, ClusterCa trustRoot, ClusterCa issuer) {
        var tls = NodeDescription.TlsInfo.of(trustRoot.rootPem(), issuer.root());
        return node.withDescription(node.description().withTls(tls));
    }

    /// A cluster with this CA.
    public static Cluster cluster(ClusterCa ca) {
        return new Cluster(
                new ClusterId(RandomId.next()),
                Meta.NEW,
                ClusterSpec.DEFAULT,
                JoinToken.create(ca.rootPem(), new SecureRandom()).text(),
                JoinToken.create(ca.rootPem(), new SecureRandom()).text(),
                ca.rootPem(),
                ca.keyPem(),
                List.of("10.0.0.0/8"),
                24,
                4789,
                List.of());
    }

    public static Node withHandovers(Node node) {
        return withFeatures(node, List.of(), NodeDescription.HANDOVERS);
    }

    private static Node withFeatures(Node node, List<String> routes, String... features) {
        NodeDescription said = node.description();
        return node.withDescription(
                new NodeDescription(
                        said.hostname(),
                        said.platform(),
                        said.resources(),
                        said.engine(),
                        said.tls(),
                        said.beltVersion(),
                        Stream.concat(MinimumVersion.FEATURES.stream(), Stream.of(features))
                                .distinct()
                                .toList(),
                        routes));
    }

    public static TaskSpec task(String image) {
        return new TaskSpec(
                TaskRuntime.CONTAINER,
                container(image),
                Resources.NONE,
                Resources.NONE,
                RestartPolicy.DEFAULT,
                Placement.NONE,
                null,
                List.of(),
                0);
    }

    public static TaskSpec reserving(TaskSpec task, Resources reservations) {
        return new TaskSpec(
                task.runtime(),
                task.container(),
                task.limits(),
                reservations,
                task.restart(),
                task.placement(),
                task.logDriver(),
                task.networks(),
                task.forceUpdate());
    }

    public static TaskSpec placed(TaskSpec task, Placement placement) {
        return new TaskSpec(
                task.runtime(),
                task.container(),
                task.limits(),
                task.reservations(),
                task.restart(),
                placement,
                task.logDriver(),
                task.networks(),
                task.forceUpdate());
    }

    public static TaskSpec restarting(TaskSpec task, RestartPolicy restart) {
        return new TaskSpec(
                task.runtime(),
                task.container(),
                task.limits(),
                task.reservations(),
                restart,
                task.placement(),
                task.logDriver(),
                task.networks(),
                task.forceUpdate());
    }

    public static ServiceSpec spec(String name, TaskSpec task, ServiceMode mode) {
        return new ServiceSpec(name, Map.of(), task, mode, null, null, null);
    }

    public static ServiceSpec replicated(String name, long replicas) {
        return spec(name, task("hello"), new ServiceMode.Replicated(replicas));
    }

    public static ServiceSpec global(String name) {
        return spec(name, task("hello"), new ServiceMode.Global());
    }

    public static ServiceSpec withTask(ServiceSpec spec, UnaryOperator<TaskSpec> change) {
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                change.apply(spec.task()),
                spec.mode(),
                spec.update(),
                spec.rollback(),
                spec.endpoint());
    }

    public static ServiceSpec withImage(ServiceSpec spec, String image) {
        return withTask(
                spec,
                task ->
                        new TaskSpec(
                                task.runtime(),
                                container(image),
                                task.limits(),
                                task.reservations(),
                                task.restart(),
                                task.placement(),
                                task.logDriver(),
                                task.networks(),
                                task.forceUpdate()));
    }

    public static ServiceSpec withUpdate(ServiceSpec spec, UpdateConfig update) {
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.task(),
                spec.mode(),
                update,
                spec.rollback(),
                spec.endpoint());
    }

    public static ServiceSpec withEndpoint(ServiceSpec spec, @Nullable EndpointSpec endpoint) {
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.task(),
                spec.mode(),
                spec.update(),
                spec.rollback(),
                endpoint);
    }

    public static Service service(ServiceSpec spec) {
        return new Service(
                new ServiceId(RandomId.next()), Meta.NEW, spec, 0, null, 0, List.of(), null, 0);
    }

    public static Resources resources(int cpus, long memoryMiB) {
        return new Resources(cpus * 1_000_000_000L, memoryMiB << 20, 0, List.of());
    }

    public static UpdateConfig update(long parallelism, UpdateOrder order, FailureAction action) {
        return new UpdateConfig(parallelism, Duration.ZERO, action, null, 0, order);
    }

    public static Node node(String name, Map<String, String> labels, Resources resources) {
        return new Node(
                new NodeId(RandomId.next()),
                0,
                Meta.NEW,
                new NodeSpec("", labels, Role.WORKER, Availability.ACTIVE),
                Role.WORKER,
                Membership.ACCEPTED,
                new NodeDescription(
                        name,
                        new Platform("x86_64", "linux"),
                        resources,
                        ENGINE,
                        new NodeDescription.TlsInfo("", "", ""),
                        MinimumVersion.TEXT),
                new NodeStatus(NodeState.UNKNOWN, "", "10.0.0.1"),
                null);
    }

    public static Node node(String name) {
        return node(name, Map.of(), resources(4, 8192));
    }

    /// A backup job that is not due for years.
    public static ServiceSpec backupJob(String volume, String repository, RecoveryPolicy policy) {
        ServiceSpec job =
                ServiceSpec.ofProcess(volume + "-backup", List.of("true"))
                        .withMode(new ServiceMode.ReplicatedJob(1, 1))
                        .withLabel("belt.schedule", "0 0 29 2 *");
        return job.withSettings(
                        job.settings()
                                .withBackup(
                                        new BackupSettings(
                                                volume,
                                                repository,
                                                0,
                                                "",
                                                "",
                                                Duration.ZERO,
                                                Duration.ZERO,
                                                Duration.ZERO))
                                .withRecovery(policy))
                .withClaims(Claims.NONE.declaring(List.of(volume)));
    }

    /// Records a successful backup.
    public static Action backedUp(
            VolumeClaim claim, String repository, String snapshot, Instant time) {
        String volume = claim.volume();
        var saved =
                new VolumeSnapshot(
                        snapshot,
                        time,
                        volume,
                        BackupScope.UNKNOWN,
                        Objects.requireNonNull(claim.identity()).id(),
                        snapshot,
                        volume,
                        VolumeSnapshot.Pass.SINGLE,
                        1,
                        1,
                        true,
                        false,
                        new VolumeSnapshot.Conditions(true, false));
        return new Action.PutResource(
                BackupStatus.KIND.encode(
                        volume,
                        BackupStatus.initial(repository)
                                .after(volume, new BackupEvent.Saved(List.of(saved)))),
                Action.ANY_VERSION);
    }

    /// A service with one replica that mounts named volumes.
    public static ServiceSpec mounting(
            String name, Map<String, String> labels, List<String> volumes) {
        List<Mount> mounts =
                volumes.stream()
                        .map(each ->
                                new Mount(
                                        "volume",
                                        each,
                                        "/" + each,
                                        false,
                                        "",
                                        "",
                                        false,
                                        false,
                                        null,
                                        null))
                        .toList();
        return new ServiceSpec(
                name,
                labels,
                task("hello").withContainer(container("hello").change().mounts(mounts).build()),
                new ServiceMode.Replicated(1),
                null,
                null,
                null);
    }

    /// The spec with another image, to be rolled out in the given order.
    public static ServiceSpec release(ServiceSpec spec, String image, UpdateOrder order) {
        return spec.withTask(
                        spec.task()
                                .withContainer(
                                        spec.task().container().change().image(image).build()))
                .withUpdate(update(1, order, FailureAction.CONTINUE));
    }

    /// The node with a beltd that prepares and shares registry images.
    public static Node withRegistryImages(Node node) {
        return withFeatures(node, List.of(), NodeDescription.REGISTRY_IMAGES);
    }

    /// The node with a beltd that can take part in every volume handover.
    public static Node upToDate(Node node) {
        return withFeatures(
                node,
                List.of(),
                Stream.concat(
                                ContainerFeatures.CURRENT.supported().stream(),
                                Stream.of(NodeDescription.HANDOVERS))
                        .toArray(String[]::new));
    }

    /// The same with networks and registry images.
    public static Node withEveryFeature(Node node) {
        return withFeatures(
                node,
                List.of(),
                Stream.concat(
                                ContainerFeatures.CURRENT.supported().stream(),
                                Stream.of(
                                        NodeDescription.HANDOVERS,
                                        NodeDescription.NETWORKS,
                                        NodeDescription.REGISTRY_IMAGES))
                        .toArray(String[]::new));
    }

    /// The node with a beltd that supports every container setting.
    public static Node withContainerFeatures(Node node) {
        return withFeatures(
                node, List.of(), ContainerFeatures.CURRENT.supported().toArray(String[]::new));
    }

    public static Node withDeployments(Node node) {
        return withFeatures(
                node,
                List.of(),
                NodeDescription.NETWORKS,
                DeploymentRequest.FEATURE,
                NodeDescription.SNAPSHOTS);
    }
}
