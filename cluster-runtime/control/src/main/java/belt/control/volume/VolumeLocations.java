package belt.control.volume;

import belt.core.ClaimLabel;
import belt.core.NaturalOrder;
import belt.model.LocalVolume;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.TaskVolume;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.store.View;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds out where the data of a volume is, from the nodes' reports and from the tasks that have used it.
public final class VolumeLocations {
    private static final int MAX_NAMES = 10;
    private static final Comparator<Task> BY_LAST_USE =
            Comparator.comparing((Task task) -> task.state() == TaskState.RUNNING && isLive(task))
                    .thenComparingLong(Task::number);

    private VolumeLocations() {}

    /// The nodes that may have the current data of a volume, sorted by name.
    public static List<Node> holders(View view, String volume) {
        Stream<NodeId> reported =
                view.copies(volume).entrySet().stream()
                        .filter(each -> each.getValue().hasCurrentData())
                        .map(Map.Entry::getKey);
        // A report can be older than a task, and the nodes of older versions send none.
        List<Task> users = users(view, volume);
        Stream<Task> latestUnreported =
                users.stream()
                        .filter(VolumeLocations::hasRun)
                        .max(BY_LAST_USE)
                        .filter(task -> !hasReport(view, nodeOf(task)))
                        .stream();
        Stream<NodeId> used =
                Stream.concat(users.stream().filter(VolumeLocations::isLive), latestUnreported)
                        .map(VolumeLocations::nodeOf);
        return Stream.concat(reported, used)
                .distinct()
                .flatMap(id -> view.node(id).stream())
                .sorted(Comparator.comparing(VolumeLocations::nameOf, NaturalOrder.INSTANCE))
                .toList();
    }

    /// The placed tasks, ended or not, that use a volume on their node's disk.
    public static List<Task> users(View view, String volume) {
        return view.services().stream()
                .filter(service -> new ServiceVolumes(service.spec()).follows(volume))
                .flatMap(service -> {
                    boolean perSlot =
                            service.spec().task().container().mounts().stream()
                                    .noneMatch(mount ->
                                            ClaimLabel.filled(
                                                            mount.source(),
                                                            service.spec().name(),
                                                            0)
                                                    .equals(volume));
                    return view.tasksOf(service.id()).stream()
                            .filter(task ->
                                    !perSlot || volume.contains(Long.toString(task.slot())));
                })
                .filter(task ->
                        task.number() != 0
                                && volumesOf(view, task).stream()
                                        .anyMatch(
                                                each -> each.local() && each.name().equals(volume)))
                .toList();
    }

    /// The volumes in the spec from which a task was created.
    public static List<TaskVolume> volumesOf(View view, Task task) {
        return view.spec(task.serviceId(), task.specVersion())
                .map(spec -> new ServiceVolumes(spec).inSlot(task.slot()))
                .orElse(List.of());
    }

    /// Whether a task is meant to run and has not ended.
    public static boolean isLive(Task task) {
        return !task.state().terminal() && !task.desired().after(TaskState.COMPLETE);
    }

    /// Why the copy that a claim names cannot be trusted; empty if nothing contradicts it.
    public static Optional<String> findConflict(View view, VolumeClaim claim) {
        return findConflict(
                view, claim, view.find(NodeVolumes.KIND, claim.node().value()).orElse(null));
    }

    /// @param held what the claim's node has; null if it is not known
    static Optional<String> findConflict(View view, VolumeClaim claim, @Nullable NodeVolumes held) {
        String volume = claim.volume();
        if (claim.identity() != null) {
            return view.copies(volume).entrySet().stream()
                    .filter(each -> each.getValue().isNewerThan(claim))
                    .sorted(
                            Comparator.comparingLong(each ->
                                    -Objects.requireNonNull(each.getValue().identity())
                                            .generation()))
                    .flatMap(each -> view.node(each.getKey()).stream())
                    .findFirst()
                    .map(node ->
                            "volume %s on %s is newer than the copy that its claim names; to use it, run: %s"
                                    .formatted(
                                            volume,
                                            nameOf(node),
                                            pickCommand(volume, nameOf(node))));
        }
        boolean reported = held != null;
        LocalVolume own = held == null ? null : held.find(volume).orElse(null);
        List<Node> others =
                holders(view, volume).stream()
                        .filter(node -> !node.id().equals(claim.node()))
                        .toList();
        if (others.isEmpty()) {
            if (held != null
                    && own == null
                    && held.retained().contains(volume)
                    && users(view, volume).stream().anyMatch(VolumeLocations::hasRun)) {
                return Optional.of(
                        "volume %s was moved away from %s; to name its new node, run: %s"
                                .formatted(volume, claim.hostname(), pickCommand(volume, "NODE")));
            }
            return Optional.ofNullable(own)
                    .filter(LocalVolume::superseded)
                    .map(_ ->
                            "volume %s on %s is an outdated copy; to use it anyway, run: %s"
                                    .formatted(
                                            volume,
                                            claim.hostname(),
                                            pickCommand(volume, claim.hostname())));
        }
        // Older versions let a service that had lost its label leave the claim's node.
        boolean usedElsewhere =
                users(view, volume).stream()
                        .filter(VolumeLocations::hasRun)
                        .max(BY_LAST_USE)
                        .filter(task ->
                                others.stream().anyMatch(node -> node.id().equals(task.nodeId())))
                        .filter(task ->
                                reported
                                        || isLive(task)
                                        || task.meta()
                                                .createdAt()
                                                .isAfter(claim.meta().updatedAt()))
                        .isPresent();
        if (usedElsewhere || (reported && (own == null || !own.hasCurrentData()))) {
            return Optional.of(
                    "volume %s is claimed on %s, but its latest data may be on %s; to choose a copy, run: %s"
                            .formatted(
                                    volume,
                                    claim.hostname(),
                                    namesOf(others),
                                    pickCommand(volume, "NODE")));
        }
        return Optional.empty();
    }

    /// The identity of a new data set that replaces every known copy of a volume.
    public static VolumeIdentity newIdentity(View view, String volume) {
        return VolumeIdentity.create()
                .after(
                        Stream.concat(
                                view.claim(volume).map(VolumeClaim::identity).stream(),
                                view.copies(volume).values().stream()
                                        .flatMap(each -> Stream.ofNullable(each.identity()))));
    }

    /// Explains why a volume cannot be claimed.
    public static String severalCopies(String volume, List<Node> holders) {
        return "volume %s has data on several nodes: %s; to choose a copy, run: %s"
                .formatted(volume, namesOf(holders), pickCommand(volume, "NODE"));
    }

    private static String pickCommand(String volume, String node) {
        return "belt volume move --no-copy " + volume + " " + node;
    }

    private static boolean hasRun(Task task) {
        return task.state() == TaskState.RUNNING
                || (task.state() != TaskState.REJECTED && task.status().container() != null);
    }

    private static boolean hasReport(View view, NodeId node) {
        return view.resource(NodeVolumes.KIND, node.value()).isPresent();
    }

    private static NodeId nodeOf(Task placed) {
        return Objects.requireNonNull(placed.nodeId());
    }

    private static String nameOf(Node node) {
        return node.description().hostname();
    }

    private static String namesOf(List<Node> nodes) {
        return nodes.stream()
                        .limit(MAX_NAMES)
                        .map(VolumeLocations::nameOf)
                        .collect(Collectors.joining(", "))
                + (nodes.size() > MAX_NAMES ? " and " + (nodes.size() - MAX_NAMES) + " more" : "");
    }
}
