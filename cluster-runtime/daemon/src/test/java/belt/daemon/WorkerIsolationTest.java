package belt.daemon;

import static belt.daemon.Stored.cluster;
import static belt.daemon.Stored.known;
import static belt.daemon.Stored.secret;
import static org.assertj.core.api.Assertions.assertThat;

import belt.api.CertificateMessage;
import belt.api.ImageMessage;
import belt.api.JoinMessage;
import belt.api.Message;
import belt.api.MessageCodec;
import belt.api.SessionMessage;
import belt.api.TaskMessage;
import belt.core.RandomId;
import belt.core.json.JsonObject;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.json.JsonBodies;
import belt.model.Cluster;
import belt.model.EngineDescription;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Role;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.pki.CertificateRequest;
import belt.pki.JoinToken;
import belt.pki.NodeIdentity;
import belt.pki.tls.TokenCheck;
import belt.spec.json.ServiceSpecJson;
import belt.store.Action;
import belt.store.SoftChange;
import belt.transport.CloseCause;
import belt.transport.DialOptions;
import belt.transport.EventLoops;
import belt.transport.StreamClient;
import belt.transport.StreamLimits;
import belt.transport.StreamListener;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// What a worker's certificate, or a join token, gets out of the cluster port.
class WorkerIsolationTest {
    /// The test's own nodes send no heartbeats.
    @AutoClose
    private final TestCluster cluster =
            TestCluster.builder().managers(1).workers(1).heartbeat(Duration.ofMinutes(5)).start();

    private final TestNode one = cluster.node("node1");

