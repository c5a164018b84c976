package belt.model.backup;

import belt.core.RandomId;
import belt.core.Sha256;
import belt.model.DiskOrder;
import belt.model.NodeId;
import belt.model.ProjectMount;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.VolumeIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gives the claims of some volumes to a node, usually with other copies of the data: a restore, a move, or the recovery of a dead node's
/// {@link RecoveryGroup}. The leader carries it out, and this record is all of its progress.
///
/// @param id differs for each attempt
/// @param node the node of the first volume; for a recovery, the dead node
/// @param hostname that of `node`
/// @param confirmation null unless it is a recovery, which fails unless this stays valid
/// @param attempt counts the automatic attempts from 1; 0 if an operator has requested it
/// @param error why it has failed; after the commit, why the target has not activated its copies; otherwise empty
/// @param copies the identities of the copies on the target, by volume. A volume without one adopts what the target has under its name
/// @param orders all that were given so far
/// @param stoppedAt when the claims were held; null before that
/// @param cause of the failure. `CANCELED` before the end asks the leader to give up
public record VolumeHandover(
        String id,
        NodeId node,
        String hostname,
        @Nullable PowerOff confirmation,
        NodeId target,
        List<Part> parts,
        int attempt,
        State state,
        String error,
        Origin origin,
        Map<String, VolumeIdentity> copies,
        List<DiskOrder> orders,
        @Nullable Instant stoppedAt,
        Cause cause) {
    public static final ResourceType<VolumeHandover> KIND =
            new ResourceType<>(
                    "volume-recovery",
                    VolumeHandover.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.ADMIN));

    /// The first part of the IDs in `belt op`.
    public static final String OPERATION = "volume";

    /// For an order, for starting a download, and for stopping the tasks in addition to their grace period.
    public static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);

    /// The states from `PRECOPYING` on are passed in their order, and lead to `COMMITTED`. Steps without work are skipped.
    public enum State {
        FAILED,
        /// The first state. Snapshots and retained copies are staged on the target while the tasks still run.
        FETCHING,
        /// The claims name the new copies.
        COMMITTED,
        /// The snapshots are staged, and the attending command copies the other volumes while the tasks still run.
        PRECOPYING,
        /// That command is ready for the tasks to stop.
        PRECOPIED,
        /// The claims are held, and their tasks are stopping.
        STOPPING,
        /// The command that attends the handover copies the last changes.
        COPYING,
        /// That command has sealed its copies.
        COPIED,
        /// The nodes verify that no container uses the volumes, and that the retained copies are still staged.
        CHECKING,
        /// The target replaces its paths one by one, which cannot be undone.
        REPLACING,
        /// The claims name the new copies, but the target has not reported them yet.
        ACTIVATING
    }

    public enum Cause {
        OTHER,
        DOWNLOAD,
        /// Another command or a container has got in the way.
        IN_USE,
        CANCELED
    }

    /// What a client can tell the leader about a handover.
    public enum Signal {
        /// The attending command is still at work.
        RENEW,
        PRECOPIED,
        COPIED,
        CANCEL
    }

    /// @param replaced the claimed copy; null if the claim names none
    /// @param snapshot null unless the new copy is restored from a backup. It may be of another volume, which the handover leaves alone
    /// @param holder the node of the claim; null if there is no claim yet, and in a recovery
    /// @param job the name of the backup job whose repository has the snapshot; empty in a recovery
    /// @param retained the id of a retained copy on the target that becomes the new copy; otherwise empty
    /// @param stack that of a volume that gets the snapshot of another one; empty for none
    public record Part(
            String volume,
            @Nullable VolumeIdentity replaced,
            @Nullable VolumeSnapshot snapshot,
            @Nullable NodeId holder,
            String job,
            String retained,
            String stack) {
        public Part(
                String volume,
                @Nullable VolumeIdentity replaced,
                @Nullable VolumeSnapshot snapshot,
                @Nullable NodeId holder,
                String job,
                String retained) {
            this(volume, replaced, snapshot, holder, job, retained, "");
        }

        /// A part of a recovery.
        public Part(
                String volume,
                @Nullable VolumeIdentity replaced,
                @Nullable VolumeSnapshot snapshot) {
            this(volume, replaced, snapshot, null, "", "");
        }

        public Part replacing(@Nullable VolumeIdentity other) {
            return new Part(volume, other, snapshot, holder, job, retained, stack);
        }

        /// Whether it gets the snapshot of another volume.
        public boolean isCopy() {
            return snapshot != null && !snapshot.volume().equals(volume);
        }

        /// Why a volume cannot take the snapshots of another one. Two projects may claim the same path of a node, and only a volume that
        /// replaces a bind has a record of the project's files.
        public static Optional<String> findMismatch(String source, String target) {
            if (ProjectMount.isNodePath(target)) {
                return Optional.of(
                        target + " is a path on a node, which takes only its own snapshots");
            }
            return ProjectMount.replacesBind(target) && !ProjectMount.replacesBind(source)
                    ? Optional.of(
                            "%s is a bind mount of a project, and %s is not"
                                    .formatted(target, source))
                    : Optional.empty();
        }
    }

    /// The request of an operator; empty in a recovery.
    ///
    /// @param incarnation that of the latest {@link belt.model.ClusterRestore}. A handover from a cluster backup must not continue
    /// @param attended whether the command copies data, so that the handover cannot finish without it
    public record Origin(String who, String command, String incarnation, boolean attended) {}

    public VolumeHandover {
        parts = List.copyOf(parts);
        copies = Map.copyOf(copies);
        orders = List.copyOf(orders);
    }

    public static VolumeHandover recovery(
            NodeId node,
            String hostname,
            PowerOff confirmation,
            NodeId target,
            List<Part> parts,
            int attempt) {
        return new VolumeHandover(
                RandomId.next(),
                node,
                hostname,
                confirmation,
                target,
                parts,
                attempt,
                State.FETCHING,
                "",
                new Origin("", "", "", false),
                Map.of(),
                List.of(),
                null,
                Cause.OTHER);
    }

    /// @param request its resource is named after its id
    public static VolumeHandover of(
            HandoverRequest request, NodeId node, String hostname, Origin origin) {
        return new VolumeHandover(
                request.id(),
                node,
                hostname,
                null,
                request.target(),
                request.parts(),
                0,
                State.FETCHING,
                "",
                origin,
                request.copies(),
                List.of(),
                null,
                Cause.OTHER);
    }

    /// The name of a recovery's resource, which allows one recovery of a group at a time.
    public static String nameOf(NodeId node, List<Part> parts) {
        return node.value() + "." + Sha256.ofText(parts.getFirst().volume()).substring(0, 16);
    }

    /// Its ID in `belt op`.
    public String operation() {
        return operation(id);
    }

    public static String operation(String id) {
        return "%s/%.8s".formatted(OPERATION, id);
    }

    public List<String> volumes() {
        return parts.stream().map(Part::volume).toList();
    }

    public boolean isRecovery() {
        return confirmation != null;
    }

    public boolean hasSnapshots() {
        return parts.stream().anyMatch(part -> part.snapshot() != null);
    }

    public boolean automatic() {
        return attempt > 0;
    }

    /// Whether the leader has yet to commit it or to give it up.
    public boolean isUndecided() {
        return isPreparing() || holdsClaims();
    }

    private boolean isPreparing() {
        return state == State.FETCHING || state == State.PRECOPYING || state == State.PRECOPIED;
    }

    public boolean holdsClaims() {
        return switch (state) {
            case STOPPING, COPYING, COPIED, CHECKING, REPLACING -> true;
            case FETCHING, PRECOPYING, PRECOPIED, ACTIVATING, COMMITTED, FAILED -> false;
        };
    }

    /// Whether it fails if its command falls silent.
    public boolean awaitsCommand() {
        return origin.attended()
                && (isPreparing() || state == State.STOPPING || state == State.COPYING);
    }

    /// Whether the nodes have also cleaned up.
    public boolean hasEnded() {
        return (state == State.COMMITTED || state == State.FAILED) && openOrders().isEmpty();
    }

    /// Whether no other move or restore of a volume may begin. A recovery must not stand in an operator's way: whichever commits first wins.
    public boolean reserves(String volume) {
        return !isRecovery()
                && volumes().contains(volume)
                && (isUndecided()
                        || openOrders().stream()
                                .anyMatch(order -> order.kind() == DiskOrder.Kind.RETIRE));
    }

    public List<DiskOrder> openOrders() {
        return orders.stream().filter(order -> !order.done()).toList();
    }

    public Optional<DiskOrder> findOrder(DiskOrder.Kind kind, NodeId on, String volume) {
        return orders.stream()
                .filter(order -> order.kind() == kind && order.node().equals(on))
                .filter(order -> order.volume().equals(volume))
                .findFirst();
    }

    public VolumeHandover withState(State other) {
        return with(parts, other, error, copies, orders, stoppedAt, cause);
    }

    public VolumeHandover withParts(List<Part> other) {
        return with(other, state, error, copies, orders, stoppedAt, cause);
    }

    public VolumeHandover withCopies(Map<String, VolumeIdentity> other) {
        return with(parts, state, error, other, orders, stoppedAt, cause);
    }

    public VolumeHandover withProblem(Cause why, String reason) {
        return with(parts, state, reason, copies, orders, stoppedAt, why);
    }

    public VolumeHandover stopping(Instant now) {
        return with(parts, State.STOPPING, error, copies, orders, now, cause);
    }

    /// With a further order.
    public VolumeHandover ordering(
            DiskOrder.Kind kind,
            NodeId on,
            Part part,
            @Nullable VolumeIdentity identity,
            List<String> services) {
        var order =
                new DiskOrder(
                        id + "." + orders.size(),
                        on,
                        kind,
                        part.volume(),
                        identity,
                        part.retained(),
                        services,
                        false,
                        "");
        List<DiskOrder> all = Stream.concat(orders.stream(), Stream.of(order)).toList();
        return with(parts, state, error, copies, all, stoppedAt, cause);
    }

    /// Ignores the results of other handovers, and of orders that are done.
    public VolumeHandover withResults(List<DiskOrder.Result> results) {
        List<DiskOrder> all =
                orders.stream()
                        .map(order ->
                                results.stream()
                                        .filter(each ->
                                                !order.done() && each.order().equals(order.id()))
                                        .findFirst()
                                        .map(each -> order.finished(each.error()))
                                        .orElse(order))
                        .toList();
        return with(parts, state, error, copies, all, stoppedAt, cause);
    }

    private VolumeHandover with(
            List<Part> newParts,
            State newState,
            String newError,
            Map<String, VolumeIdentity> newCopies,
            List<DiskOrder> newOrders,
            @Nullable Instant newStoppedAt,
            Cause newCause) {
        return new VolumeHandover(
                id,
                node,
                hostname,
                confirmation,
                target,
                newParts,
                attempt,
                newState,
                newError,
                origin,
                newCopies,
                newOrders,
                newStoppedAt,
                newCause);
    }
}
