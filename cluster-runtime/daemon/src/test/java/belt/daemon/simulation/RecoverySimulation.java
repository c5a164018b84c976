package belt.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.recovery.NodeData;
import belt.core.ClaimLabel;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.VolumeClaim;
import belt.model.backup.PowerOff;
import belt.model.backup.RecoveryGroup;
import belt.model.backup.VolumeHandover;
import belt.model.setting.RecoveryPolicy;
import belt.store.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Power losses, partitions, late confirmations and elections during automatic and requested recoveries, with the real store and control
/// loops. A task must never start while another node has its volume open, and must find the last write, or the last snapshot if the volume
/// has changed its node.
final class RecoverySimulation {
    private static final Map<String, List<String>> SERVICES =
            new TreeMap<>(Map.of("db", List.of("data", "wal"), "web", List.of("uploads")));

    private final Random random;
    private final SteppedCluster cluster = new SteppedCluster();
    private final List<SimulatedAgent> agents = new ArrayList<>();
    private final Set<NodeId> off = new HashSet<>();

    /// Answers of the provider that have not been stored yet.
    private final List<Action> confirmations = new ArrayList<>();

    private final Map<String, Long> expected = new HashMap<>();
    private final Map<String, Long> snapshots = new HashMap<>();
    private final Map<String, NodeId> owners = new HashMap<>();
    private long writes;
    private int recoveries;

    RecoverySimulation(long seed) {
        random = new Random(seed);
    }

    /// @return the number of recovered volumes
    int run() throws InterruptedException {
        for (int i = 1; i <= 3; i++) { // the third node takes no orders, as before its upgrade
            agents.add(
                    new SimulatedAgent(
                            cluster,
                            cluster.join(
                                            (i == 3
                                                    ? Specs.withContainerFeatures(
                                                            Specs.node("node3"))
                                                    : Specs.upToDate(Specs.node("node" + i))))
                                    .id()));
        }
        cluster.lead();
        var services = new ArrayList<ServiceId>();
        SERVICES.forEach((name, volumes) ->
                services.add(
                        cluster.create(
                                Specs.mounting(
                                        name,
                                        Map.of(ClaimLabel.NAME, String.join(",", volumes)),
                                        volumes))));
        settle(4);
        for (VolumeClaim claim : claims()) {
            cluster.create(
                    Specs.backupJob(
                            claim.volume(),
                            "/" + claim.volume(),
                            new RecoveryPolicy(Duration.ofDays(30), Duration.ofSeconds(10))));
        }
        agents.forEach(this::backUp);
        for (int i = 0; i < 120; i++) {
            // The fault strikes between the loops' decisions and their commit.
            decide(1 + random.nextInt(20));
            operate(agents.get(random.nextInt(3)));
            commit(() -> random.nextInt(5) > 0);
        }

        // The database's machine stays off, and no operator acts.
        agents.forEach(this::bringBack);
        settle(6);
        SimulatedAgent last =
                agents.stream().filter(each -> each.uses("data")).findFirst().orElseThrow();
        cutPower(last);
        cluster.propose(confirmation(last));
        settle(25);
        services.forEach(id -> assertThat(cluster.running(id)).hasSize(1));
        assertThat(cluster.store.read(view -> view.services().size()).intValue())
                .as("services, without leftover jobs")
                .isEqualTo(5);

        long lastWrite = last.disk.read("data");
        bringBack(last);
        last.sync();
        settle(3);
        assertThat(last.disk.read("data")).isEqualTo(lastWrite);
        assertThat(last.disk.list().find("data").orElseThrow().superseded()).isTrue();
        assertThat(last.uses("data")).isFalse();
        cluster.stopLeading();
        return recoveries;
    }

