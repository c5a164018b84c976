package belt.control.deploy;

import belt.control.image.ImagePlatforms;
import belt.control.loop.ControlLoop;
import belt.control.loop.LoopDriver;
import belt.control.loop.Outbox;
import belt.control.ops.ServiceOps;
import belt.model.StoredResource;
import belt.model.TypedResource;
import belt.model.deploy.DeploymentPart;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Report;
import belt.store.Action;
import belt.store.Change;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gives each unfinished deployment a thread whenever it may be able to continue, and deletes old records. The steps block, and so do not run
/// on the loop's own thread.
public final class Deployments implements ControlLoop {
    private static final Duration RETENTION = Duration.ofHours(1);
    private static final int MAX_ENDED = 100;

    /// The parts of an upload whose client or leader has gone are deleted after this time.
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(10);

    private final DeploymentRun.Context context;
    private final Executor threads;
    private final Outbox outbox;

    /// The next three are shared with the deployments' threads.
    private final Map<String, DeploymentRun> runs = new ConcurrentHashMap<>();

    private final Set<String> busy = ConcurrentHashMap.newKeySet();
    private final Map<String, Instant> pausedUntil = new ConcurrentHashMap<>();
    private List<String> unfinished = List.of();
    private boolean changed;
    private boolean cleaning;
    private @Nullable Instant cleanAt;

    public Deployments(
            Store store,
            Proposer proposer,
            ServiceOps services,
            NodeSessions nodes,
            InstantSource clock,
            Executor threads) {
        this.context =
                new DeploymentRun.Context(
                        store,
                        proposer,
                        new ObjectWrites(
                                store, services, new ImagePlatforms(nodes::findArchitecture)),
                        nodes,
                        clock);
        this.threads = threads;
        this.outbox = new Outbox(proposer);
    }

    public LoopDriver driver() {
        return new LoopDriver(this, outbox, context.store(), context.clock());
    }

    /// For any thread. Empty if there is no such deployment.
    public Optional<Report> report(String id) {
        return context.store()
                .read(view -> view.resource(DeploymentState.KIND, id))
                .map(stored -> run(id).report(DeploymentState.KIND.decode(stored)));
    }

    private DeploymentRun run(String id) {
        return runs.computeIfAbsent(id, _ -> new DeploymentRun(context, id));
    }

    @Override
    public String name() {
        return "deployments";
    }

    @Override
    public Watch open(Store store) {
        changed = true;
        cleaning = false;
        return store.watch(_ -> {}, Change.OfResource.class);
    }

    @Override
    public void observe(List<Change> changes) {
        for (Change change : changes) {
            changed |=
                    change instanceof Change.OfResource(_, var after)
                            && after != null
                            && (after.kind().equals(DeploymentState.KIND.name())
                                    || after.kind().equals(DeploymentPart.KIND.name()));
        }
    }

    @Override
    public void decide() {
        Instant now = context.clock().instant();
        if (!cleaning && (changed || (cleanAt != null && !now.isBefore(cleanAt)))) {
            changed = false;
            clean(context.store().read(view -> survey(view, now)));
        }
        for (String id : unfinished) {
            if (!now.isBefore(pausedUntil.getOrDefault(id, now)) && busy.add(id)) {
                threads.execute(() -> advance(id));
            }
        }
    }

    private void advance(String id) {
        try {
            Duration pause = Report.pauseAfter(run(id).advance());
            pausedUntil.put(id, context.clock().instant().plus(pause));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            busy.remove(id);
            outbox.wake();
        }
    }

    /// Finds the unfinished deployments, and returns the removals of what is no longer needed.
    private List<Action> survey(View view, Instant now) {
        List<TypedResource<DeploymentState>> all =
                view.resources(DeploymentState.KIND).stream()
                        .map(DeploymentState.KIND::typed)
                        .toList();
        unfinished =
                all.stream()
                        .filter(each -> !each.value().hasEnded())
                        .map(TypedResource::name)
                        .toList();
        runs.keySet().removeIf(id -> view.resource(DeploymentState.KIND, id).isEmpty());
        pausedUntil.keySet().retainAll(unfinished);
        cleanAt =
                all.isEmpty() && view.resources(DeploymentPart.KIND).isEmpty()
                        ? null
                        : now.plus(UPLOAD_TIMEOUT);
        var removals =
                new ArrayList<>(
                        removingParts(
                                view,
                                part ->
                                        unfinished.stream()
                                                        .noneMatch(id ->
                                                                part.name().startsWith(id + "."))
                                                && part.meta()
                                                        .updatedAt()
                                                        .plus(UPLOAD_TIMEOUT)
                                                        .isBefore(now)));
        List<TypedResource<DeploymentState>> ended =
                all.stream()
                        .filter(each -> each.value().hasEnded())
                        .sorted(Comparator.comparingLong(each -> -each.meta().version()))
                        .toList();
        for (int i = 0; i < ended.size(); i++) {
            TypedResource<DeploymentState> each = ended.get(i);
            if (i >= MAX_ENDED || each.meta().updatedAt().plus(RETENTION).isBefore(now)) {
                removals.add(
                        new Action.RemoveResource(
                                DeploymentState.KIND.name(), each.name(), each.meta().version()));
            }
        }
        return removals;
    }

    static List<Action> removingParts(View view, Predicate<StoredResource> selected) {
        return view.resources(DeploymentPart.KIND).stream()
                .filter(selected)
                .<Action>map(part ->
                        new Action.RemoveResource(part.kind(), part.name(), part.meta().version()))
                .toList();
    }

    private void clean(List<Action> removals) {
        if (!removals.isEmpty()) {
            cleaning = true;
            outbox.propose(removals, _ -> cleaning = false);
        }
    }

    @Override
    public @Nullable Instant due() {
        return Stream.concat(
                        Stream.ofNullable(cleaning ? null : cleanAt),
                        unfinished.stream()
                                .filter(id -> !busy.contains(id))
                                .flatMap(id -> Stream.ofNullable(pausedUntil.get(id))))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }
}
