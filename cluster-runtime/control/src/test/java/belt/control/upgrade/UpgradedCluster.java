package belt.control.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.UpgradeMessage.Install;
import belt.api.UpgradeMessage.Orders;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.UpgradeOps;
import belt.core.Sha256;
import belt.model.ManagerPeer;
import belt.model.Node;
import belt.model.NodeBuild;
import belt.model.NodeBuild.Phase;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.upgrade.Bundle;
import belt.model.upgrade.UpgradeRequest;
import belt.model.upgrade.WavePace;
import belt.model.upgrade.WorkerUpgrade;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A stepped cluster with three managers, whose nodes follow their upgrade orders one step at a time.
final class UpgradedCluster {

    static final Duration TIMEOUT = Duration.ofSeconds(30);
    static final Duration TICK = Duration.ofMillis(500);
    static final Bundle OLD = bundle("1.0");
    static final Bundle NEW = bundle("2.0");

    /// What a new daemon does on a machine.
    enum Fault {
        NONE,
        EXITS,
        HANGS
    }

    final SteppedCluster cluster = new SteppedCluster();
    final Map<String, Machine> workers = new LinkedHashMap<>();
    final List<Machine> managers = new ArrayList<>();
    private final UpgradeOps ops =
            new UpgradeOps(
                    cluster.store,
                    actions -> {
                        var result = cluster.log.propose(actions);
                        cluster.log.commitAll();
                        return result;
                    },
                    cluster.clock);

    static Bundle bundle(String version) {
        return new Bundle(version, "x86_64", Sha256.ofText(version), 1, "setup");
    }

    final class Machine {
        final NodeId id;
        NodeBuild build;
        Fault fault = Fault.NONE;
        boolean on = true;
        boolean hasDiskSpace = true;
        int trials;
        private String previous = "";
        private Instant trialEnds = Instant.EPOCH;

        private Machine(Node node, Bundle bundle) {
            build = NodeBuild.of(bundle.digest(), bundle.setup());
            id = cluster.join(node.withDescription(node.description().withBuild(build))).id();
        }

        boolean runs(Bundle bundle) {
            return build.settledDigest().equals(bundle.digest());
        }

        /// As over SSH.
        void install(Bundle bundle) {
            build =
                    NodeBuild.of(bundle.digest(), bundle.setup())
                            .at(build.upgrade(), build.phase());
        }

        void losePower() {
            on = false;
            cluster.down(id);
        }

        void boot() {
            on = true;
            trialEnds = cluster.clock.instant().plus(TIMEOUT);
            if (build.phase() == Phase.STAGED) {
                build = build.at("", Phase.IDLE);
            }
            cluster.up(id);
        }

        private void step(Orders orders) {
            if (build.phase() == Phase.TRIAL && fault != Fault.NONE) {
                if (fault == Fault.EXITS || cluster.clock.instant().isAfter(trialEnds)) {
                    build =
                            NodeBuild.of(previous, build.setup())
                                    .failed(build.upgrade(), "rolled back\nits log");
                }
                return; // it has no session
            }
            Node node = cluster.node(id);
            if (!build.equals(node.description().installed())) {
                cluster.propose(
                        new Action.DescribeNode(
                                id, node.description().withBuild(build), node.status().address()));
            } else {
                build =
                        follow(orders.install())
                                .keeping(
                                        hasDiskSpace
                                                ? orders.keep().stream()
                                                        .map(Bundle::digest)
                                                        .toList()
                                                : List.of());
            }
        }

        private NodeBuild follow(@Nullable Install order) {
            if (build.phase() == Phase.TRIAL) {
                return order != null && order.upgrade().equals(build.upgrade())
                        ? build.at(build.upgrade(), Phase.DONE)
                        : NodeBuild.of(previous, build.setup());
            }
            if (order == null) {
                return build.phase() == Phase.STAGED ? build.at("", Phase.IDLE) : build;
            }
            Phase phase = build.phaseIn(order.upgrade());
            if (phase == Phase.IDLE) {
                return build.at(order.upgrade(), Phase.STAGED);
            }
            if (phase != Phase.STAGED || !order.restart()) {
                return build;
            }
            assertThat(cluster.node(id).spec().operations().restart())
                    .as("the announcement of a restart")
                    .isNotNull();
            trials++;
            previous = build.digest();
            trialEnds = cluster.clock.instant().plus(order.timeout());
            return NodeBuild.of(order.bundle().digest(), build.setup())
                    .at(order.upgrade(), Phase.TRIAL);
        }
    }

    UpgradedCluster(int size) {
        for (int i = 1; i <= 3; i++) {
            Node node = Specs.node("m" + i);
            managers.add(
                    new Machine(
                            node.withSpec(node.spec().withRole(Role.MANAGER))
                                    .withRole(
                                            Role.MANAGER,
                                            new ManagerPeer(
                                                    "m" + i + ":2378", "m" + i + ":2377", "")),
                            OLD));
        }
        for (int i = 1; i <= size; i++) {
            join("w" + i, OLD);
        }
        cluster.lead();
    }

    Machine join(String name, Bundle bundle) {
        var machine = new Machine(Specs.node(name), bundle);
        workers.put(name, machine);
        return machine;
    }

    Machine worker(String name) {
        return Objects.requireNonNull(workers.get(name));
    }

    void start(String name, Bundle bundle, WavePace pace, String... nodes) {
        List<NodeId> ids = List.of(nodes).stream().map(each -> worker(each).id).toList();
        ops.start(new UpgradeRequest(name, List.of(bundle), ids, pace, TIMEOUT));
    }

    void cancel(String name) {
        ops.cancel(name);
    }

    WorkerUpgrade upgrade(String name) {
        return cluster.store.read(view -> view.find(WorkerUpgrade.KIND, name)).orElseThrow();
    }

    /// Lets some machines take a step, and time pass.
    void stepMachines(Predicate<Machine> which) {
        UpgradeOrders orders = cluster.store.read(UpgradeOrders::of);
        var all = new ArrayList<>(managers);
        all.addAll(workers.values());
        all.stream()
                .filter(each -> each.on)
                .filter(which)
                .forEach(each -> each.step(orders.forNode(each.id)));
        cluster.clock.advanceTo(cluster.clock.instant().plus(TICK));
    }

    void step() {
        cluster.step();
        cluster.log.commitAll();
        stepMachines(_ -> true);
    }

    void runUntil(BooleanSupplier condition) {
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            assertThat(steps).isLessThan(2_000);
            step();
        }
    }

    WorkerUpgrade finish(String name) {
        runUntil(() -> !upgrade(name).isBusy());
        return upgrade(name);
    }

    /// Long enough for several waves.
    void idle() {
        for (int i = 0; i < 60; i++) {
            step();
        }
    }

    List<String> running(Bundle bundle) {
        return workers.keySet().stream().filter(name -> worker(name).runs(bundle)).toList();
    }

    boolean announcesRestarts() {
        return cluster.store.read(view ->
                view.nodes().stream().anyMatch(node -> node.spec().operations().restart() != null));
    }
}
