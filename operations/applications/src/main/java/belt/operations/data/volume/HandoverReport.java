package belt.operations.data.volume;

import belt.core.BeltException;
import belt.model.DiskOrder;
import belt.model.DiskOrder.Kind;
import belt.model.NodeId;
import belt.model.ProjectMount;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.Part;
import belt.model.backup.VolumeHandover.State;
import belt.model.backup.VolumeSnapshot;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts the progress and the outcome of a handover into words.
///
/// @param hostnames by node id
record HandoverReport(VolumeHandover handover, Map<String, String> hostnames) {
    static String progress(VolumeHandover handover) {
        return switch (handover.state()) {
            case FETCHING ->
                    handover.hasSnapshots()
                            ? "fetching the snapshot"
                            : handover.orders().isEmpty()
                                    ? "starting"
                                    : "preparing the retained copy";
            case PRECOPYING -> "copying the other volumes";
            case PRECOPIED, STOPPING -> "stopping the tasks";
            case COPYING -> "copying the last changes";
            case COPIED, CHECKING -> "checking for other containers";
            case REPLACING -> "replacing paths on the node";
            case ACTIVATING ->
                    "waiting for the node to activate the new copy" + describeObstacles(handover);
            case COMMITTED ->
                    !handover.error().isEmpty()
                            ? handover.error()
                            : !handover.hasEnded()
                                    ? "cleaning up"
                                    : handover.hasSnapshots() ? "restored" : "moved";
            case FAILED -> handover.error();
        };
    }

    private static String describeObstacles(VolumeHandover handover) {
        return handover.orders().stream()
                .filter(order -> order.kind() == Kind.CHECK_ACTIVE && !order.error().isEmpty())
                .map(order -> "; " + order.error())
                .collect(Collectors.joining());
    }

    /// Says where the previous data is, for a handover that has ended.
    ///
    /// @throws BeltException if it has failed
    void print(Consumer<String> say, Consumer<String> warn) {
        for (DiskOrder order : handover.orders()) {
            if (order.kind() == Kind.REPLACE_PATH && order.succeeded()) {
                say.accept(
                        "any replaced data of %s is kept next to the path on %s, with the suffix .replaced-%s"
                                .formatted(
                                        order.volume(),
                                        nameOf(order.node()),
                                        Objects.requireNonNull(order.identity()).copy()));
            } else if (order.kind() == Kind.DISCARD
                    && !order.succeeded()
                    && handover.state() == State.FAILED) {
                warn.accept(
                        "any new copy of %s stays on %s until it expires: %s"
                                .formatted(order.volume(), nameOf(order.node()), order.error()));
            }
        }
        requireNoFailure(handover);
        for (Part part : handover.parts()) {
            NodeId holder = part.holder();
            if (holder != null
                    && handover.copies().containsKey(part.volume())
                    && !ProjectMount.isNodePath(part.volume())) {
                printPreviousCopy(part.volume(), holder, say, warn);
            }
        }
    }

    private void printPreviousCopy(
            String volume, NodeId holder, Consumer<String> say, Consumer<String> warn) {
        DiskOrder retirement = handover.findOrder(Kind.RETIRE, holder, volume).orElse(null);
        if (holder.equals(handover.target())) {
            say.accept(
                    "any replaced data of %s is kept for %s: belt volume ls --retained"
                            .formatted(volume, RetainedCopy.RETENTION));
        } else if (retirement != null && retirement.succeeded()) {
            say.accept(RetainedCopy.notice(volume, nameOf(holder)));
        } else if (retirement != null) {
            warn.accept(
                    "the old data of volume %s stays on %s: %s"
                            .formatted(volume, nameOf(holder), retirement.error()));
        } else if (handover.findOrder(Kind.CHECK_UNUSED, holder, volume)
                .filter(DiskOrder::succeeded)
                .isEmpty()) {
            say.accept(
                    "if %s returns, it keeps its copy of %s, which no task uses: belt volume ls"
                            .formatted(nameOf(holder), volume));
        }
    }

    private String nameOf(NodeId node) {
        return hostnames.getOrDefault(
                node.value(), node.equals(handover.node()) ? handover.hostname() : node.value());
    }

    static void requireNoFailure(VolumeHandover handover) {
        if (handover.state() == State.FAILED) {
            throw failure(handover);
        }
        if (!handover.error().isEmpty()) {
            throw new BeltException.Conflict(VolumeProblem.IN_USE, handover.error())
                    .withRemedy("belt volume ls");
        }
    }

    private static BeltException failure(VolumeHandover handover) {
        String message =
                "volume %s was not %s: %s"
                        .formatted(
                                String.join(", ", handover.volumes()),
                                handover.hasSnapshots() ? "restored" : "moved",
                                handover.error());
        BeltException problem =
                switch (handover.cause()) {
                    case DOWNLOAD ->
                            new BeltException.OperationFailed(
                                            VolumeProblem.COPY_FAILED,
                                            "the snapshot was not fetched, and the volume is unchanged")
                                    .withDetail(handover.error())
                                    .withRemedy(
                                            "belt volume snapshots "
                                                    + handover.parts().stream()
                                                            .flatMap(part ->
                                                                    Stream.ofNullable(
                                                                            part.snapshot()))
                                                            .map(VolumeSnapshot::volume)
                                                            .findFirst()
                                                            .orElse(handover.volumes().getFirst()));
                    case IN_USE ->
                            new BeltException.Conflict(VolumeProblem.IN_USE, message)
                                    .withRemedy("belt volume ls");
                    case CANCELED, OTHER ->
                            new BeltException.OperationFailed(VolumeProblem.COPY_FAILED, message)
                                    .withRemedy("belt volume ls");
                };
        return handover.orders().stream().anyMatch(order -> order.kind() == Kind.REPLACE_PATH)
                ? problem.withDetail(
                        "paths on the node may have been replaced while the other volumes were not; run the restore again")
                : problem;
    }
}
