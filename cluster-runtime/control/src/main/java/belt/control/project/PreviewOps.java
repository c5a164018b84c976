package belt.control.project;

import belt.control.ops.Commit;
import belt.control.problem.ControlProblem;
import belt.control.volume.VolumeOrders;
import belt.core.BeltException;
import belt.model.Node;
import belt.model.state.PreviewRequest;
import belt.model.state.ProjectPreview;
import belt.model.state.ProjectPreview.State;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Requested changes of previews; only on the leader. {@link ProjectPreviews} does the work.
public final class PreviewOps {
    private static final int MAX_REMOVED = 100;

    private final Store store;
    private final Commit commit;
    private final InstantSource clock;

    public PreviewOps(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.commit = new Commit(proposer);
        this.clock = clock;
    }

    /// Reserves the name. Has no effect if the request is repeated.
    ///
    /// @throws BeltException.Conflict if the name is in use, or the cluster has too many previews
    /// @throws BeltException.InvalidInput if the source lacks what is asked for
    public void open(PreviewRequest request, ChangeAuthor author) {
        write(view ->
                find(view, request.id()).isPresent() ? List.of() : opening(view, request, author));
    }

    /// @throws BeltException.Conflict if its removal has begun
    public void extend(String id, Duration lifetime) {
        write(view -> {
            ProjectPreview preview =
                    find(view, id)
                            .filter(each -> !each.isEnding())
                            .orElseThrow(() -> conflict("the preview has expired or was removed"));
            Instant limit = preview.times().opened().plus(ProjectPreview.MAX_LIFETIME);
            Instant wanted = clock.instant().plus(lifetime);
            return List.of(put(view, preview.expiringAt(wanted.isAfter(limit) ? limit : wanted)));
        });
    }

    /// Begins the removal, unless it has begun.
    public void remove(String id) {
        write(view ->
                find(view, id)
                        .filter(preview -> !preview.isEnding())
                        .map(preview -> List.of(put(view, preview.ending(clock.instant()))))
                        .orElse(List.of()));
    }

    private void write(Function<View, List<Action>> change) {
        List<Action> actions;
        do {
            actions = store.read(change);
        } while (!actions.isEmpty()
                && commit.of(actions.toArray(Action[]::new)) instanceof TxResult.Conflict);
    }

    private static Optional<ProjectPreview> find(View view, String id) {
        return view.resources(ProjectPreview.KIND).stream()
                .map(ProjectPreview.KIND::decode)
                .filter(each -> each.request().id().equals(id))
                .findFirst();
    }

    /// Conflicts if the preview has changed since the view.
    static Action put(View view, ProjectPreview preview) {
        return new Action.PutResource(
                ProjectPreview.KIND.encode(preview.stack(), preview),
                view.resource(ProjectPreview.KIND, preview.stack())
                        .map(stored -> stored.meta().version())
                        .orElse(0L));
    }

    private List<Action> opening(View view, PreviewRequest request, ChangeAuthor author) {
        for (Node manager : view.managers()) {
            if (!ProjectPreview.isKnownTo(manager)) {
                throw new BeltException.InvalidInput(
                        ControlProblem.MANAGER_TOO_OLD,
                        "manager "
                                + manager.description().hostname()
                                + " is too old for previews: run belt upgrade first");
            }
        }
        requireFreeName(view, request);
        var source = new SourceProject(view, request);
        source.findLack()
                .ifPresent(lack -> {
                    throw new BeltException.InvalidInput(ControlProblem.PREVIEW_RULE, lack);
                });
        var origin =
                new ProjectPreview.Origin(
                        author.name(), author.command(), VolumeOrders.incarnation(view));
        var actions = new ArrayList<Action>();
        actions.add(put(view, ProjectPreview.reserved(request, origin, clock.instant())));
        view.resources(ProjectPreview.KIND).stream()
                .filter(each -> !each.name().equals(request.stack()))
                .filter(each -> ProjectPreview.KIND.decode(each).state() == State.REMOVED)
                .sorted(Comparator.comparingLong(each -> -each.meta().version()))
                .skip(MAX_REMOVED)
                .forEach(each -> actions.add(PreviewRemoval.removal(each)));
        return actions;
    }

    private static void requireFreeName(View view, PreviewRequest request) {
        ProjectPreview earlier = view.preview(request.stack()).orElse(null);
        if (earlier != null) {
            throw conflict(
                    earlier.isEnding()
                            ? "an earlier preview %s is still being removed; belt op attach %s waits for that"
                                    .formatted(earlier.stack(), earlier.operation())
                            : "the preview " + earlier.stack() + " already exists");
        }
        new PreviewName(view, request)
                .findObstacle()
                .ifPresent(use -> {
                    throw conflict(use);
                });
    }

    private static BeltException conflict(String message) {
        return new BeltException.Conflict(ControlProblem.PREVIEW_RULE, message);
    }
}
