package belt.control.ops;

import belt.model.Availability;
import belt.model.ClaimChange;
import belt.model.Edit;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.PastChange;
import belt.model.TypedResource;
import belt.model.drain.Drain;
import belt.model.drain.Drain.Member;
import belt.model.drain.Drain.Purpose;
import belt.model.drain.Drain.Stage;
import belt.model.drain.Drain.State;
import belt.store.Action;
import belt.store.View;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Builds one transaction that changes a drain together with the availability of its nodes. It expects the versions of both, so concurrent
/// changes conflict. Valid only while the view may be read.
public final class DrainChange {
    /// Keeps a transaction within the size of a log entry.
    private static final int MAX_NODES = 200;

    private static final int MAX_WARNINGS = 20;

    private final View view;
    private final TypedResource<Drain> stored;
    private final Drain drain;
    private final Instant now;
    private final List<TypedResource<Drain>> others;

    /// How the other open drains hold each node.
    private final Map<NodeId, List<Member>> holders = new HashMap<>();

    private final Map<NodeId, Member> members = new LinkedHashMap<>();
    private final Map<NodeId, Action> nodeWrites = new LinkedHashMap<>();
    private final List<Action> further = new ArrayList<>();
    private final List<String> warnings;
    private final List<Drain.Failure> failures;
    private State state;
    private String waiting;
    private boolean progressed;

    /// @param open all open drains, including this one
    public DrainChange(
            View view, TypedResource<Drain> stored, List<TypedResource<Drain>> open, Instant now) {
        this.view = view;
        this.stored = stored;
        this.drain = stored.value();
        this.now = now;
        this.others = open.stream().filter(each -> !each.name().equals(stored.name())).toList();
        this.warnings = new ArrayList<>(drain.warnings());
        this.failures = new ArrayList<>(drain.failures());
        this.state = drain.state();
        this.waiting = drain.waiting();
        drain.members().forEach(member -> members.put(member.node(), member));
        others.stream()
                .flatMap(other -> other.value().members().stream())
                .filter(member -> member.stage().holdsNode())
                .forEach(member ->
                        holders.computeIfAbsent(member.node(), _ -> new ArrayList<>()).add(member));
    }

    public static List<TypedResource<Drain>> listOpen(View view) {
        return view.resources(Drain.KIND).stream()
                .map(Drain.KIND::typed)
                .filter(each -> each.value().state().isOpen())
                .toList();
    }

    /// As it was before this change.
    public Drain drain() {
        return drain;
    }

    public List<TypedResource<Drain>> others() {
        return others;
    }

    public State state() {
        return state;
    }

    public List<Member> members() {
        return List.copyOf(members.values());
    }

    public List<Member> membersAt(Stage stage) {
        return members.values().stream().filter(member -> member.stage() == stage).toList();
    }

    /// The members by which other open drains hold a node.
    public List<Member> holdersOf(NodeId node) {
        return holders.getOrDefault(node, List.of());
    }

    public boolean hasProgressed() {
        return progressed;
    }

    public boolean hasRoomFor(NodeId node) {
        return nodeWrites.size() < MAX_NODES || nodeWrites.containsKey(node);
    }

    /// A change within the same stage is stored only along with another one.
    public void put(Member member) {
        Member before = members.put(member.node(), member);
        progressed |= before == null || before.stage() != member.stage();
    }

    /// Stores the members even if none has reached another stage.
    public void warn(String text) {
        progressed = true;
        if (warnings.size() < MAX_WARNINGS && !warnings.contains(text)) {
            warnings.add(text);
        }
    }

    public void setWaiting(String text) {
        waiting = text;
    }

    public void reassign(ClaimChange claim) {
        ClaimOps.actions(view, claim).forEach(further::add);
        record(new Edit.OfLarge("volume", claim.volume()));
    }

    /// Takes a new member out of service, and notes the availability to return to.
    public void queue(Member member, Node node) {
        Availability current = node.spec().availability();
        Availability former =
                current == Availability.ACTIVE
                        ? current
                        : holdersOf(node.id()).stream()
                                .map(Member::former)
                                .findFirst()
                                .orElse(current);
        put(member.withFormer(former).at(Stage.QUEUED));
        write(node, current == Availability.ACTIVE ? Availability.PAUSE : current);
    }

    public void evict(Member member, Node node, List<Drain.Slots> displaced) {
        boolean drained = node.spec().availability() == Availability.DRAIN;
        // Somebody else has drained it while it was queued, as for a spot interruption.
        Availability former =
                drained && holdersOf(node.id()).isEmpty() ? Availability.DRAIN : member.former();
        put(member.withFormer(former).withDisplaced(displaced).at(Stage.EVICTED, now));
        write(node, Availability.DRAIN);
        if (!drained) {
            record(node, former, Availability.DRAIN);
        }
    }

    /// Gives up on a member, and on the whole drain if its purpose says so.
    public void fail(Member member, Drain.Failure failure) {
        if (state == State.DRAINING && drain.purpose().revertsOnFailure()) {
            abort(failure);
        } else if (state != State.REVERTING) {
            put(member.withFailure(indexOf(failure)).at(Stage.FAILED));
        }
    }

    /// Ends the drain, and starts to return its nodes to service.
    public void abort(Drain.Failure failure) {
        int index = indexOf(failure);
        members().stream()
                .filter(member -> member.stage() != Stage.FAILED)
                .forEach(member -> put(member.withFailure(index)));
        state = State.REVERTING;
        revert();
    }

