package belt.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.HandoverOps;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.model.ProjectMount;
import belt.model.ServiceId;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.BackupScope;
import belt.model.backup.HandoverRequest;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.Part;
import belt.model.backup.VolumeHandover.State;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.RecoveryPolicy;
import belt.store.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/// A database with two volumes and a node path, on the first of three nodes, with the real store and control loops. It writes until its
/// first task stops. The leader can be killed before or after any transaction.
final class HandoverWorld {
    static final String PATH = "db" + ProjectMount.VOLUME_INFIX + "host-srv";
    static final List<String> VOLUMES = List.of("data", "wal", PATH);
    static final long SNAPSHOT = 1_000_000;
    static final long RETAINED = 2_000_000;

    static final String ID = "handover1";

    /// Where the new copy of a volume comes from.
    enum Source {
        SNAPSHOT,
        RETAINED,
        /// The command copies it from the volume's node.
        COMMAND,
        NONE
    }

    final SteppedCluster cluster = new SteppedCluster();
    final List<SimulatedAgent> agents = new ArrayList<>();
    final HandoverOps handovers = new HandoverOps(cluster.store, cluster.log, cluster.clock);

    /// Decides before and after each transaction whether the leader dies.
    BooleanSupplier kill = () -> false;

    /// Decides whether an agent's next step happens now.
    BooleanSupplier ready = () -> true;

    boolean commandAlive = true;
    int kills;

    private final ServiceId db;
    private final Map<String, Long> lastWrites = new HashMap<>();

    /// What each task after the first one has found.
    private final List<String> starts = new ArrayList<>();

    private long writes;

    HandoverWorld() throws InterruptedException {
        for (int i = 1; i <= 3; i++) {
            var agent =
                    new SimulatedAgent(
                            cluster, cluster.join(Specs.upToDate(Specs.node("node" + i))).id());
            agent.commit = this::commit;
            agent.downloads = () -> true;
            agents.add(agent);
        }
        cluster.lead();
        VOLUMES.forEach(volume -> cluster.propose(new Action.ClaimVolume(volume, home().id)));
        db =
                cluster.create(
                        Specs.mounting(
                                "db",
                                Map.of(ClaimLabel.NAME, String.join(",", VOLUMES)),
                                List.of("data", "wal")));
        for (String volume : List.of("data", "wal")) {
            cluster.create(
                    Specs.backupJob(
                            volume,
                            "/" + volume,
                            new RecoveryPolicy(Duration.ofDays(1), Duration.ofDays(1))));
        }
        run(4);
        assertThat(home().uses("data")).isTrue();
        starts.clear();
    }

    SimulatedAgent home() {
        return agents.getFirst();
    }

    /// @param sources in the order of {@link #VOLUMES}
    void submit(SimulatedAgent target, Source... sources) {
        handovers.submit(request(ID, target, sources));
    }

    HandoverRequest request(String id, SimulatedAgent target, Source... sources) {
        var parts = new ArrayList<Part>();
        var copies = new HashMap<String, VolumeIdentity>();
        for (int i = 0; i < sources.length; i++) {
            VolumeClaim claim = claim(VOLUMES.get(i));
            String volume = claim.volume();
            Source source = sources[i];
            parts.add(
                    new Part(
                            volume,
                            claim.identity(),
                            source == Source.SNAPSHOT ? snapshot(claim) : null,
                            claim.node(),
                            volume.equals("wal") ? "wal-backup" : "data-backup",
                            source == Source.RETAINED ? target.disk.retain(volume, RETAINED) : ""));
            if (source == Source.RETAINED || source == Source.COMMAND) {
                copies.put(volume, Objects.requireNonNull(claim.identity()).nextCopy());
            }
        }
        return new HandoverRequest(
                id, target.id, parts, copies, List.of(sources).contains(Source.COMMAND));
    }

    VolumeSnapshot snapshot(VolumeClaim claim) {
        String id = Long.toString(SNAPSHOT);
        return new VolumeSnapshot(
                id,
                cluster.clock.instant(),
                claim.volume(),
                BackupScope.UNKNOWN,
                claim.identity() == null ? "" : claim.identity().id(),
                id,
                claim.volume(),
                VolumeSnapshot.Pass.SINGLE,
                1,
                1,
                true,
                false,
                new VolumeSnapshot.Conditions(true, false));
    }

    VolumeClaim claim(String volume) {
        return cluster.store.read(view -> view.claim(volume)).orElseThrow();
    }

    VolumeHandover handover() {
        return cluster.store.read(view -> view.find(VolumeHandover.KIND, ID)).orElseThrow();
    }

    void signal(VolumeHandover.Signal signal) {
        handovers.signal(ID, signal);
    }

    void runUntil(State state) throws InterruptedException {
        runUntil(() -> handover().state() == state);
    }

    /// Runs until the handover has ended and the database runs again.
    void finish() throws InterruptedException {
        runUntil(() -> handover().hasEnded() && !cluster.running(db).isEmpty());
        kill = () -> false;
        ready = () -> true;
        run(4);
    }