    private static JsonObject json(String text) {
        return JsonBodies.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /// A node without a process, which is ready for tasks.
    private NodeId silentNode() throws Exception {
        Node self = known(one, one.id());
        var id = new NodeId(RandomId.next());
        NodeDescription like = self.description();
        var node =
                new Node(
                        id,
                        0,
                        Meta.NEW,
                        self.spec().withRole(Role.WORKER),
                        Role.WORKER,
                        Membership.ACCEPTED,
                        new NodeDescription(
                                "silent",
                                like.platform(),
                                like.resources(),
                                new EngineDescription("28.0", Map.of(), List.of(), ""),
                                like.tls(),
                                like.beltVersion(),
                                like.features()),
                        new NodeStatus(NodeState.UNKNOWN, "", "127.0.0.9"),
                        null);
        one.manager().raft().propose(List.of(new Action.PutNode(node, 0))).get();
        var ready = new NodeStatus(NodeState.READY, "", "127.0.0.9");
        one.manager().store().soft(List.of(new SoftChange.NodeSeen(id, ready)));
        return id;
    }

    private Task runOn(NodeId node, String name, String secret) {
        ServiceId service =
                cluster.control()
                        .createService(
                                ServiceSpecJson.read(
                                        json(
                                                """
                                                {"Name":"%s","Labels":{"a":"%s-label"},"TaskTemplate":{"Runtime":"belt/exec",
                                                "ContainerSpec":{"Command":["sleep"],"Env":["A=%s-env"],"Secrets":[{"SecretID":"%s",
                                                "SecretName":"%s","File":{"Name":"s","UID":"0","GID":"0","Mode":292}}]},
                                                "Placement":{"Constraints":["node.id==%s"]}}}\
                                                """
                                                        .formatted(
                                                                name, name, name, secret, name,
                                                                node))));
        Await.until("there is a task", () -> !tasks(service).isEmpty());
        return tasks(service).getFirst();
    }

    private List<Task> tasks(ServiceId service) {
        return one.manager()
                .store()
                .read(view ->
                        view.tasksOf(service).stream().filter(task -> task.number() != 0).toList());
    }

    /// Everything that a manager sends on a stream.
    private static final class Received implements StreamListener {
        private final List<Message> messages = new CopyOnWriteArrayList<>();
        private final List<String> payloads = new CopyOnWriteArrayList<>();

        @Override
        public void onOpen(belt.transport.Stream stream) {}

        @Override
        public void onFrame(belt.transport.Stream stream, byte kind, byte[] payload) {
            payloads.add(new String(payload, StandardCharsets.ISO_8859_1));
            MessageCodec.decode(kind, payload).ifPresent(messages::add);
        }

        @Override
        public void onClose(belt.transport.Stream stream, CloseCause cause) {}

        boolean has(String text) {
            return payloads.stream().anyMatch(each -> each.contains(text));
        }

        boolean has(Class<? extends Message> kind) {
            return messages.stream().anyMatch(kind::isInstance);
        }
    }

    private static void send(belt.transport.Stream stream, Message message) {
        stream.send(MessageCodec.kind(message), MessageCodec.payload(message));
    }

    @Test
    void aWorkersIdentityReadsOnlyItsOwnTasksByAnyMessage() throws Exception {
        TestNode two = cluster.node("node2");
        NodeIdentity worker = two.membership().identity().get();
        NodeDescription description = known(one, two.id()).description();
        two.stop(); // its agent would take the session back
        NodeId silent = silentNode();
        String hidden = secret(cluster, "hidden");
        Task other = runOn(silent, "hidden", hidden);
        Map<Class<?>, Object> ids =
                Map.of(
                        NodeId.class, silent,
                        TaskId.class, other.id(),
                        ServiceId.class, other.serviceId());
        Cluster stored = cluster(one);
        var address = new InetSocketAddress(one.address(), one.config().clusterPort());
        InstantSource clock = InstantSource.system();
        var token = new TokenCheck(JoinToken.parse(stored.workerToken()), clock);
        var asWorker = new Received();
        var asStranger = new Received();
        try (EventLoops loops = EventLoops.start(1)) {
            var client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT);
            var member = client.connect(DialOptions.member(address, () -> worker, clock), asWorker);
            var stranger = client.connect(DialOptions.joining(address, token), asStranger);
            var hello = new SessionMessage.Hello(1, 1, description, two.address(), List.of());
            send(member, hello);
            Await.until("there is a session", () -> asWorker.has(TaskMessage.Assignments.class));

            String request = CertificateRequest.create().pem();
            for (String text :
                    List.of(hidden, "hidden", silent.value(), other.id().value(), request)) {
                for (Message each : new EveryMessage(ids, text).all()) {
                    // a request for a layer has a stream of its own, which its refusal closes
                    send(
                            each instanceof ImageMessage.ToHolder
                                    ? client.connect(
                                            DialOptions.member(address, () -> worker, clock),
                                            asWorker)
                                    : member,
                            each);
                    send(stranger, each);
                }
                send(member, hello); // one of them was a greeting with another description
            }

            runOn(new NodeId(worker.nodeId()), "visible", secret(cluster, "visible"));
            Await.until("its own task arrives", () -> asWorker.has("visible-env"));
            Await.until(
                    "a certificate arrives",
                    () -> asWorker.has(CertificateMessage.RenewReply.class));
            send(stranger, new JoinMessage.RootRequest());
            Await.until("the root arrives", () -> asStranger.has(JoinMessage.RootReply.class));
        }
        assertThat(asWorker.messages)
                .filteredOn(each -> each instanceof CertificateMessage.RenewReply)
                .allMatch(each ->
                        each instanceof CertificateMessage.RenewReply reply
                                && reply.role() == Role.WORKER
                                && reply.logKey().reveal().isEmpty());
        for (String secret :
                List.of(
                        "hidden-env",
                        "hidden-label",
                        "hidden-content",
                        "PRIVATE KEY",
                        stored.workerToken().reveal(),
                        stored.managerToken().reveal(),
                        cluster(one).dataKey().reveal())) {
            assertThat(asWorker.has(secret)).as(secret).isFalse();
            assertThat(asStranger.has(secret)).as(secret).isFalse();
        }
        assertThat(tasks(other.serviceId()))
                .as("nobody but its node reports on a task")
                .allMatch(task -> task.state() == TaskState.ASSIGNED);
    }
}
