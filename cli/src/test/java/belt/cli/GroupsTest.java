package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.Guests;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeMachine;
import belt.daemon.testkit.TestNode;
import belt.model.Availability;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.operations.machines.creation.ClusterLedger;
import belt.operations.machines.creation.Creation;
import belt.operations.workspace.cluster.ProviderSetting;
import belt.operations.workspace.cluster.SharedSettings;
import belt.operations.workspace.state.Journal;
import belt.operations.workspace.state.Workspace;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The controller of groups at a real cluster, whose workers join with their tickets. Its clock is set forward for what takes minutes.
@Tag("full")
class GroupsTest {
    private static final String WEB =
            "service create -d --name web --constraint node.labels.tier==web --replicas-max-per-node 1 --restart-delay 0s example/web";

    private static final NodeVolumes UPLOADS =
            new NodeVolumes(List.of(new LocalVolume("uploads", false, null, false)), List.of());

    private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
    private HostedCluster cluster;
    private Guests guests;
    private BeltRun controller;
    private Thread running;

    @BeforeEach
    void begin() throws Exception {
        cluster = HostedCluster.startAlone();
        guests = cluster.hosts().guests();
        // These tests store their groups without belt up, which would accept the provider.
        new SharedSettings(Workspace.find(cluster.folder()).require("demo"))
                .accept(ProviderSetting.findChoice("booting").stream().toList());
        controller = cluster.operator();
        controller.clock = () -> Instant.now().plus(ahead.get());
        running = Thread.ofPlatform().unstarted(() -> controller.run("cluster", "autoscale"));
    }

    @AfterEach
    void end() throws Exception {
        running.interrupt();
        running.join();
        controller.print("the controller");
        cluster.close();
    }

    /// Makes workers as an operator does, without the group's labels.
    private void join(String names) {
        cluster.belt("create 1gb '" + names + "' --driver booting --join worker");
    }

    private void awaitPool(String... names) {
        Await.until(
                "the pool is whole", this::pool, List.of(List.of(names), List.of(names))::equals);
    }

    /// Its machines and its nodes.
    private List<List<String>> pool() {
        return List.of(guests.names(), cluster.workers());
    }

    /// Minutes pass for the controller until it has decided so. A machine that is joining meanwhile can time out.
    private void awaitLater(String decision) {
        Await.until(
                decision,
                () -> {
                    boolean decided = controller.errSoFar().contains(decision);
                    if (!decided) {
                        ahead.updateAndGet(time -> time.plusSeconds(20));
                    }
                    return decided;
                });
    }

    private void awaitWhy(String name, String reason) {
        Await.until(
                "why tells: " + reason,
                () -> cluster.belt("why " + name).out,
                out -> out.contains(reason));
    }

    @Test
    void growsWithItsTasksUpToItsMaxAndKeepsTheMachineWithData() {
        cluster.storePool(1, 3);
        join("pool1");
        assertThat(cluster.belt("why pool").out)
                .contains("1 ready node, min 1, max 3", "no controller is running");
        cluster.belt("node update --label-add tier=web pool1");
        cluster.belt(WEB);
        cluster.belt("service scale -d web=4");
        cluster.await("the first task", () -> cluster.tasks().size() == 1);
        assertThat(cluster.belt("cluster autoscale --plan").out)
                .contains("pool[2:3]", "no node has room for 2 tasks of web");
        assertThat(guests.boots()).containsExactly("pool1");

        running.start();
        awaitPool("pool1", "pool2", "pool3");
        awaitWhy("web", "group pool[1:9]: cannot add a machine: the group is at its max of 3");
        assertThat(cluster.tasks().values()).containsExactlyInAnyOrder("pool1", "pool2", "pool3");

        cluster.belt(
                "service create --name db --constraint node.hostname==pool3 --mount type=volume,src=data,dst=/data example/web");
        cluster.belt("service scale db=0 web=0");
        cluster.await("no task runs", () -> cluster.tasks().isEmpty());
        awaitLater("drains and removes pool[1:2]");
        awaitPool("pool3");
        assertThat(guests.boots()).doesNotHaveDuplicates();
        assertThat(controller.errSoFar()).doesNotContain("failed");
    }