    private int indexOf(Drain.Failure failure) {
        if (!failures.contains(failure)) {
            failures.add(failure);
        }
        return failures.indexOf(failure);
    }

    /// Continues an {@link #abort}. An empty node that is to leave the cluster may be leaving right now, so it stays drained.
    public void revert() {
        for (Member member : members()) {
            Stage stage = member.stage();
            if (stage == Stage.NEW || stage == Stage.RETURNING) {
                put(member.at(Stage.FAILED));
            } else if (stage.holdsNode()
                    && (stage != Stage.EMPTY || drain.purpose().revertsOnFailure())) {
                if (!hasRoomFor(member.node())) {
                    return;
                }
                restore(member);
                put(member.at(Stage.FAILED));
            }
        }
        state = State.FAILED;
    }

    /// Ends the maintenance of some nodes. Many nodes take several transactions.
    public void release(Set<NodeId> nodes) {
        if (drain.purpose() != Purpose.MAINTENANCE || state == State.REVERTING) {
            return;
        }
        for (Member member : members()) {
            if (!nodes.contains(member.node()) || !hasRoomFor(member.node())) {
                continue;
            }
            if (member.stage().holdsNode()) {
                boolean returns = restore(member) && !member.displaced().isEmpty();
                put(member.at(returns ? Stage.RETURNING : Stage.RELEASED, now));
            } else if (member.stage() == Stage.NEW) {
                put(member.at(Stage.RELEASED));
            }
        }
        endIfIdle();
    }

    /// Restores the availability, unless another drain holds the node or somebody has changed it.
    ///
    /// @return whether the node is active again
    private boolean restore(Member member) {
        Availability expected =
                member.stage() == Stage.QUEUED ? Availability.PAUSE : Availability.DRAIN;
        Optional<Node> node =
                view.node(member.node()).filter(each -> each.spec().availability() == expected);
        if (node.isEmpty()) {
            return false;
        }
        List<Member> rest = holdersOf(member.node());
        Availability restored = member.former();
        if (rest.stream().anyMatch(other -> other.stage() != Stage.QUEUED)) {
            restored = expected;
        } else if (!rest.isEmpty() && restored == Availability.ACTIVE) {
            restored = Availability.PAUSE;
        }
        // Also if nothing changes: two drains that end at once must not leave the node to each
        // other.
        write(node.get(), restored);
        if (expected == Availability.DRAIN && restored != expected) {
            record(node.get(), expected, restored);
        }
        return restored == Availability.ACTIVE;
    }

    /// Ends the draining. Unless it was for maintenance, no other drain may return the empty nodes to service afterward.
    public void complete() {
        if (drain.purpose() == Purpose.MAINTENANCE) {
            state = State.HELD;
            endIfIdle();
            return;
        }
        end();
        for (TypedResource<Drain> other : others) {
            List<Member> changed =
                    other.value().members().stream()
                            .map(member -> keptDrained(other.value(), member))
                            .toList();
            if (!changed.equals(other.value().members())) {
                further.add(
                        new Action.PutResource(
                                Drain.KIND.encode(other.name(), other.value().withMembers(changed)),
                                other.meta().version()));
            }
        }
    }

    /// A migrated hold may be that of an interrupted `node drain`, which no command would release.
    private Member keptDrained(Drain other, Member member) {
        Member own = members.get(member.node());
        if (own == null || own.stage() != Stage.EMPTY) {
            return member;
        }
        Member kept = member.withFormer(Availability.DRAIN);
        return other.isMigrated() ? kept.at(Stage.RELEASED) : kept;
    }

    /// Ends a maintenance that has no node left.
    public void endIfIdle() {
        if (members.values().stream()
                .allMatch(each -> each.stage() == Stage.RELEASED || each.stage() == Stage.FAILED)) {
            end();
        }
    }

    private void end() {
        state = failures.isEmpty() ? State.DONE : State.FAILED;
    }

    private void write(Node node, Availability availability) {
        nodeWrites.put(
                node.id(),
                new Action.SetNodeSpec(
                        node.id(),
                        node.spec().withAvailability(availability).withoutOldReason(),
                        node.meta().version()));
    }

    /// The history omits the pause of a queued node, so that an undo returns to the availability before the drain.
    private void record(Node node, Availability before, Availability after) {
        record(
                Edits.node(
                        node.withSpec(node.spec().withAvailability(before)),
                        node.spec().withAvailability(after)));
    }

    private void record(Edit edit) {
        further.add(
                new Action.RecordChange(
                        new PastChange(
                                0, Instant.EPOCH, drain.who(), drain.command(), edit, null)));
    }

    /// The transaction; empty if nothing has changed.
    public List<Action> actions() {
        String reason = state == State.DRAINING ? waiting : "";
        if (!progressed && state == drain.state() && reason.equals(drain.waiting())) {
            return List.of();
        }
        var next =
                new Drain(
                        drain.purpose(),
                        drain.who(),
                        drain.command(),
                        drain.timeout(),
                        drain.reassignments(),
                        state,
                        progressed ? now : drain.progressAt(),
                        members(),
                        reason,
                        warnings,
                        failures,
                        drain.incarnation());
        var actions = new ArrayList<Action>();
        actions.add(
                new Action.PutResource(
                        Drain.KIND.encode(stored.name(), next), stored.meta().version()));
        actions.addAll(nodeWrites.values());
        actions.addAll(further);
        return actions;
    }
}
