package belt.store;

import belt.core.Bytes;
import belt.core.Secret;
import belt.core.codec.RecordCodec;
import belt.model.AttachedContainer;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.Edit;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.JoinTicket;
import belt.model.LocalVolume;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.NodeVolumes;
import belt.model.OperatorCertificate;
import belt.model.PastChange;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Role;
import belt.model.RootRotation;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Objects with the same ids in every run.
final class Samples {
    static final Instant NOON = Instant.parse("2026-03-01T12:00:00.123Z");

    private Samples() {}

    /// An id in the right form, made from a number.
    static String id(String kind, long number) {
        String digits = Long.toString(number, 36);
        return kind + "0".repeat(25 - kind.length() - digits.length()) + digits;
    }

    /// An empty cluster whose CA is being replaced.
    static Cluster rotating() {
        return RecordCodec.of(Cluster.class)
                .decode(new byte[0])
                .withRotation(new RootRotation("NEW ROOT", Secret.of("NEW KEY"), "CROSS-SIGNED"));
    }

    /// An empty cluster with two operators, one of them revoked.
    static Cluster withOperators() {
        var ada =
                new OperatorCertificate("1f", "ada", "deploy", NOON, NOON.plusSeconds(3600), null);
        var bob = new OperatorCertificate("2e", "bob", "read", NOON, NOON.plusSeconds(60), null);
        return RecordCodec.of(Cluster.class)
                .decode(new byte[0])
                .withOperators(List.of(ada, bob.revokedAt(NOON.plusSeconds(5))));
    }

    /// A change by which a service was scaled.
    static Action.RecordChange change(long replicas) {
        var edit =
                new Edit.OfService(
                        serviceId(1), spec("web1", replicas - 1), spec("web1", replicas));
        return new Action.RecordChange(
                new PastChange(0, Instant.EPOCH, "ada", "belt service scale web1", edit, null));
    }

    static NodeId nodeId(long number) {
        return new NodeId(id("n", number));
    }

    static ServiceId serviceId(long number) {
        return new ServiceId(id("s", number));
    }

    static TaskId taskId(long number) {
        return new TaskId(id("t", number));
    }

    /// For w1 and w2, valid for an hour from noon.
    static JoinTicket ticket() {
        return new JoinTicket(
                "a".repeat(64),
                Role.WORKER,
                "batch",
                List.of("w1", "w2"),
                NOON.plusSeconds(3600),
                List.of());
    }

    static JoinTicket.Use use() {
        return new JoinTicket.Use("w1", nodeId(1), "b".repeat(64), "10.0.0.1");
    }

    static String fileId(long number) {
        return id("f", number);
    }

    static StoredFile file(FileKind kind, long number) {
        return new StoredFile(
                kind,
                fileId(number),
                Meta.NEW,
                "file" + number,
                Map.of("a", "b"),
                number == 2 ? "golang" : "",
                Bytes.of(new byte[] {1, 2, (byte) number}));
    }

    /// A service that refers to a secret or config.
    static ServiceSpec using(ServiceSpec spec, String file) {
        TaskSpec task = spec.task();
        var secrets = List.of(new FileReference(file, "x", "x", "0", "0", 0444));
        return spec.withTask(
                task.withContainer(
                        task.container().withFiles(task.container().mounts(), secrets, List.of())));
    }

    static String networkId(long number) {
        return id("w", number);
    }

    /// An overlay network with 13 free addresses; network 5 is the ingress network.
    static Network network(long number) {
        String three = "10.0." + number + ".";
        return network(
                number,
                List.of(
                        new Network.Subnet(
                                three + "0/28", three + "1", three + "0/28", List.of(), "")));
    }

    static Network network(long number, List<Network.Subnet> subnets) {
        var spec =
                new NetworkSpec(
                        "net" + number,
                        Map.of("a", "b"),
                        NetworkSpec.OVERLAY,
                        Map.of(),
                        false,
                        true,
                        number == 5,
                        false,
                        "default",
                        Map.of(),
                        List.of(),
                        "");
        return new Network(networkId(number), Meta.NEW, spec, 4096 + (int) number, subnets);
    }

    static ServiceSpec on(ServiceSpec spec, String... networks) {
        TaskSpec task = spec.task();
        return spec.withTask(
                new TaskSpec(
                        task.runtime(),
                        task.container(),
                        task.limits(),
                        task.reservations(),
                        task.restart(),
                        task.placement(),
                        task.logDriver(),
                        Arrays.stream(networks)
                                .map(each -> new NetworkAttachmentConfig(each, List.of(), Map.of()))
                                .toList(),
                        task.forceUpdate()));
    }