    @Test
    void movesTheTasksOfAMachineThatIsNotNeeded() {
        cluster.storePool(2, 2);
        running.start();
        awaitLabelled("pool1");
        awaitLabelled("pool2");
        cluster.belt(
                "service create --name web --constraint node.labels.tier==web --replicas 2 example/web");
        assertThat(cluster.tasks().values()).containsExactlyInAnyOrder("pool1", "pool2");
        cluster.storePool(1, 2);
        awaitLater("drains and removes pool2");
        awaitPool("pool1");
        assertThat(cluster.tasks().values()).containsExactly("pool1", "pool1");
    }

    @Test
    void finishesTheMachinesOfAnInterruptedOrderButBuysNoOthers() {
        cluster.storePool(1, 1);
        join("pool1");
        var ledger =
                ClusterLedger.of(
                        Workspace.find(cluster.folder()).require("demo"), controller.clock);
        List<Journal.Entry> journal = ledger.journal().entries();
        String order =
                journal.stream()
                        .filter(line -> line.subject().equals("pool1"))
                        .findFirst()
                        .orElseThrow()
                        .operation();
        // The same order, as left by a controller that wanted pool2 as well.
        for (Journal.Entry line : journal) {
            if (line.operation().equals(order) && !List.of("made", "end").contains(line.event())) {
                var details = new HashMap<>(line.details());
                details.replace("command", "autoscale");
                if (!line.event().equals("requested")) {
                    details.replace("names", "pool1,pool2");
                }
                ledger.append(
                        List.of(
                                new Journal.Entry(
                                        Instant.now(),
                                        "interrupted",
                                        line.event(),
                                        line.subject(),
                                        details)));
            }
        }
        assertThat(Creation.unfinished(ledger, controller.clock).getFirst().names())
                .containsExactly("pool1", "pool2");
        running.start();
        awaitLabelled("pool1");
        assertThat(controller.errSoFar()).doesNotContain("failed");
        assertThat(Creation.unfinished(ledger, controller.clock)).isEmpty();
        assertThat(guests.boots()).containsExactly("pool1");
    }

    @Test
    void replacesANodeThatStaysDown() {
        cluster.storePool(3, 4);
        join("pool[1:3]");
        TestNode dead = cluster.hosts().nodes().node("pool2");
        dead.powerOff();
        awaitWhy("pool2", "group pool[1:9]: no controller is running");
        running.start();
        awaitWhy("pool2", "a node is replaced after it has been down for 5m");
        assertThat(guests.boots()).hasSize(3);

        awaitLater("adds pool4");
        Await.until(
                "another machine has joined",
                this::pool,
                pool ->
                        guests.boots().size() == 4
                                && pool.getFirst().size() == 3
                                && pool.getFirst().equals(pool.getLast()));
        cluster.await(
                "the dead node is removed",
                () -> cluster.nodes().stream().noneMatch(node -> node.id().equals(dead.id())));
    }

    @Test
    void keepsADeadMachineUntilItsReplacementHasJoined() {
        cluster.storePool(1, 1);
        join("pool1");
        guests.joining(false);
        cluster.hosts().nodes().node("pool1").powerOff();
        running.start();

        awaitLater("adds pool2");
        awaitLater("pool2 has not joined");
        guests.joining(true);
        ahead.updateAndGet(time -> time.plusMinutes(1));

        awaitPool("pool2");
        assertThat(controller.errSoFar()).containsSubsequence("done after", "removes pool1: dead");
    }

    @Test
    void keepsADeadMachineThatIsDrainedWhileItsReplacementBoots() {
        cluster.storePool(1, 1);
        join("pool1");
        String id = cluster.node("pool1").id();
        cluster.hosts().nodes().node("pool1").powerOff();
        guests.beforeBoot(() ->
                cluster.api()
                        .nodes()
                        .change(id, spec -> spec.withAvailability(Availability.DRAIN)));
        running.start();
        awaitLater("adds pool2");
        awaitLabelled("pool2");

        // The next step shows that the replacement has ended.
        cluster.storePool(2, 3);
        awaitPool("pool1", "pool2", "pool3");
        assertThat(controller.errSoFar()).doesNotContain("removes pool1");
    }

