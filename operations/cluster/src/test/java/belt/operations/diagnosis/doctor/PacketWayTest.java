package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NetworkFacts.Difference;
import belt.client.ServiceForwarding;
import belt.client.ServiceForwarding.Endpoint;
import belt.client.ServiceForwarding.OnNetwork;
import belt.client.ServiceForwarding.Port;
import belt.client.ServiceForwarding.Virtual;
import belt.operations.diagnosis.doctor.PacketWay.Place;
import belt.operations.diagnosis.doctor.PacketWay.Question;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A service `web` with a task on each of three nodes, on the networks `ingress` and `shop`. All is well until a test
/// changes something.
class PacketWayTest {
    private static final Question PORT = new Question("web", "8080/tcp", "node1", List.of());
    private static final Question NAME = new Question("web", "", "node1", List.of());

    private final Answers answers = new Answers(3);
    private final Map<String, String> changed = new HashMap<>();
    private final List<Difference> faults = new ArrayList<>();
    private boolean serving = true;
    private long running = 3;
    private boolean subscribed = true;

    /// @param what `port`, `virtual`, `entry 2` for that of node 2, `answer 2`
    private String state(String what, String usual) {
        return changed.getOrDefault(what, usual);
    }

    private ServiceForwarding forwarding(int node) {
        if (node == 1 && !subscribed) {
            return new ServiceForwarding(
                    List.of(new Port(8080, "tcp", 80, "present", List.of())),
                    List.of(),
                    List.of("ingress", "shop"));
        }
        var networks = new ArrayList<OnNetwork>();
        for (String name : List.of("ingress", "shop")) {
            boolean ingress = name.equals("ingress");
            String range = ingress ? "10.0.0." : "10.0.1.";
            List<String> targets =
                    serving
                            ? IntStream.rangeClosed(1, 3).mapToObj(each -> range + each).toList()
                            : List.of();
            networks.add(
                    new OnNetwork(
                            name,
                            name,
                            ingress,
                            true,
                            ingress ? 4096 : 4097,
                            4789,
                            node == 1 ? faults : List.of(),
                            List.of(new Virtual("10.0.1.99", state("virtual", "present"), targets)),
                            IntStream.rangeClosed(1, 3)
                                    .mapToObj(each ->
                                            new Endpoint(
                                                    "t" + each,
                                                    range + each,
                                                    "10.77.1." + each,
                                                    each == node,
                                                    serving,
                                                    state("entry " + each, "present"),
                                                    each == node
                                                            ? state("answer " + each, "accepts")
                                                            : ""))
                                    .toList()));
        }
        List<String> targets =
                serving ? List.of("10.0.0.1:80", "10.0.0.2:80", "10.0.0.3:80") : List.of();
        return new ServiceForwarding(
                List.of(
                        new Port(8080, "tcp", 80, state("port", "present"), targets),
                        new Port(5353, "udp", 53, "present", List.of("10.0.0.1:53"))),
                networks);
    }

    private List<Hop> hops(Question question) {
        var tasks = new HashMap<String, Place>();
        var nodes = new HashMap<String, ServiceForwarding>();
        for (int node = 1; node <= 3; node++) {
            tasks.put("t" + node, new Place("web." + node, "node" + node));
            nodes.put("node" + node, forwarding(node));
        }
        return new PacketWay(question, running, tasks, nodes, answers.diagnosis()).hops();
    }

    private Hop broken(Question question) {
        return hops(question).stream().filter(Hop::broken).findFirst().orElseThrow();
    }

    private static Cause cause(Hop hop) {
        Finding problem = hop.problem();
        return problem == null ? Cause.CLOCK_OFF : problem.cause();
    }

    @Test
    void aClientsPacketIsFollowedToEachTask() {
        assertThat(hops(PORT))
                .noneMatch(Hop::broken)
                .extracting(hop -> hop.where() + ": " + hop.what())
                .containsExactly(
                        "node1: 8080/tcp forwards to port 80 of web",
                        "node1: network ingress, VXLAN 4096",
                        "node1: distributed over 3 tasks: 10.0.0.1:80, 10.0.0.2:80, 10.0.0.3:80",
                        "web.1 on node1: 10.0.0.1:80 accepts connections",
                        "node1 → node2: VXLAN 4096 to 10.77.1.2:4789/udp",
                        "web.2 on node2: 10.0.0.2:80 accepts connections",
                        "node1 → node3: VXLAN 4096 to 10.77.1.3:4789/udp",
                        "web.3 on node3: 10.0.0.3:80 accepts connections");
    }

