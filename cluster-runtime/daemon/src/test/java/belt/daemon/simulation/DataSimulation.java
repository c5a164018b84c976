package belt.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.ClaimOps;
import belt.control.ops.HandoverOps;
import belt.control.ops.ServiceOps;
import belt.control.volume.VolumeLocations;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.model.Availability;
import belt.model.ClaimChange;
import belt.model.ClusterRestore;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.UpdateOrder;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.store.Action;
import belt.store.TxResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Random operations and faults on services with claimed volumes, with the real store and control loops. Each task that starts must find the
/// last write, and at the end every service must run.
final class DataSimulation {
    private static final List<String> SERVICES = List.of("db", "web", "worker");

    private final Random random;
    private final SteppedCluster cluster = new SteppedCluster();
    private final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, (_, _, _) -> List.of(), cluster.clock);

    private final HandoverOps handovers =
            new HandoverOps(cluster.store, cluster.log, cluster.clock);
    private final List<SimulatedAgent> agents = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();

    /// By volume, the content that the next task must find.
    private final Map<String, Long> expected = new HashMap<>();

    /// Volumes whose claimed copy may be gone, so that only the operator can bring their services back.
    private final Set<String> damaged = new HashSet<>();

    private List<VolumeClaim> clusterBackup = List.of();
    private long writes;

    DataSimulation(long seed) {
        random = new Random(seed);
    }

    List<String> trace() {
        return trace;
    }

    /// @return the number of moves that were completed in the last hour
    int run() throws InterruptedException {
        for (int i = 1; i <= 3; i++) {
            agents.add(
                    new SimulatedAgent(
                            cluster, cluster.join(Specs.upToDate(Specs.node("node" + i))).id()));
        }
        cluster.lead();
        SERVICES.forEach(name -> deploy(name, 1));
        for (int i = 0; i < 25; i++) {
            pass(random.nextInt(4), random::nextBoolean);
            operate(SERVICES.get(random.nextInt(3)), random.nextInt(3));
        }
        recover();
        for (String name : SERVICES) {
            Service service = find(name).orElseThrow();
            assertThat(cluster.running(service.id()))
                    .as(() -> name + ": " + cluster.tasks(service.id()))
                    .singleElement()
                    .extracting(Task::specVersion)
                    .isEqualTo(service.specVersion());
        }
        cluster.stopLeading();
        return (int)
                cluster
                        .store
                        .read(view -> List.copyOf(view.resources(VolumeHandover.KIND)))
                        .stream()
                        .filter(each ->
                                VolumeHandover.KIND.decode(each).state()
                                        == VolumeHandover.State.COMMITTED)
                        .count();
    }

    private enum Operation {
        DEPLOY,
        SCALE_TO_ZERO,
        ROLL_BACK,
        REMOVE,
        DRAIN,
        POWER_LOSS,
        PARTITION,
        RETURN,
        ALL_RETURN,
        ELECT,
        MOVE,
        RESTORE,
        START_OVER,
        DELETE_ON_NODE,
        BACK_UP_CLUSTER,
        RESTORE_CLUSTER
    }

    private void operate(String name, int index) throws InterruptedException {
        Operation operation = Operation.values()[random.nextInt(Operation.values().length)];
        SimulatedAgent agent = agents.get(index);
        trace.add(operation + " " + name + " node" + (index + 1));
        switch (operation) {
            case DEPLOY -> deploy(name, 1);
            case SCALE_TO_ZERO -> deploy(name, 0);
            case ROLL_BACK ->
                    find(name)
                            .filter(each -> each.previousSpec() != null)
                            .ifPresent(each -> services.rollback(each.id(), each.meta().version()));
            case REMOVE -> find(name).ifPresent(each -> services.remove(each.id()));
            case DRAIN -> cluster.availability(agent.id, Availability.DRAIN);
            case POWER_LOSS -> {
                agent.losePower();
                if (random.nextBoolean()) {
                    cluster.down(agent.id);
                }
            }
            case PARTITION -> cluster.down(agent.id);
            case RETURN -> bringBack(agent);
            case ALL_RETURN -> agents.forEach(this::bringBack);
            case ELECT -> {
                cluster.stopLeading();
                cluster.lead();
            }
            case MOVE -> move(name, agent);
            case RESTORE -> restore(name, agent);
            case START_OVER -> startOver(name, agent);
            case DELETE_ON_NODE ->
                    claimsOf(name).stream()
                            .filter(claim -> !claim.adopting())
                            .findFirst()
                            .ifPresent(claim -> {
                                agent.disk.delete(claim.volume());
                                if (claim.node().equals(agent.id)) {
                                    damaged.add(claim.volume());
                                }
                            });
            case BACK_UP_CLUSTER ->
                    clusterBackup =
                            claimsOf(name).stream()
                                    .filter(claim ->
                                            claim.identity() != null
                                                    && !claim.adopting()
                                                    && owner(claim).disk.has(claim))
                                    .toList();
            case RESTORE_CLUSTER -> restoreCluster();
        }
    }

    private static List<String> volumesOf(String service) {
        return service.equals("db") ? List.of("data", "wal") : List.of("uploads");
    }

    private Optional<Service> find(String name) {
        return cluster.store.read(view -> view.serviceByName(name));
    }

    private List<VolumeClaim> claimsOf(String service) {
        return cluster.store.read(view ->
                volumesOf(service).stream().flatMap(each -> view.claim(each).stream()).toList());
    }

    private SimulatedAgent owner(VolumeClaim claim) {
        return agents.stream()
                .filter(each -> each.id.equals(claim.node()))
                .findFirst()
                .orElseThrow();
    }

    /// Once the claims exist, a removed service may come back through a client that sets no labels.
    private void deploy(String name, long replicas) {
        Optional<Service> before = find(name);
        Map<String, String> labels =
                before.map(each -> each.spec().labels())
                        .orElseGet(() ->
                                !claimsOf(name).isEmpty() && random.nextBoolean()
                                        ? Map.of()
                                        : Map.of(
                                                ClaimLabel.NAME,
                                                String.join(",", volumesOf(name))));
        ServiceSpec spec =
                Specs.release(
                                Specs.mounting(name, labels, volumesOf(name)),
                                "v" + trace.size(),
                                random.nextBoolean()
                                        ? UpdateOrder.START_FIRST
                                        : UpdateOrder.STOP_FIRST)
                        .withMode(new ServiceMode.Replicated(replicas));
        before.ifPresentOrElse(
                each -> services.update(each.id(), each.meta().version(), spec),
                () -> services.create(spec));
    }

    private void bringBack(SimulatedAgent agent) {
        cluster.up(agent.id);
        cluster.availability(agent.id, Availability.ACTIVE);
    }

    /// The mover gives up, as if it was killed, unless the tasks have stopped in time.
    private void move(String name, SimulatedAgent target) throws InterruptedException {
        List<VolumeClaim> group = claimsOf(name);
        if (group.isEmpty()
                || group.stream()
                        .anyMatch(claim ->
                                !owner(claim).disk.has(claim)
                                        || damaged.contains(claim.volume()))) {
            return;
        }
        String id = "move" + trace.size();
        var copies = new HashMap<String, VolumeIdentity>();
        group.forEach(claim ->
                copies.put(claim.volume(), Objects.requireNonNull(claim.identity()).nextCopy()));
        List<VolumeHandover.Part> parts =
                group.stream()
                        .map(claim ->
                                new VolumeHandover.Part(
                                        claim.volume(),
                                        claim.identity(),
                                        null,
                                        claim.node(),
                                        "",
                                        ""))
                        .toList();
        try {
            handovers.submit(new HandoverRequest(id, target.id, parts, copies, true));
        } catch (BeltException.Conflict _) {
            return;
        }
        for (int i = 0; i < 5; i++) {
            pass(1, random::nextBoolean);
            handovers.signal(id, VolumeHandover.Signal.RENEW);
        }
        if (cluster.store.read(view -> view.find(VolumeHandover.KIND, id)).orElseThrow().state()
                        != VolumeHandover.State.COPYING
                || group.stream().anyMatch(claim -> owner(claim).uses(claim.volume()))) {
            return;
        }
        for (VolumeClaim claim : group) {
            target.disk.stage(
                    Objects.requireNonNull(copies.get(claim.volume())),
                    owner(claim).disk.read(claim.volume()));
        }
        pass(random.nextInt(4), random::nextBoolean);
        handovers.signal(id, VolumeHandover.Signal.COPIED);
        pass(random.nextInt(12), random::nextBoolean);
    }

    private static ClaimChange stage(
            VolumeClaim claim,
            long version,
            SimulatedAgent target,
            VolumeIdentity identity,
            long content) {
        target.disk.stage(identity, content);
        return new ClaimChange(claim.volume(), version, target.id, identity, false);
    }

    /// Does not wait for the old node, whose task may still run.
    private void restore(String name, SimulatedAgent target) {
        long snapshot = ++writes;
        replace(
                name,
                claim -> {
                    expected.put(claim.volume(), snapshot);
                    return stage(
                            claim,
                            claim.meta().version(),
                            target,
                            cluster.store.read(
                                    view -> VolumeLocations.newIdentity(view, claim.volume())),
                            snapshot);
                });
    }

    private void startOver(String name, SimulatedAgent target) throws InterruptedException {
        if (target.connected()) {
            target.sync();
            replace(
                    name,
                    claim -> {
                        expected.put(claim.volume(), target.disk.read(claim.volume()));
                        return new ClaimChange(
                                claim.volume(), claim.meta().version(), target.id, null, true);
                    });
        }
    }

    /// Like a recovery, it does not wait for a move to end.
    private void replace(String name, Function<VolumeClaim, ClaimChange> change) {
        if (!claimsOf(name).isEmpty()) {
            List<ClaimChange> changes = claimsOf(name).stream().map(change).toList();
            List<Action> actions =
                    cluster.store.read(view ->
                            changes.stream()
                                    .flatMap(each -> ClaimOps.actions(view, each))
                                    .toList());
            assertThat(cluster.log.propose(actions).join()).isInstanceOf(TxResult.Committed.class);
            volumesOf(name).forEach(damaged::remove);
        }
    }

    /// Sets claims back to an earlier state, after all nodes have seen the present one.
    private void restoreCluster() throws InterruptedException {
        for (SimulatedAgent agent : agents) {
            agent.losePower();
            cluster.up(agent.id);
            agent.sync();
        }
        cluster.propose(
                new Action.PutResource(
                        ClusterRestore.KIND.encode(
                                ClusterRestore.NAME, ClusterRestore.of(List.of(), false)),
                        Action.ANY_VERSION));
        for (VolumeClaim claim : clusterBackup) {
            cluster.propose(new Action.PutClaim(claim, Action.ANY_VERSION));
            damaged.add(claim.volume());
        }
    }

    private void recover() throws InterruptedException {
        trace.add("recovery");
        agents.forEach(this::bringBack);
        for (String name : SERVICES) {
            if (volumesOf(name).stream().anyMatch(damaged::contains)) {
                restore(name, agents.getFirst());
            }
            deploy(name, 1);
        }
        for (int i = 0; i < 4; i++) {
            cluster.clock.advanceTo(cluster.clock.instant().plusSeconds(61));
            pass(3, () -> true);
        }
    }

    /// The loops' proposals are committed late, so that they race with the agents.
    private void pass(int steps, BooleanSupplier ready) throws InterruptedException {
        for (int i = 0; i < steps; i++) {
            cluster.clock.advanceTo(cluster.clock.instant().plusSeconds(1L + random.nextInt(30)));
            cluster.log.atOnce(false);
            cluster.step();
            for (SimulatedAgent agent : agents) {
                if (agent.connected()) {
                    if (random.nextInt(4) == 0) {
                        agent.sync();
                    }
                    agent.step(ready, volume -> open(agent, volume));
                }
            }
            cluster.log.commitAll();
            cluster.log.atOnce(true);
        }
    }

    private void open(SimulatedAgent agent, String volume) {
        assertThat(agent.disk.read(volume))
                .as("content of %s on node%d", volume, agents.indexOf(agent) + 1)
                .isEqualTo(expected.getOrDefault(volume, 0L));
        agent.disk.write(volume, ++writes);
        expected.put(volume, writes);
    }
}
