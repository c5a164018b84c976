package belt.model.drain;

import belt.model.Availability;
import belt.model.NodeId;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.ServiceId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The leader's work to move the tasks off some nodes. A node may be in several drains, and returns to service when the last one lets it go.
///
/// @param who the operator who asked for it
/// @param command the command that asked for it; only displayed
/// @param timeout how long it may last without progress
/// @param reassignments carried out when all nodes are empty
/// @param progressAt when a node last reached another stage; the deadline counts from here
/// @param waiting which other drain keeps it from continuing, in words; empty if none does
/// @param warnings what it has stopped waiting for
/// @param incarnation that of the cluster at the start; empty if it was never restored from a backup
public record Drain(
        Purpose purpose,
        String who,
        String command,
        Duration timeout,
        List<Reassignment> reassignments,
        State state,
        Instant progressAt,
        List<Member> members,
        String waiting,
        List<String> warnings,
        List<Failure> failures,
        String incarnation) {
    public static final ResourceType<Drain> KIND =
            new ResourceType<>(
                    "drain",
                    Drain.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));

    public enum Purpose {
        /// The nodes stay drained.
        DRAIN,
        /// The nodes stay drained until they are released.
        MAINTENANCE,
        /// The node leaves the cluster, even if its tasks do not run elsewhere.
        REPLACEMENT,
        /// The nodes leave the cluster, even if their tasks find no other node or do not stop.
        REMOVAL;

        /// Whether the failure of one node returns all to service. Otherwise, that node is left as it is and the others continue.
        public boolean revertsOnFailure() {
            return this == DRAIN || this == MAINTENANCE;
        }
    }

    public enum State {
        DRAINING,
        /// Drained for maintenance, until the nodes are released and their tasks are back.
        HELD,
        /// It has failed or was cancelled, and its nodes are getting their availability back.
        REVERTING,
        DONE,
        FAILED;

        public boolean isOpen() {
            return this != DONE && this != FAILED;
        }
    }

    public enum Stage {
        NEW,
        /// Paused, so that no task moves twice, until its services can spare its tasks.
        QUEUED,
        /// Drained, and its tasks are moving.
        EVICTED,
        EMPTY,
        /// Released, and the tasks that waited for its volumes are starting.
        RETURNING,
        RELEASED,
        FAILED;

        /// Whether the drain keeps the node out of service.
        public boolean holdsNode() {
            return this == QUEUED || this == EVICTED || this == EMPTY;
        }
    }

    /// @param former the availability to restore; meaningless while the member is new
    /// @param since when it was evicted or released
    /// @param displaced the slots that lost their task on this node, as far as they may still lack one
    /// @param failure its index in {@link Drain#failures}, if it has failed
    public record Member(
            NodeId node,
            String hostname,
            Stage stage,
            Availability former,
            Instant since,
            List<Slots> displaced,
            int failure) {
        public Member {
            displaced = List.copyOf(displaced);
        }

        public static Member of(NodeId node, String hostname) {
            return new Member(
                    node, hostname, Stage.NEW, Availability.DRAIN, Instant.EPOCH, List.of(), 0);
        }

        public Member at(Stage other) {
            return new Member(node, hostname, other, former, since, displaced, failure);
        }

        public Member at(Stage other, Instant now) {
            return new Member(node, hostname, other, former, now, displaced, failure);
        }

        public Member withFormer(Availability other) {
            return new Member(node, hostname, stage, other, since, displaced, failure);
        }

        public Member withDisplaced(List<Slots> other) {
            return new Member(node, hostname, stage, former, since, other, failure);
        }

        public Member withFailure(int index) {
            return new Member(node, hostname, stage, former, since, displaced, index);
        }
    }

    /// Slots of one service. The proxy counts as a single slot with the number 0.
    public record Slots(ServiceId service, List<Long> numbers) {
        public Slots {
            numbers = List.copyOf(numbers);
        }
    }

    /// Default claims that go to another node without their data, unless they have left `from` in the meantime.
    public record Reassignment(List<String> volumes, NodeId from, NodeId to) {
        public Reassignment {
            volumes = List.copyOf(volumes);
        }
    }

    /// @param service the one that failed; may be empty
    public record Failure(Cause cause, String message, String service) {}

    public enum Cause {
        /// It was cancelled, or what it works on was changed.
        INTERFERENCE,
        /// Tasks cannot run on the other nodes.
        NO_ROOM,
        TIMEOUT,
        /// It timed out while it waited for another drain.
        OTHER_DRAIN
    }

    public Drain {
        reassignments = List.copyOf(reassignments);
        members = List.copyOf(members);
        warnings = List.copyOf(warnings);
        failures = List.copyOf(failures);
    }

    /// The ID by which `belt op` knows the drain of this name.
    public static String operationId(String name) {
        return KIND.name() + "/" + name;
    }

    /// The availabilities that unfinished drains restore if they fail or are released.
    public static Map<NodeId, Availability> formerAvailabilities(Stream<Drain> drains) {
        var former = new HashMap<NodeId, Availability>();
        drains.filter(drain -> drain.state.isOpen() && drain.purpose.revertsOnFailure())
                .flatMap(drain -> drain.members.stream())
                .filter(member -> member.stage().holdsNode())
                .forEach(member -> former.put(member.node(), member.former()));
        return former;
    }

    /// Whether it stands for the node label of an older belt, which does not say what command has left it.
    public boolean isMigrated() {
        return purpose == Purpose.MAINTENANCE && command.isEmpty();
    }

    /// The empty members that its command has to remove from the cluster, or has already removed.
    public List<Member> leaving() {
        return purpose == Purpose.REMOVAL || purpose == Purpose.REPLACEMENT
                ? membersAt(Stage.EMPTY)
                : List.of();
    }

    public List<Member> membersAt(Stage stage) {
        return members.stream().filter(member -> member.stage() == stage).toList();
    }

    public Drain withMembers(List<Member> other) {
        return new Drain(
                purpose,
                who,
                command,
                timeout,
                reassignments,
                state,
                progressAt,
                other,
                waiting,
                warnings,
                failures,
                incarnation);
    }
}