    @Test
    void aContainersPacketPassesTheVirtualAddress() {
        assertThat(hops(NAME))
                .noneMatch(Hop::broken)
                .extracting(Hop::what)
                .startsWith(
                        "network shop, VXLAN 4097",
                        "web is 10.0.1.99, a virtual address",
                        "distributed over 3 tasks: 10.0.1.1, 10.0.1.2, 10.0.1.3");
        var elsewhere = new Question("web", "", "node1", List.of("back"));
        assertThat(cause(broken(elsewhere))).isEqualTo(Cause.NO_SHARED_NETWORK);
    }

    @Test
    void aMissingSubscriptionIsNotAFault() {
        subscribed = false;
        for (Question question : List.of(PORT, NAME)) {
            assertThat(hops(question)).noneMatch(Hop::broken);
            assertThat(hops(question).getLast().what()).startsWith("subscribes to web");
        }
        assertThat(cause(broken(new Question("web", "", "node1", List.of("back")))))
                .isEqualTo(Cause.NO_SHARED_NETWORK);
    }

    @Test
    void aSubsetIsCalledOne() {
        running = 24;
        for (Question question : List.of(PORT, NAME)) {
            assertThat(hops(question).get(2).what())
                    .startsWith("distributed over 3 of 24 tasks, this node's subset");
        }
    }

    @Test
    void aPacketsTargetsAreThoseThatItsFirstNodeUses() {
        assertThat(PORT.targets(forwarding(1))).containsExactly("t1", "t2", "t3");
        assertThat(new Question("web", "", "node1", List.of("back")).targets(forwarding(1)))
                .isEmpty();
        serving = false;
        assertThat(NAME.targets(forwarding(1))).isEmpty();
    }

    @Test
    void aPathThatLosesPacketsIsExplainedAsByDoctor() {
        answers.noFramesTo(3);
        Hop broken = broken(PORT);
        assertThat(broken.where()).isEqualTo("node1 → node3");
        assertThat(cause(broken)).isEqualTo(Cause.DATA_PORT_CLOSED);
    }

    @Test
    void answersMustReturn() {
        answers.noFramesFrom(2);
        assertThat(broken(PORT).where()).isEqualTo("node1 → node2");
    }

    @Test
    void eachHopHasItsCauses() {
        changed.put("answer 2", "silent");
        assertThat(cause(broken(PORT))).isEqualTo(Cause.TASK_SILENT);
        changed.put("answer 2", "refuses");
        Hop deaf = broken(PORT);
        assertThat(cause(deaf)).isEqualTo(Cause.TASK_REFUSES);
        assertThat(deaf.where()).isEqualTo("web.2 on node2");
        assertThat(deaf.problem()).extracting(Finding::command).isEqualTo("belt logs web");
        changed.put("entry 2", "missing");
        assertThat(cause(broken(PORT))).isEqualTo(Cause.ENTRY_CHANGED);
        faults.add(new Difference("forward", "overlay network ingress", "FORWARD drops"));
        assertThat(cause(broken(PORT))).isEqualTo(Cause.FORWARD_DROPPED);
        changed.put("port", "missing");
        assertThat(cause(broken(PORT))).isEqualTo(Cause.RULE_CHANGED);
        changed.put("port", "taken");
        assertThat(broken(PORT).problem())
                .extracting(Finding::command)
                .isEqualTo("belt ssh node1 sudo ss -tulnp");
    }

    @Test
    void withoutTasksThereIsNoWay() {
        serving = false;
        assertThat(cause(broken(PORT))).isEqualTo(Cause.NO_TASK);
        assertThat(cause(broken(NAME))).isEqualTo(Cause.NO_TASK);
        assertThat(hops(PORT)).hasSize(3);
        var other = new Question("web", "9090/tcp", "node1", List.of());
        assertThat(cause(broken(other))).isEqualTo(Cause.PORT_ELSEWHERE);
        assertThat(cause(broken(new Question("web", "8080/tcp", "node9", List.of()))))
                .isEqualTo(Cause.NODE_SILENT);
    }

    @Test
    void aUdpPortIsJudgedByDatagrams() {
        var udp = new Question("web", "5353/udp", "node1", List.of());
        changed.put("answer 1", "takes-datagrams");
        changed.put("answer 2", "refuses-datagrams");
        changed.put("answer 3", "takes-datagrams");
        assertThat(hops(udp))
                .filteredOn(hop -> hop.where().startsWith("web."))
                .extracting(Hop::what)
                .containsExactly(
                        "10.0.0.1:53/udp does not refuse datagrams",
                        "nothing is listening on 10.0.0.2:53/udp",
                        "10.0.0.3:53/udp does not refuse datagrams");
        assertThat(cause(broken(udp))).isEqualTo(Cause.TASK_REFUSES);
    }
}
