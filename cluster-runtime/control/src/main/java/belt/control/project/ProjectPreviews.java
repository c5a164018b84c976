package belt.control.project;

import belt.control.loop.ControlLoop;
import belt.control.loop.LoopDriver;
import belt.control.loop.Outbox;
import belt.control.ops.ServiceOps;
import belt.core.BeltException;
import belt.model.StoredResource;
import belt.model.state.ProjectPreview;
import belt.store.Change;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives each preview a thread whenever it may be able to continue. The steps block, and so do not run on the loop's own thread.
public final class ProjectPreviews implements ControlLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ProjectPreviews.class);

    /// While a client waits.
    private static final Duration BUSY_INTERVAL = Duration.ofMillis(100);

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

    private final PreviewRun run;
    private final Executor threads;
    private final Outbox outbox;

    /// The next two are shared with the previews' threads.
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    private final Map<String, Instant> lookedAt = new ConcurrentHashMap<>();
    private List<ProjectPreview> previews = List.of();

    /// @param dropImages has the nodes delete the images that only a preview used, and tells whether they have; it may block
    public ProjectPreviews(
            Store store,
            Proposer proposer,
            ServiceOps services,
            Predicate<ProjectPreview> dropImages,
            InstantSource clock,
            Executor threads) {
        this.run = new PreviewRun(store, proposer, services, dropImages, clock, clock.instant());
        this.threads = threads;
        this.outbox = new Outbox(proposer);
    }

    public LoopDriver driver() {
        return new LoopDriver(this, outbox, run.store(), run.clock());
    }

    @Override
    public String name() {
        return "project-previews";
    }

    @Override
    public Watch open(Store store) {
        return store.watch(this::read, Change.OfResource.class);
    }

    private void read(View view) {
        previews =
                view.resources(ProjectPreview.KIND).stream()
                        .map(ProjectPreview.KIND::decode)
                        .toList();
        lookedAt.keySet().removeIf(stack -> view.resource(ProjectPreview.KIND, stack).isEmpty());
    }

    @Override
    public void observe(List<Change> changes) {
        if (changes.stream()
                .anyMatch(change ->
                        change instanceof Change.OfResource(var before, var after)
                                && (isPreview(before) || isPreview(after)))) {
            run.store()
                    .read(view -> {
                        read(view);
                        return true;
                    });
        }
    }

    private static boolean isPreview(@Nullable StoredResource resource) {
        return resource != null && resource.kind().equals(ProjectPreview.KIND.name());
    }

    @Override
    public void decide() {
        Instant now = run.clock().instant();
        for (ProjectPreview preview : previews) {
            if (!now.isBefore(due(preview)) && busy.add(preview.stack())) {
                threads.execute(() -> advance(preview.stack()));
            }
        }
    }

    private void advance(String stack) {
        Duration pause = Duration.ZERO;
        try {
            while (run.step(stack) && !Thread.currentThread().isInterrupted()) {
                LOG.debug("preview {} has advanced", stack);
            }
        } catch (BeltException e) {
            LOG.debug("preview {}: the outcome of a step is unknown: {}", stack, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("preview {} has an internal error", stack, e);
            pause = IDLE_INTERVAL;
        } finally {
            lookedAt.put(stack, run.clock().instant().plus(pause));
            busy.remove(stack);
            outbox.wake();
        }
    }

    private Instant due(ProjectPreview preview) {
        Instant last = lookedAt.getOrDefault(preview.stack(), Instant.EPOCH);
        Instant soon = last.plus(BUSY_INTERVAL);
        Instant wanted =
                switch (preview.state()) {
                    case RESERVED, SEEDING, STARTING, REMOVING -> soon;
                    case READY, FAILED -> preview.expiresAt();
                    case LINGERING -> last.plus(IDLE_INTERVAL);
                    case REMOVED -> PreviewRun.forgottenAt(preview);
                };
        return wanted.isAfter(soon) ? wanted : soon;
    }

    @Override
    public @Nullable Instant due() {
        return previews.stream()
                .filter(preview -> !busy.contains(preview.stack()))
                .map(this::due)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }
}
