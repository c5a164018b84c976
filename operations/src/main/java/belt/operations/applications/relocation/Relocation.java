package belt.operations.applications.relocation;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a change of nodes means for tasks, beyond that they move. Nothing is changed yet.
///
/// @param data what stays behind
/// @param stranded services whose tasks have no other place
/// @param reassignments default claims that go to another node without their data
/// @param conflicts new specs that exclude the node of a claim
/// @param disks those of the machines that are deleted
/// @param doubt why none of this is known; empty if it is
public record Relocation(
        List<Data> data,
        List<Stranded> stranded,
        List<Reassignment> reassignments,
        List<Conflict> conflicts,
        List<DeletedDisk> disks,
        String doubt) {
    /// No task is concerned.
    public static final Relocation NONE =
            new Relocation(List.of(), List.of(), List.of(), List.of(), List.of(), "");

    /// Why a task that stays with its volumes has no other place.
    static final String CLAIMED = "its volumes are claimed there";

    /// The same for a task that stays with the volumes of other services.
    static final String SHARES_HOST = "it shares its host with a service that has claimed volumes";

    /// The same when the node comes back before the command ends.
    static final String WAITS = "stops, and starts again when the node is back";

    /// Default claims that go to another node without their data.
    ///
    /// @param services those that start again there
    /// @param to the node's name; its machine may not have joined yet
    /// @param alternative the command that takes the data along
    public record Reassignment(
            List<String> volumes,
            List<String> services,
            NodeSummary from,
            String to,
            String alternative) {}

    /// A new constraint that excludes the node on which a volume of the service is claimed.
    ///
    /// @param target the node to suggest for the volume
    public record Conflict(
            String service, String constraint, String volume, String node, String target) {
        public BeltException refusal() {
            return new BeltException.Refused(
                            ServiceProblem.NO_ROOM,
                            "service %s could not run: volume %s is claimed on %s, which does not meet the constraint %s"
                                    .formatted(service, volume, node, constraint))
                    .withDetail(
                            "nothing was changed. Move the volume first; if the current constraints exclude the new node, remove them before the move")
                    .withRemedy("belt volume move " + volume + " " + target);
        }
    }

    /// The disk of a machine that is deleted.
    ///
    /// @param movable the claimed volumes that can still be moved to another node
    /// @param otherData descriptions of what the node last reported in addition to its {@link Data}
    public record DeletedDisk(String node, List<String> movable, List<String> otherData) {}

    /// Data that a service has on a node and will not have elsewhere.
    ///
    /// @param service empty for a claimed volume that none uses
    /// @param replaced whether the service's volume is already claimed on another node
    public record Data(LocalMount mount, String service, String node, boolean replaced) {
        public Data(LocalMount mount, String service, String node) {
            this(mount, service, node, false);
        }

        /// The wordings share their IDs so that saved plans still apply.
        private PlannedChange planned(boolean stops, boolean deleted) {
            Phrase effect =
                    stops
                            ? Phrase.of("data.service-stops", ": service {0} stops", service)
                            : Phrase.of(
                                    "data.service-continues",
                                    replaced
                                            ? ": service {0} already uses another copy"
                                            : ": service {0} continues without its content",
                                    service);
            return PlannedChange.update(
                    mount.type(),
                    mount.source(),
                    Phrase.of(
                            "data.stays",
                            deleted ? "is lost with {0}{1}" : "stays behind on {0}{1}",
                            node,
                            effect.when(!service.isEmpty())));
        }

        private String sortKey() {
            return mount.type()
                    + " "
                    + mount.source()
                    + "  "
                    + node
                    + (service.isEmpty() ? "" : ": " + service);
        }

        private String text() {
            return (replaced ? "a replaced copy of " : "")
                    + mount.text()
                    + (service.isEmpty() ? "" : " of " + service)
                    + " on "
                    + node;
        }
    }

    /// Tasks of a service that no other node takes.
    ///
    /// @param tasks their names; none if the service has none there now
    /// @param reason a constraint, or what the other nodes lack
    /// @param pinned whether the reason is a constraint
    /// @param mounts what they keep on the node
    public record Stranded(
            String service,
            String node,
            List<String> tasks,
            String reason,
            boolean pinned,
            List<LocalMount> mounts) {
        private PlannedChange planned() {
            String with =
                    mounts.stream()
                            .map(each -> ", with " + each.text())
                            .collect(Collectors.joining());
            return PlannedChange.update(
                            tasks.isEmpty() ? "service" : "task",
                            tasks.isEmpty() ? service : Risks.named(tasks),
                            Phrase.of(
                                    "task.stranded",
                                    "no other place than {0} ({1}){2}",
                                    node,
                                    Phrase.note(reason),
                                    Phrase.note(with)))
                    .binding(
                            tasks,
                            reason.equals(WAITS),
                            claimed(),
                            mounts.stream().map(LocalMount::source).toList());
        }

        /// Whether they could go if their volumes did.
        public boolean claimed() {
            return reason.equals(CLAIMED) || reason.equals(SHARES_HOST);
        }

        /// The fact, for a message.
        public String describe() {
            return "service " + service + " cannot run on any other node (" + reason + ")";
        }
    }

    public Relocation {
        data = List.copyOf(data);
        stranded = List.copyOf(stranded);
        reassignments = List.copyOf(reassignments);
        conflicts = List.copyOf(conflicts);
        disks = List.copyOf(disks);
    }

    /// For nodes of which no manager can tell.
    public static Relocation unknown(Collection<String> nodes, String why) {
        return new Relocation(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                "cannot determine which volumes and tasks are on "
                        + Risks.named(nodes.stream().sorted(NaturalOrder.INSTANCE).toList())
                        + " ("
                        + why
                        + ")");
    }

    /// Saved plans depend on the order.
    public List<PlannedChange> planned() {
        Comparator<PlannedChange> order =
                Comparator.comparing(
                        each -> each.kind() + " " + each.name() + " " + each.detail().data(),
                        NaturalOrder.INSTANCE);
        return Stream.concat(
                        data.stream()
                                .sorted(Comparator.comparing(Data::sortKey, NaturalOrder.INSTANCE))
                                .map(each -> each.planned(isStranded(each), isDeleted(each))),
                        stranded.stream().map(Stranded::planned).sorted(order))
                .toList();
    }

    private boolean isStranded(Data left) {
        return stranded.stream()
                .anyMatch(tasks ->
                        tasks.service().equals(left.service()) && tasks.node().equals(left.node()));
    }

    private boolean isDeleted(Data left) {
        return disks.stream().anyMatch(disk -> disk.node().equals(left.node()));
    }

    /// The commands that move claimed volumes to safety before the change.
    public List<String> alternatives() {
        Set<String> reassigned =
                reassignments.stream()
                        .flatMap(each -> each.volumes().stream())
                        .collect(Collectors.toSet());
        return Stream.concat(
                        reassignments.stream()
                                .filter(each -> each.from().ready())
                                .map(Reassignment::alternative),
                        disks.stream()
                                .flatMap(disk -> disk.movable().stream())
                                .filter(volume -> !reassigned.contains(volume))
                                .map(volume -> "belt volume move " + volume + " NODE"))
                .distinct()
                .toList();
    }

    /// What the risk `data-loss` is asked for; empty if no data is lost or stays behind.
    public Optional<String> findLoss() {
        var lost = new ArrayList<String>();
        var left = new ArrayList<String>();
        data.forEach(each -> (isDeleted(each) ? lost : left).add(each.text()));
        for (DeletedDisk disk : disks) {
            disk.otherData().forEach(each -> lost.add(each + " on " + disk.node()));
        }
        var losses = new ArrayList<String>();
        if (!lost.isEmpty()) {
            losses.add("data is lost: " + Risks.named(lost));
        }
        if (!left.isEmpty()) {
            losses.add("data stays behind: " + Risks.named(left));
        }
        if (losses.isEmpty()) {
            return doubt.isEmpty() ? Optional.empty() : Optional.of("data may stay behind");
        }
        return Optional.of(String.join("; ", losses));
    }

    /// Why a command that waits until tasks run elsewhere must not begin.
    public Optional<BeltException> findRefusal() {
        return stranded.stream()
                .filter(each -> !each.reason().equals(WAITS))
                .findFirst()
                .map(first ->
                        new BeltException.Refused(
                                        ServiceProblem.NO_ROOM,
                                        first.node() + ": " + first.describe())
                                .withDetail(
                                        first.claimed()
                                                ? "its tasks keep running; to move them with their volumes:"
                                                : "its tasks keep running; to stop them until the node is active again:")
                                .withRemedy(
                                        (first.claimed()
                                                        ? "belt node drain --move-volumes "
                                                        : "belt node update --availability drain ")
                                                + first.node()));
    }

    /// Without the data of services that an earlier plan has named.
    public Relocation beyond(Relocation agreed) {
        Set<String> named = agreed.data.stream().map(Data::service).collect(Collectors.toSet());
        return new Relocation(
                data.stream().filter(each -> !named.contains(each.service())).toList(),
                stranded,
                reassignments,
                conflicts,
                disks,
                doubt);
    }
}
