package belt.control.ops;

import belt.model.Node;
import belt.model.NodeId;
import belt.model.TypedResource;
import belt.model.upgrade.WorkerUpgrade;
import belt.model.upgrade.WorkerUpgrade.Failure;
import belt.model.upgrade.WorkerUpgrade.Member;
import belt.model.upgrade.WorkerUpgrade.State;
import belt.store.Action;
import belt.store.View;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Builds one transaction that changes an upgrade together with the restart announcements of its nodes. It expects the versions of both, so
/// concurrent changes conflict. Valid only while the view may be read.
public final class UpgradeChange {

    private static final int MAX_REASONS = 20;
    private static final int MAX_REASON_LENGTH = 300;

    private final View view;
    private final TypedResource<WorkerUpgrade> stored;
    private final WorkerUpgrade before;
    private final Instant now;
    private final Map<NodeId, Member> wave = new LinkedHashMap<>();
    private final List<Failure> failures;
    private final List<Action> nodeWrites = new ArrayList<>();
    private State state;
    private boolean standing;
    private int successes;
    private int upgraded;
    private int remaining;
    private String note;

    public UpgradeChange(View view, TypedResource<WorkerUpgrade> stored, Instant now) {
        this.view = view;
        this.stored = stored;
        this.before = stored.value();
        this.now = now;
        this.failures = new ArrayList<>(before.failures());
        this.state = before.state();
        this.standing = before.standing();
        this.successes = before.successes();
        this.upgraded = before.upgraded();
        this.remaining = before.remaining();
        this.note = before.note();
        before.wave().forEach(member -> wave.put(member.node(), member));
    }

    public static List<TypedResource<WorkerUpgrade>> list(View view) {
        return view.resources(WorkerUpgrade.KIND).stream().map(WorkerUpgrade.KIND::typed).toList();
    }

    public boolean isInForce() {
        return state == State.RUNNING || standing;
    }

    public void setWaiting(String text) {
        note = text;
    }

    /// @param left how many reachable workers follow
    public void beginWave(List<Node> nodes, int left) {
        nodes.forEach(node ->
                wave.put(node.id(), new Member(node.id(), node.description().hostname(), false)));
        successes = upgraded;
        remaining = left;
        note = "";
    }

    /// Announces the restart, so that the node keeps its tasks if it is slow.
    public void restart(Member member, Node node) {
        wave.put(member.node(), new Member(member.node(), member.hostname(), true));
        announce(node, WorkerUpgrade.operationId(stored.name()));
    }

    /// Takes a member out of the wave, as neither a success nor a failure.
    public void release(Member member) {
        wave.remove(member.node());
        view.node(member.node())
                .filter(node -> WorkerUpgrade.restarts(node.spec().operations()))
                .ifPresent(node -> announce(node, null));
    }

    private void announce(Node node, @Nullable String restart) {
        nodeWrites.add(
                new Action.SetNodeSpec(
                        node.id(),
                        node.spec().changeOperations(each -> each.withRestart(restart)),
                        node.meta().version()));
    }

    public void succeed(Member member) {
        release(member);
        upgraded++;
    }

    /// Stops the upgrade if it tolerates no further failure.
    ///
    /// @param error a line, which may be followed by the node's log
    public void fail(Member member, String error) {
        release(member);
        String[] parts = error.split("\n", 2);
        addFailure(
                member,
                parts[0].substring(0, Math.min(parts[0].length(), MAX_REASON_LENGTH)),
                parts.length > 1 ? parts[1].strip() : "");
        int failed = failures.stream().mapToInt(each -> each.members().size()).sum();
        if (isInForce() && before.terms().pace().stops(successes, failed)) {
            stop(State.FAILED, "");
        }
    }

    private void addFailure(Member member, String reason, String log) {
        for (int i = 0; i < failures.size(); i++) {
            Failure known = failures.get(i);
            if (known.reason().equals(reason) || i == MAX_REASONS) {
                var members = new ArrayList<>(known.members());
                members.add(member);
                failures.set(i, new Failure(known.reason(), known.log(), members));
                return;
            }
        }
        failures.add(
                failures.size() < MAX_REASONS
                        ? new Failure(reason, log, List.of(member))
                        : new Failure("failed for another reason", "", List.of(member)));
    }

    /// Members that were told to restart stay in the wave until they have settled on one version.
    public void stop(State how, String why) {
        state = how;
        standing = false;
        note = why;
    }

    public void complete(boolean forAllWorkers) {
        state = State.DONE;
        standing = forAllWorkers;
        remaining = 0;
        note = "";
    }

    /// The transaction; empty if nothing has changed.
    public List<Action> actions() {
        if (after(before.progressAt()).equals(before)) {
            return List.of();
        }
        var actions = new ArrayList<Action>();
        actions.add(put(stored, after(now)));
        actions.addAll(nodeWrites);
        if (state != before.state()) {
            list(view).stream()
                    .filter(other ->
                            !other.name().equals(stored.name()) && supersedes(other.value()))
                    .forEach(other -> actions.add(put(other, other.value().withoutStanding())));
        }
        return actions;
    }

    /// Only the newest upgrade is standing, and never one with a bundle that has since failed or was cancelled.
    private boolean supersedes(WorkerUpgrade other) {
        return other.standing()
                && (state == State.DONE
                        ? standing
                        : !Collections.disjoint(other.digests(), before.digests()));
    }

    private WorkerUpgrade after(Instant progressAt) {
        return new WorkerUpgrade(
                before.terms(),
                state,
                standing,
                progressAt,
                List.copyOf(wave.values()),
                successes,
                upgraded,
                remaining,
                failures,
                note);
    }

    private static Action put(TypedResource<WorkerUpgrade> stored, WorkerUpgrade value) {
        return new Action.PutResource(
                WorkerUpgrade.KIND.encode(stored.name(), value), stored.meta().version());
    }
}
