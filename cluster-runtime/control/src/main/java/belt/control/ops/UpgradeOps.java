package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.model.ClusterRestore;
import belt.model.Role;
import belt.model.TypedResource;
import belt.model.upgrade.Bundle;
import belt.model.upgrade.UpgradeRequest;
import belt.model.upgrade.UpgradeRequest.Selection;
import belt.model.upgrade.WorkerUpgrade;
import belt.model.upgrade.WorkerUpgrade.State;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Requests to start and cancel upgrades of workers; only on the leader. Each may be repeated.
public final class UpgradeOps {

    /// How many builds that earlier upgrades have replaced are remembered.
    private static final int MAX_INHERITED = 32;

    private final Store store;
    private final Commit commit;
    private final InstantSource clock;

    public UpgradeOps(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.commit = new Commit(proposer);
        this.clock = clock;
    }

    /// @throws BeltException.Conflict if another upgrade is under way
    public synchronized void start(UpgradeRequest request) {
        commitAll(view ->
                view.resource(WorkerUpgrade.KIND, request.name()).isPresent()
                        ? List.of()
                        : begin(view, request));
    }

    private List<Action> begin(View view, UpgradeRequest request) {
        List<TypedResource<WorkerUpgrade>> others = UpgradeChange.list(view);
        var actions = new ArrayList<Action>();
        for (TypedResource<WorkerUpgrade> other : others) {
            if (other.value().isBusy()) {
                String id = WorkerUpgrade.operationId(other.name());
                throw new BeltException.Conflict(
                                ControlProblem.OUT_OF_SEQUENCE,
                                "the workers are being upgraded by " + id)
                        .withRemedy("belt op attach " + id);
            }
            if (other.value().standing()) { // conflicts with a wave that it begins at the same time
                actions.add(
                        new Action.PutResource(
                                WorkerUpgrade.KIND.encode(other.name(), other.value()),
                                other.meta().version()));
            }
        }
        Optional<ChangeAuthor> author = ChangeAuthor.current();
        var terms =
                new WorkerUpgrade.Terms(
                        author.map(ChangeAuthor::name).orElse(""),
                        author.map(ChangeAuthor::command).orElse(""),
                        request.bundles(),
                        replaced(view, others, request),
                        request.pace(),
                        request.timeout(),
                        view.restore().map(ClusterRestore::incarnation).orElse(""));
        actions.add(
                new Action.PutResource(
                        WorkerUpgrade.KIND.encode(
                                request.name(), WorkerUpgrade.begun(terms, clock.instant())),
                        0));
        if (!request.nodes().isEmpty()) {
            actions.add(
                    new Action.PutResource(
                            Selection.KIND.encode(request.name(), new Selection(request.nodes())),
                            0));
        }
        return actions;
    }

    /// An autoscaler may still create machines with a build that an earlier upgrade, or an earlier attempt at this one, has replaced.
    private static List<String> replaced(
            View view, List<TypedResource<WorkerUpgrade>> others, UpgradeRequest request) {
        List<String> wanted = request.bundles().stream().map(Bundle::digest).toList();
        var digests = new LinkedHashSet<String>();
        view.nodes().stream()
                .filter(node -> node.role() == Role.WORKER)
                .forEach(node -> digests.add(node.description().installed().digest()));
        others.stream()
                .map(TypedResource::value)
                .filter(each -> each.standing() || !Collections.disjoint(each.digests(), wanted))
                .flatMap(each ->
                        Stream.concat(each.digests().stream(), each.terms().replaced().stream()))
                .limit(MAX_INHERITED)
                .forEach(digests::add);
        digests.remove("");
        wanted.forEach(digests::remove);
        return List.copyOf(digests);
    }

    /// No further worker installs its bundles. An unknown name is stored as cancelled, because the request that starts it may still arrive.
    public synchronized void cancel(String name) {
        String why =
                "the upgrade was cancelled"
                        + ChangeAuthor.current().map(author -> " by " + author.name()).orElse("");
        commitAll(view ->
                view.resource(WorkerUpgrade.KIND, name)
                        .map(each -> stop(view, WorkerUpgrade.KIND.typed(each), why))
                        .orElseGet(() -> forestall(name, why)));
    }

    private List<Action> stop(View view, TypedResource<WorkerUpgrade> stored, String why) {
        var change = new UpgradeChange(view, stored, clock.instant());
        if (change.isInForce()) {
            change.stop(State.CANCELLED, why);
        }
        return change.actions();
    }

    private List<Action> forestall(String name, String why) {
        Optional<ChangeAuthor> author = ChangeAuthor.current();
        WorkerUpgrade upgrade =
                WorkerUpgrade.cancelledBeforeStart(
                        author.map(ChangeAuthor::name).orElse(""),
                        author.map(ChangeAuthor::command).orElse(""),
                        why,
                        clock.instant());
        return List.of(new Action.PutResource(WorkerUpgrade.KIND.encode(name, upgrade), 0));
    }

    /// After a conflict the next transaction is derived from the new state.
    private void commitAll(Function<View, List<Action>> next) {
        for (List<Action> actions = store.read(next);
                !actions.isEmpty();
                actions = store.read(next)) {
            commit.of(actions.toArray(Action[]::new));
        }
    }
}