    private void operate(SimulatedAgent agent) {
        switch (random.nextInt(16)) {
            case 0, 1 -> cutPower(agent);
            case 2 -> { // a partition, or a boot without a connection
                off.remove(agent.id);
                disconnect(agent);
            }
            case 3, 4, 5 -> bringBack(agent);
            case 6 -> {
                cluster.stopLeading();
                cluster.lead();
            }
            case 7 -> backUp(agent);
            case 8 -> request(agent, agents.get(random.nextInt(3)));
            default -> {
                if (off.contains(agent.id)) {
                    confirmations.add(confirmation(agent));
                }
                if (!confirmations.isEmpty()) {
                    cluster.propose(
                            random.nextInt(4) > 0
                                    ? confirmations.getLast()
                                    : confirmations.get(random.nextInt(confirmations.size())));
                }
            }
        }
    }

    private void cutPower(SimulatedAgent agent) {
        agent.losePower();
        off.add(agent.id);
        disconnect(agent);
    }

    private void disconnect(SimulatedAgent agent) {
        if (agent.connected()) {
            cluster.down(agent.id);
        }
    }

    private void bringBack(SimulatedAgent agent) {
        off.remove(agent.id);
        cluster.up(agent.id);
    }

    private PowerOff powerOff(SimulatedAgent agent) {
        return new PowerOff(cluster.node(agent.id).meta().version());
    }

    private Action confirmation(SimulatedAgent agent) {
        return new Action.PutResource(
                PowerOff.KIND.encode(agent.id.value(), powerOff(agent)), Action.ANY_VERSION);
    }

    /// Requests a recovery whether or not the machine is off.
    private void request(SimulatedAgent from, SimulatedAgent to) {
        Node node = cluster.node(from.id);
        for (RecoveryGroup group : cluster.store.read(view -> new NodeData(view, node).groups())) {
            cluster.propose(
                    new Action.PutResource(
                            VolumeHandover.KIND.encode(
                                    VolumeHandover.nameOf(from.id, group.parts()),
                                    VolumeHandover.recovery(
                                            from.id, "", powerOff(from), to.id, group.parts(), 0)),
                            Action.ANY_VERSION));
        }
    }

    private void backUp(SimulatedAgent agent) {
        for (VolumeClaim claim : claims()) {
            if (agent.connected() && agent.disk.has(claim)) {
                long content = agent.disk.read(claim.volume());
                snapshots.put(claim.volume(), content);
                cluster.propose(
                        Specs.backedUp(
                                claim,
                                "/" + claim.volume(),
                                Long.toString(content),
                                cluster.clock.instant()));
            }
        }
    }

    private List<VolumeClaim> claims() {
        return cluster.store.read(view -> List.copyOf(view.claims()));
    }

    private void settle(int steps) throws InterruptedException {
        for (int i = 0; i < steps; i++) {
            decide(61);
            commit(() -> true);
        }
    }

    private void decide(long seconds) {
        cluster.clock.advanceTo(cluster.clock.instant().plusSeconds(seconds));
        cluster.log.atOnce(false);
        cluster.step();
    }

    private void commit(BooleanSupplier ready) throws InterruptedException {
        cluster.log.commitAll();
        cluster.log.atOnce(true);
        for (VolumeClaim claim : claims()) {
            NodeId before = owners.put(claim.volume(), claim.node());
            if (before != null && !before.equals(claim.node())) {
                assertThat(cluster.alive)
                        .as("connected nodes, which must keep their volumes")
                        .doesNotContain(before);
                expected.put(claim.volume(), snapshots.getOrDefault(claim.volume(), -1L));
                recoveries++;
            }
        }
        assertThat(owners.get("wal")).isEqualTo(owners.get("data"));
        for (SimulatedAgent agent : agents) {
            if (agent.connected()) {
                agent.sync();
                agent.step(ready, volume -> open(agent, volume));
            }
        }
    }

    private void open(SimulatedAgent agent, String volume) {
        assertThat(agents)
                .as("writers of %s", volume)
                .filteredOn(each -> each.uses(volume))
                .containsExactly(agent);
        assertThat(agent.disk.read(volume))
                .as("content of %s", volume)
                .isEqualTo(expected.getOrDefault(volume, 0L));
        agent.disk.write(volume, ++writes);
        expected.put(volume, writes);
    }
}
