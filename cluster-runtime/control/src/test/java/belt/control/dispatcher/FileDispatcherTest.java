package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.TaskMessage.FileReply;
import belt.api.TaskMessage.FileRequest;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.allocator.PortAllocator;
import belt.control.ops.FileOps;
import belt.control.ops.ResourceOps;
import belt.control.ops.ServiceOps;
import belt.core.Bytes;
import belt.core.Secret;
import belt.core.StackLabel;
import belt.core.codec.RecordCodec;
import belt.model.Cluster;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.Node;
import belt.model.ResourceChange;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.state.AutoscalerCredentials;
import belt.store.Action;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FileDispatcherTest {
    private static final Bytes CONTENT = Bytes.of(new byte[] {1, 2, 3});

    private final SteppedCluster cluster = new SteppedCluster();
    private final FileDispatcher desk = new FileDispatcher(cluster.store);
    private Node node;
    private String wanted;
    private String other;
    private Task task;

    @BeforeEach
    void aServiceWithASecret() {
        cluster.propose(
                new Action.PutCluster(RecordCodec.of(Cluster.class).decode(new byte[0]), 0));
        node = cluster.join(Specs.node("busy"));
        cluster.lead();
        var files = new FileOps(cluster.store, cluster.log);
        wanted = files.create(new FileSpec(FileKind.SECRET, "a", Map.of(), "golang", CONTENT));
        other = files.create(new FileSpec(FileKind.SECRET, "b", Map.of(), "", CONTENT));
        ServiceId web =
                cluster.create(
                        Specs.withSecrets(
                                Specs.replicated("web", 3),
                                new FileReference(wanted, "a", "a", "0", "0", 0444)));
        cluster.settle();
        assertThat(cluster.running(web))
                .hasSize(3)
                .allSatisfy(each -> assertThat(each.nodeId()).isEqualTo(node.id()));
        task = cluster.running(web).getFirst();
    }

    @Test
    void givesANodeWhatItsTasksNeed() {
        FileReply reply = desk.answer(node.id(), new FileRequest(task.id(), wanted));

        assertThat(reply).isEqualTo(new FileReply(task.id(), wanted, "golang", CONTENT, ""));
    }

    @Test
    void givesNothingElse() {
        Node idle = cluster.join(Specs.node("idle"));
        assertRefused(desk.answer(node.id(), new FileRequest(task.id(), other)));
        assertRefused(desk.answer(idle.id(), new FileRequest(task.id(), wanted)));

        cluster.propose(new Action.DesireTasks(List.of(task.number()), TaskState.SHUTDOWN));
        assertRefused(desk.answer(node.id(), new FileRequest(task.id(), wanted)));
    }

    /// An older manager may have stored the service without checking it.
    @Test
    void givesBeltsCredentialsOnlyToItsOwnService() {
        String name = "belt-autoscale-0123456789ab";
        var resources = new ResourceOps(cluster.store, cluster.log);
        resources.apply(
                ResourceChange.put(AutoscalerCredentials.KIND, name, 0, new AutoscalerCredentials())
                        .withSecret(CONTENT));
        String id = resources.find(AutoscalerCredentials.KIND, name).orElseThrow().secretId();
        var secret = new FileReference(id, name, "a", "0", "0", 0400);
        ServiceId own =
                cluster.create(Specs.withSecrets(Specs.replicated("belt-autoscale", 1), secret));
        ServiceId users = cluster.create(Specs.withSecrets(Specs.replicated("mine", 1), secret));
        cluster.settle();

        assertThat(
                        desk.answer(
                                        node.id(),
                                        new FileRequest(cluster.running(own).getFirst().id(), id))
                                .content())
                .isEqualTo(CONTENT);
        FileReply refused =
                desk.answer(node.id(), new FileRequest(cluster.running(users).getFirst().id(), id));
        assertThat(refused.content()).isEqualTo(Bytes.empty());
        assertThat(refused.error()).contains(name + " is reserved for belt");
    }

    @Test
    void storedSecretsGoOnlyToUpgradedNodesThatRunTheirTasks() {
        assertThat(
                        new ServiceOps(
                                        cluster.store,
                                        cluster.log,
                                        PortAllocator::choose,
                                        InstantSource.system())
                                .secrets()
                                .set("shop", "A", Secret.of("value")))
                .isTrue();
        ServiceId id =
                cluster.create(
                        Specs.replicated("shop_web", 2)
                                .withLabel(StackLabel.NAME, "shop")
                                .changeContainer(container ->
                                        container.env(List.of("A=" + SecretReferences.to("A")))));
        cluster.settle();
        assertThat(cluster.running(id)).isEmpty();

        Node upgraded = cluster.join(Specs.upToDate(Specs.node("upgraded")));
        cluster.settle();

        assertThat(cluster.running(id))
                .hasSize(2)
                .allMatch(each -> upgraded.id().equals(each.nodeId()));
        var request = new FileRequest(cluster.running(id).getFirst().id(), SecretValues.FILE);
        assertThat(values(desk.answer(upgraded.id(), request)))
                .isEqualTo(Map.of("A", Secret.of("value")));
        assertRefused(desk.answer(node.id(), request));
        assertThat(values(desk.answer(node.id(), new FileRequest(task.id(), SecretValues.FILE))))
                .isEmpty();
    }

    private static Map<String, Secret> values(FileReply reply) {
        return RecordCodec.of(SecretValues.class).decode(reply.content().toArray()).values();
    }

    private static void assertRefused(FileReply reply) {
        assertThat(reply.content()).isEqualTo(Bytes.empty());
        assertThat(reply.error()).contains("has no secret or config");
    }
}