    /// Stops before the agents react to the state that meets the condition.
    private void runUntil(BooleanSupplier condition) throws InterruptedException {
        for (int round = 0; round < 500; round++) {
            decide();
            if (condition.getAsBoolean()) {
                return;
            }
            act();
        }
        throw new AssertionError("stuck at " + handover() + " with " + cluster.tasks(db));
    }

    void run(int rounds) throws InterruptedException {
        for (int round = 0; round < rounds; round++) {
            decide();
            act();
        }
    }

    private void decide() {
        cluster.clock.advanceTo(cluster.clock.instant().plusSeconds(5));
        cluster.log.atOnce(false);
        cluster.step();
        commit();
        cluster.log.atOnce(true);
    }

    private void commit() {
        while (cluster.log.waiting() > 0) {
            if (!kill.getAsBoolean()) {
                if (!kill.getAsBoolean()) {
                    cluster.log.commitOne();
                    continue;
                }
                cluster.log.fail(true);
            }
            kills++;
            cluster.stopLeading();
            // longer than any timeout
            cluster.clock.advanceTo(
                    cluster.clock.instant().plus(Duration.ofMinutes(kills % 2 * 7L)));
            cluster.lead();
        }
    }

    private void act() throws InterruptedException {
        for (SimulatedAgent agent : agents) {
            for (String volume : VOLUMES) {
                if (starts.isEmpty() && agent.uses(volume)) {
                    agent.disk.write(volume, ++writes);
                    lastWrites.put(volume, writes);
                }
            }
            if (agent.connected()) {
                if (ready.getAsBoolean()) {
                    sync(agent);
                }
                agent.step(ready, volume -> starts.add(name(agent) + " " + content(agent, volume)));
            }
        }
        for (String volume : VOLUMES) {
            assertThat(agents.stream().filter(each -> each.connected() && each.uses(volume)))
                    .as("writers of %s", volume)
                    .hasSizeLessThan(2);
        }
        if (lastWrites.isEmpty()) {
            starts.clear(); // of the first task
        }
        attend();
    }

    private void sync(SimulatedAgent agent) throws InterruptedException {
        cluster.log.atOnce(false);
        try {
            agent.sync();
        } catch (BeltException.Unreachable _) { // the leader has died, and the agent reports again
        } finally {
            cluster.log.atOnce(true);
        }
    }

    /// Does what `belt volume move` does.
    private void attend() {
        VolumeHandover handover =
                cluster.store.read(view -> view.find(VolumeHandover.KIND, ID)).orElse(null);
        if (handover == null || !commandAlive || !handover.awaitsCommand()) {
            return;
        }
        if (handover.state() == State.PRECOPYING && ready.getAsBoolean()) {
            signal(VolumeHandover.Signal.PRECOPIED);
            return;
        }
        if (handover.state() != State.COPYING || !ready.getAsBoolean()) {
            signal(VolumeHandover.Signal.RENEW);
            return;
        }
        SimulatedAgent target =
                agents.stream()
                        .filter(each -> each.id.equals(handover.target()))
                        .findFirst()
                        .orElseThrow();
        for (Part part : handover.parts()) {
            VolumeIdentity copy = handover.copies().get(part.volume());
            if (copy != null && part.snapshot() == null) {
                assertThat(home().uses(part.volume())).isFalse();
                target.disk.stage(copy, home().disk.read(part.volume()));
            }
        }
        signal(VolumeHandover.Signal.COPIED);
    }

    List<String> starts() {
        return List.copyOf(starts);
    }

    /// Everything that an operator could see, without ids and times.
    List<String> state() {
        var lines = new ArrayList<>(List.of(handover().state().toString()));
        for (String volume : VOLUMES) {
            lines.add(
                    volume
                            + " on "
                            + claim(volume).hostname()
                            + (claim(volume).moving() ? " (held)" : ""));
        }
        starts.forEach(each -> lines.add("started " + each));
        for (SimulatedAgent agent : agents) {
            VOLUMES.stream()
                    .filter(volume -> agent.disk.read(volume) != 0)
                    .forEach(volume -> lines.add(name(agent) + " has " + content(agent, volume)));
            agent.disk.retained().stream()
                    .map(copy ->
                            name(agent) + " retains " + describe(copy.volume(), copy.content()))
                    .sorted()
                    .forEach(lines::add);
            if (agent.disk.hasStagedCopies()) {
                lines.add(name(agent) + " has staged copies");
            }
        }
        cluster.store.read(view -> List.copyOf(view.services())).stream()
                .filter(service -> RepositoryRequest.isJob(service.spec()))
                .forEach(_ -> lines.add("a job is left"));
        return lines;
    }

    private String name(SimulatedAgent agent) {
        return "node" + (agents.indexOf(agent) + 1);
    }

    private String content(SimulatedAgent agent, String volume) {
        return describe(volume, agent.disk.read(volume));
    }

    private String describe(String volume, long content) {
        Map<Long, String> names =
                Map.of(
                        0L,
                        "empty",
                        SNAPSHOT,
                        "snapshot",
                        RETAINED,
                        "retained",
                        lastWrites.getOrDefault(volume, -1L),
                        "latest");
        return (volume.equals(PATH) ? "path" : volume) + "=" + names.getOrDefault(content, "STALE");
    }
}
