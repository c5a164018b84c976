package belt.control.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.Message;
import belt.api.RoleMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.NodeOps;
import belt.control.problem.ControlProblem;
import belt.model.Location;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RolesTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final Group group = new Group();

    private static final class Group implements RaftMembership {
        final Map<NodeId, Boolean> members = new ConcurrentHashMap<>();

        @Override
        public Map<NodeId, Boolean> members() {
            return Map.copyOf(members);
        }

        @Override
        public void add(NodeId id, String raftAddress) {
            members.put(id, true);
        }

        @Override
        public void remove(NodeId id) {
            members.remove(id);
        }

        @Override
        public void transferLeadership(NodeId target) {}
    }

    private static NodeSpec manager(Node node) {
        NodeSpec spec = node.spec();
        return new NodeSpec(spec.name(), spec.labels(), Role.MANAGER, spec.availability());
    }

    @Test
    void aNodeThatOtherSitesCannotReachBecomesNoManager() {
        Node home = cluster.join(Specs.node("home"));
        Node made = Specs.node("cloud");
        Node cloud =
                cluster.join(
                        made.withDescription(
                                made.description()
                                        .withLink(
                                                new Location("aws/eu-west-1", "198.51.100.7"),
                                                1500)));
        var nodes = new NodeOps(cluster.store, cluster.log, group);

        assertThatThrownBy(() -> nodes.update(home.id(), home.meta().version(), manager(home)))
                .hasMessageContaining(
                        "node home cannot become a manager: it has no public address");

        nodes.update(cloud.id(), cloud.meta().version(), manager(cloud));
        Node promoted = cluster.store.read(view -> view.node(cloud.id())).orElseThrow();
        assertThat(promoted.spec().role()).isEqualTo(Role.MANAGER);
    }

    @Test
    void anOutdatedNodeBecomesNoManager() throws Exception {
        Node current = Specs.node("old");
        Node old = cluster.join(Specs.outdated(current));
        var nodes = new NodeOps(cluster.store, cluster.log, group);
        String text =
                "node old cannot become a manager: its beltd 0.3.0 is older than 0.4.0; run belt repair old";

        assertThatThrownBy(() -> nodes.update(old.id(), old.meta().version(), manager(old)))
                .hasMessageContaining(text);

        // a node that joined with a manager's token already has the desired role of a manager
        cluster.propose(new Action.SetNodeSpec(old.id(), manager(old), Action.ANY_VERSION));
        Node self = Specs.node("self");
        group.add(self.id(), "");
        cluster.join(self);
        try (var roles = new Roles(cluster.store, cluster.log, group, self.id())) {
            roles.start();
            assertThat(ask(roles, old.id())).startsWith(text);
            assertThat(group.members()).doesNotContainKey(old.id());

            cluster.propose(new Action.DescribeNode(old.id(), current.description(), "10.0.0.1"));
            assertThat(ask(roles, old.id())).isEmpty();
            assertThat(group.members()).containsKey(old.id());
        }
    }

    @Test
    void theLastManagerIsNotDemotedAndNoMemberIsRemoved() {
        cluster.propose(new Action.PutCluster(Specs.cluster(ClusterCa.create(cluster.clock)), 0));
        Node worker = cluster.join(Specs.node("worker"));
        NodeId only = cluster.join(Specs.node("only")).id();
        cluster.propose(new Action.SetNodeSpec(only, manager(worker), Action.ANY_VERSION));
        group.add(only, "");
        var nodes = new NodeOps(cluster.store, cluster.log, group);

        long seen = cluster.node(only).meta().version();
        assertThatThrownBy(() -> nodes.update(only, seen, worker.spec()))
                .hasMessageEndingWith("attempting to demote the last manager of the swarm");
        assertThatThrownBy(() -> nodes.remove(only, true))
                .hasMessageEndingWith(
                        "is a cluster manager and is a member of the raft cluster. It must be"
                                + " demoted to worker before removal")
                .hasFieldOrPropertyWithValue("code", ControlProblem.STILL_MANAGER);
        assertThatThrownBy(() -> nodes.remove(worker.id(), false))
                .hasMessageEndingWith("node " + worker.id() + " is not down and can't be removed")
                .hasFieldOrPropertyWithValue("code", ControlProblem.NODE_NOT_DOWN);
        nodes.remove(worker.id(), true);
        List<Node> left = cluster.store.read(view -> List.copyOf(view.nodes()));
        assertThat(left).extracting(Node::id).containsExactly(only);
    }

    private static String ask(Roles roles, NodeId id) throws Exception {
        Message answer =
                roles.join(id, new RoleMessage.RaftJoin("a:1", "a:2", "a:3"))
                        .get(10, TimeUnit.SECONDS);
        return ((RoleMessage.RaftJoined) answer).error();
    }
}
