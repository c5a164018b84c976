package belt.control;

import belt.control.allocator.IngressNetwork;
import belt.control.ca.RootRotationReconciler;
import belt.control.constraint.ConstraintEnforcer;
import belt.control.drain.Drains;
import belt.control.loop.ControlLoop;
import belt.control.loop.LoopDriver;
import belt.control.loop.LoopThread;
import belt.control.loop.Outbox;
import belt.control.ops.TaskCapacity;
import belt.control.orchestrator.Orchestrator;
import belt.control.reaper.Reaper;
import belt.control.recovery.VolumeHandovers;
import belt.control.recovery.VolumeRecoveries;
import belt.control.scale.Autoscaler;
import belt.control.scale.UsageSurveys;
import belt.control.schedule.JobSchedules;
import belt.control.scheduler.Scheduler;
import belt.control.slot.ImagePreparer;
import belt.control.slot.Replacements;
import belt.control.slot.TaskMoves;
import belt.control.upgrade.WorkerUpgrades;
import belt.core.Loop;
import belt.model.Node;
import belt.model.ServiceId;
import belt.model.placement.Candidate;
import belt.store.Proposer;
import belt.store.Store;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/// The control loops that decide about services and tasks. They run on the leader only: {@link #start} once it has
/// applied all entries of earlier leaders, {@link #close} when it loses leadership. One instance per term.
public final class ControlLoops implements AutoCloseable {
    private final Store store;
    private final Proposer proposer;
    private final InstantSource clock;
    private final LongAdder placements = new LongAdder();
    private final TaskMoves moves = new TaskMoves();
    private final Map<ServiceId, String> scalingStates = new ConcurrentHashMap<>();
    private final UsageSurveys surveys;
    private final ImagePreparer images;
    private final Function<Node, Candidate> candidates;
    private final List<LoopThread> threads = new ArrayList<>();
    private volatile List<Loop> progress = List.of();

    /// @param store the state
    /// @param proposer the log
    /// @param clock the leader's clock
    public ControlLoops(
            Store store,
            Proposer proposer,
            InstantSource clock,
            ImagePreparer images,
            Function<Node, Candidate> candidates) {
        this.images = images;
        this.candidates = candidates;
        this.store = store;
        this.proposer = proposer;
        this.clock = clock;
        this.surveys = new UsageSurveys(store);
    }

    /// The loops that need nothing but the store, for callers that drive them step by step.
    public static List<LoopDriver> drivers(
            Store store,
            Proposer proposer,
            InstantSource clock,
            TaskMoves moves,
            ImagePreparer images) {
        return drivers(store, proposer, clock, moves, images, new LongAdder(), Candidate::of);
    }

    private static List<LoopDriver> drivers(
            Store store,
            Proposer proposer,
            InstantSource clock,
            TaskMoves moves,
            ImagePreparer images,
            LongAdder placements,
            Function<Node, Candidate> candidates) {
        var replacements = new Replacements();
        return List.of(
                driver(
                        store,
                        proposer,
                        clock,
                        outbox -> new Orchestrator(outbox, clock, moves, replacements, images)),
                driver(
                        store,
                        proposer,
                        clock,
                        outbox ->
                                new Scheduler(
                                        outbox,
                                        clock,
                                        moves,
                                        replacements,
                                        placements,
                                        candidates)),
                driver(
                        store,
                        proposer,
                        clock,
                        outbox -> new Reaper(outbox, clock, TaskCapacity.ofThisHeap())),
                driver(store, proposer, clock, outbox -> new ConstraintEnforcer(outbox, clock)),
                driver(store, proposer, clock, outbox -> new Drains(outbox, clock)),
                driver(store, proposer, clock, outbox -> new WorkerUpgrades(outbox, clock)),
                driver(store, proposer, clock, outbox -> new JobSchedules(outbox, clock)),
                driver(store, proposer, clock, outbox -> new VolumeHandovers(outbox, clock)),
                driver(store, proposer, clock, outbox -> new VolumeRecoveries(outbox, clock)),
                driver(store, proposer, clock, IngressNetwork::new),
                driver(
                        store,
                        proposer,
                        clock,
                        outbox -> new RootRotationReconciler(outbox, clock)));
    }

    private static LoopDriver driver(
            Store store,
            Proposer proposer,
            InstantSource clock,
            Function<Outbox, ControlLoop> make) {
        var outbox = new Outbox(proposer);
        return new LoopDriver(make.apply(outbox), outbox, store, clock);
    }

    /// Starts the loops. Each reads the store first.
    ///
    /// @param more loops that need the nodes' sessions
    public void start(LoopDriver... more) {
        var drivers =
                new ArrayList<>(
                        drivers(store, proposer, clock, moves, images, placements, candidates));
        drivers.add(
                driver(
                        store,
                        proposer,
                        clock,
                        outbox -> new Autoscaler(outbox, clock, surveys, scalingStates)));
        drivers.addAll(List.of(more));
        progress = drivers.stream().map(LoopDriver::progress).toList();
        for (LoopDriver driver : drivers) {
            var thread = new LoopThread(driver.name(), driver);
            threads.add(thread);
            thread.start();
        }
    }

    public List<Loop> progress() {
        return progress;
    }

    public TaskMoves moves() {
        return moves;
    }

    public UsageSurveys surveys() {
        return surveys;
    }

    /// Why a service that is scaled by its load has its replicas; empty for other services.
    public Optional<String> findScalingState(ServiceId service) {
        return Optional.ofNullable(scalingStates.get(service));
    }

    /// How many tasks got a node since the start.
    public long placements() {
        return placements.sum();
    }

    /// Makes the loops read the clock again: for clocks that are set manually.
    public void wake() {
        threads.forEach(LoopThread::wake);
    }

    /// Stops the loops; when it returns they write nothing more. Pending proposals may still be committed.
    @Override
    public void close() {
        threads.forEach(LoopThread::stop); // all first, in case one hangs
        threads.forEach(LoopThread::close);
        threads.clear();
    }
}