    @Test
    void removesTheReplacementOfAMachineThatComesBack() {
        cluster.storePool(1, 1);
        join("pool1");
        TestNode node = cluster.hosts().nodes().node("pool1");
        node.powerOff();
        guests.beforeBoot(() -> {
            node.start();
            Await.until("pool1 is back", () -> cluster.node("pool1").ready());
        });
        running.start();
        awaitLater("adds pool2");

        Await.until(
                "the replacement is undone",
                controller::errSoFar,
                log -> log.contains("removes pool2: pool1 came back"));
        awaitPool("pool1");
    }

    @Test
    void paysForOneMachineAtATimeWhileTheyDoNotJoinAndThenGivesUp() {
        cluster.storePool(3, 3);
        guests.joining(false);
        running.start();
        awaitLater("given up after 3 attempts");
        assertThat(guests.names()).isEmpty();
        assertThat(guests.boots())
                .containsExactlyInAnyOrder("pool1", "pool2", "pool3", "pool1", "pool1");
        assertThat(controller.errSoFar()).contains("has not joined");
    }

    private TestNode restartWith(String name, Consumer<FakeMachine> change) {
        TestNode node = cluster.hosts().nodes().node(name);
        change.accept(node.machine());
        node.restart();
        // Its own API is not usable here: the certificate names the address in the inventory.
        cluster.await(name + " is ready", () -> node.hasSession() && cluster.node(name).ready());
        return node;
    }

    @Test
    void keepsIdleMachinesThatHoldDataOrCannotTell() {
        cluster.storePool(0, 4);
        join("pool[1:4]");
        restartWith("pool1", machine -> machine.holding(() -> UPLOADS));
        restartWith(
                "pool2",
                machine ->
                        machine.holding(() -> {
                            throw new BeltException.Unreachable(
                                    CoreProblem.DEADLINE, "the engine is not responding");
                        }));
        var written = new AtomicBoolean();
        restartWith(
                "pool3",
                machine ->
                        machine.holding(() -> {
                            written.compareAndSet(
                                    false,
                                    cluster.node("pool3").availability() == Availability.DRAIN);
                            return written.get()
                                    ? new NodeVolumes(List.of(), List.of(), List.of("/srv/late"))
                                    : NodeVolumes.NONE;
                        }));
        cluster.belt("service create --name agent --mode global example/web");
        running.start();

        awaitLater("pool3 is not needed but was kept: it holds data in /srv/late");
        awaitPool("pool1", "pool2", "pool3");
        assertThat(cluster.node("pool3").availability()).isEqualTo(Availability.ACTIVE);
        assertThat(controller.errSoFar())
                .contains("pool2 is not needed but was kept: it has not reported");
        awaitWhy("pool", "pool1 is not needed but was kept: it holds volume uploads");
    }

    @Test
    void healsAroundDeadMachinesThatMayHoldData() {
        cluster.storePool(2, 2);
        join("pool[1:2]");
        TestNode withData = restartWith("pool1", machine -> machine.holding(() -> UPLOADS));
        cluster.await(
                "its report",
                () -> UPLOADS.equals(cluster.api().volumes().reported().get(withData.id())));
        withData.powerOff();
        running.start();
        awaitLater("pool1 is dead but was kept: it holds volume uploads");
        awaitLabelled("pool3");

        // Two of four nodes are down now, which would halt the controller if pool1 counted.
        cluster.hosts().nodes().node("pool2").powerOff();
        awaitLater("adds pool4");
        cluster.await("a fourth boot", () -> guests.boots().size() == 4);
        awaitPool("pool1", "pool3", "pool4");

        cluster.api().nodes().remove("pool3", true);
        awaitLater("pool3 is dead but was kept: it is no longer a node");
        awaitLabelled("pool2");
        assertThat(guests.names()).containsExactly("pool1", "pool2", "pool3", "pool4");
    }

    private void awaitLabelled(String name) {
        cluster.await(
                name + " serves",
                () ->
                        cluster.nodes().stream()
                                .anyMatch(node ->
                                        node.hostname().equals(name)
                                                && node.ready()
                                                && node.labels().containsKey("tier")));
    }
}