    static ServiceSpec publishing(ServiceSpec spec, EndpointMode mode, PublishMode publish) {
        var port = new PortConfig("", Protocol.TCP, 80, 8080, publish);
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.task(),
                spec.mode(),
                null,
                null,
                new EndpointSpec(mode, List.of(port)));
    }

    static AttachedContainer attached(long number, long node, long network, String... addresses) {
        return new AttachedContainer(
                id("c", number),
                nodeId(node),
                "box" + number,
                List.of(),
                new NetworkAttachment(networkId(network), List.of(addresses)));
    }

    /// A node whose beltd supports networks.
    static Node networkedNode(long number) {
        NodeDescription plain = RecordCodec.of(NodeDescription.class).decode(new byte[0]);
        return node(number)
                .withDescription(
                        new NodeDescription(
                                "",
                                plain.platform(),
                                plain.resources(),
                                plain.engine(),
                                plain.tls(),
                                "",
                                List.of(NodeDescription.NETWORKS)));
    }

    static Node node(long number) {
        return new Node(
                nodeId(number),
                0,
                Meta.NEW,
                new NodeSpec("node" + number, Map.of("a", "b"), Role.WORKER, Availability.ACTIVE),
                Role.WORKER,
                Membership.ACCEPTED,
                RecordCodec.of(NodeDescription.class).decode(new byte[0]),
                new NodeStatus(NodeState.UNKNOWN, "", "10.0.0." + number),
                null);
    }

    static ServiceSpec spec(String name, long replicas) {
        return new ServiceSpec(
                name,
                Map.of(),
                RecordCodec.of(TaskSpec.class).decode(new byte[0]),
                new ServiceMode.Replicated(replicas),
                null,
                null,
                null);
    }

    static Service service(long number, ServiceSpec spec) {
        return new Service(serviceId(number), Meta.NEW, spec, 0, null, 0, List.of(), null, 0);
    }

    static Service service(long number) {
        return service(number, spec("web" + number, 2));
    }

    static Task softTask(long number, long service, long specVersion) {
        return new Task(
                taskId(number),
                0,
                new Meta(0, NOON.plusSeconds(number), NOON),
                serviceId(service),
                specVersion,
                number,
                null,
                TaskStatus.of(TaskState.PENDING, NOON),
                TaskState.RUNNING,
                0);
    }

    static Action.AssignTasks assign(long service, long specVersion, long... tasks) {
        return new Action.AssignTasks(
                serviceId(service),
                specVersion,
                0,
                Arrays.stream(tasks)
                        .mapToObj(task ->
                                new Action.NewTask(taskId(task), task, 1, TaskState.RUNNING))
                        .toList());
    }

    static Action.ReportTasks report(long number, TaskState state) {
        return report(number, state, "", null);
    }

    static Action.ReportTasks report(
            long number,
            TaskState state,
            String message,
            belt.model.@Nullable ContainerStatus container) {
        return new Action.ReportTasks(
                List.of(
                        new Action.TaskReport(
                                number,
                                state,
                                NOON.plusMillis(50),
                                message,
                                "",
                                container,
                                List.of())));
    }

    static TxResult apply(Store store, Action... actions) {
        return apply(store, NOON, actions);
    }

    /// Applies the actions after encoding and decoding them, as the log does.
    static TxResult apply(Store store, Instant at, Action... actions) {
        var entry = new Entry(at, List.of(List.of(actions)));
        return store.apply(EntryCodec.decode(EntryCodec.encode(entry))).getFirst();
    }

    static Task task(Store store, long number) {
        return store.read(view -> view.task(taskId(number)).orElseThrow());
    }

    static Node node(Store store, long number) {
        return store.read(view -> view.node(nodeId(number)).orElseThrow());
    }

    static Action.PutClaim claim() {
        return new Action.PutClaim(
                new VolumeClaim(
                        "data", Meta.NEW, new NodeId("n".repeat(25)), "node2", true, null, false),
                0);
    }

    static Action[] identityAndResources() {
        var identity = new VolumeIdentity(id("v", 1), id("c", 2), 3);
        var held =
                new NodeVolumes(
                        List.of(new LocalVolume("data", true, identity, true)), List.of("logs"));
        return new Action[] {
            new Action.PutClaim(claim().claim().adoptingAs(identity), 0),
            new Action.PutResource(NodeVolumes.KIND.encode(nodeId(1).value(), held), 0),
            new Action.PutResource(
                    new StoredResource(
                            "of-a-later-version", "x", Meta.NEW, Bytes.of(new byte[] {1, 2})),
                    0),
            new Action.RemoveResource("other", "y", Action.ANY_VERSION)
        };
    }
}
