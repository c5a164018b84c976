package belt.control.ops;

import belt.model.ClusterRestore;
import belt.model.Membership;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.TypedResource;
import belt.model.drain.Drain;
import belt.model.drain.DrainRequest;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Requests to start and end drains; only on the leader. Each may be repeated.
public final class DrainOps {
    private final Store store;
    private final Commit commit;
    private final InstantSource clock;

    public DrainOps(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.commit = new Commit(proposer);
        this.clock = clock;
    }

    /// Only stores the drain. A single loop changes the nodes, so that two drains cannot spend the same budget.
    public void start(DrainRequest request) {
        commitAll(view ->
                view.resource(Drain.KIND, request.name()).isPresent()
                        ? List.of()
                        : List.of(
                                new Action.PutResource(
                                        Drain.KIND.encode(request.name(), begun(view, request)),
                                        0)));
    }

    private Drain begun(View view, DrainRequest request) {
        Optional<ChangeAuthor> author = ChangeAuthor.current();
        return new Drain(
                request.purpose(),
                author.map(ChangeAuthor::name).orElse(""),
                author.map(ChangeAuthor::command).orElse(""),
                request.timeout(),
                request.reassignments(),
                Drain.State.DRAINING,
                clock.instant(),
                request.nodes().stream().distinct().map(id -> member(view, id)).toList(),
                "",
                List.of(),
                List.of(),
                view.restore().map(ClusterRestore::incarnation).orElse(""));
    }

    private static Drain.Member member(View view, NodeId id) {
        Node node = view.node(id).orElseThrow(() -> SwarmTexts.nodeNotFound(id.value()));
        if (node.membership() == Membership.PENDING) {
            throw SwarmTexts.waitsForApproval(node.description().hostname());
        }
        return Drain.Member.of(id, node.description().hostname());
    }

    /// Returns when the nodes have their availability back. Has no effect on a drain that has ended or does not exist.
    public void cancel(String name) {
        var failure =
                new Drain.Failure(
                        Drain.Cause.INTERFERENCE,
                        "the drain was cancelled"
                                + ChangeAuthor.current()
                                        .map(author -> " by " + author.name())
                                        .orElse(""),
                        "");
        changeOpen(
                name::equals,
                change -> {
                    if (change.state() == Drain.State.REVERTING) {
                        change.revert();
                    } else {
                        change.abort(failure);
                    }
                });
    }

    /// Ends the maintenance of nodes, whichever drains have begun it.
    public void release(Set<NodeId> nodes) {
        changeOpen(_ -> true, change -> change.release(nodes));
    }

    /// The newest drain comes last, so it is the one that restores a shared node and waits for its tasks.
    private void changeOpen(Predicate<String> named, Consumer<DrainChange> edit) {
        commitAll(view -> {
            List<TypedResource<Drain>> open = DrainChange.listOpen(view);
            return open.stream()
                    .filter(each -> named.test(each.name()))
                    .sorted(Comparator.comparing(each -> each.meta().createdAt()))
                    .map(each -> {
                        var change = new DrainChange(view, each, open, clock.instant());
                        edit.accept(change);
                        return change.actions();
                    })
                    .filter(actions -> !actions.isEmpty())
                    .findFirst()
                    .orElse(List.of());
        });
    }

    /// Commits transactions until none is left. After a conflict the next one is derived from the new state.
    private void commitAll(Function<View, List<Action>> next) {
        for (List<Action> actions = store.read(next);
                !actions.isEmpty();
                actions = store.read(next)) {
            commit.of(actions.toArray(Action[]::new));
        }
    }
}
