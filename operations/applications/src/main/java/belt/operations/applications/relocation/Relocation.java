package belt.operations.applications.relocation;

import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.model.placement.LocalMount;
import belt.model.preview.Finding;
import belt.model.preview.Preview;
import belt.model.preview.Preview.Cause;
import belt.model.preview.Preview.Data;
import belt.model.preview.Preview.DeletedDisk;
import belt.model.preview.Preview.Reassignment;
import belt.model.preview.Preview.Stranded;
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

/// The leader's {@link Preview} of a change, in the words of plans and questions. Nothing is changed yet.
///
/// @param doubt why none of this is known; empty if it is
public record Relocation(Preview preview, String doubt) {
    /// No task is concerned.
    public static final Relocation NONE = new Relocation(Preview.NONE, "");

    public List<Finding> findings() {
        return preview.findings();
    }

    public List<Data> data() {
        return preview.data();
    }

    public List<Stranded> stranded() {
        return preview.stranded();
    }

    public List<Reassignment> reassignments() {
        return preview.reassignments();
    }

    /// @throws BeltException.Refused if a new spec excludes the node of a claim
    public void requireNoConflict() {
        if (!preview.conflicts().isEmpty()) {
            Preview.Conflict first = preview.conflicts().getFirst();
            throw new BeltException.Refused(
                            ServiceProblem.NO_ROOM,
                            "service %s could not run: volume %s is claimed on %s, which does not meet the constraint %s"
                                    .formatted(
                                            first.service(),
                                            first.volume(),
                                            first.node(),
                                            first.constraint()))
                    .withDetail(
                            "nothing was changed. Move the volume first; if the current constraints exclude the new node, remove them before the move")
                    .withRemedy(moveCommand(first.volume(), first.target()));
        }
    }

    private static String moveCommand(String volume, String node) {
        return "belt volume move " + volume + " " + (node.isEmpty() ? "NODE" : node);
    }

    /// The wordings share their IDs so that saved plans still apply.
    private PlannedChange planned(Data left) {
        Phrase effect =
                isStranded(left)
                        ? Phrase.of("data.service-stops", ": service {0} stops", left.service())
                        : Phrase.of(
                                "data.service-continues",
                                left.replaced()
                                        ? ": service {0} already uses another copy"
                                        : ": service {0} continues without its content",
                                left.service());
        return PlannedChange.update(
                left.mount().type(),
                left.mount().source(),
                Phrase.of(
                        "data.stays",
                        isDeleted(left) ? "is lost with {0}{1}" : "stays behind on {0}{1}",
                        left.node(),
                        effect.when(!left.service().isEmpty())));
    }

    private static String sortKey(Data left) {
        return left.mount().text()
                + "  "
                + left.node()
                + (left.service().isEmpty() ? "" : ": " + left.service());
    }

    private static String text(Data left) {
        return (left.replaced() ? "a replaced copy of " : "")
                + left.mount().text()
                + (left.service().isEmpty() ? "" : " of " + left.service())
                + " on "
                + left.node();
    }

    private static PlannedChange planned(Stranded stranded) {
        List<String> tasks = stranded.tasks();
        String with =
                stranded.mounts().stream()
                        .map(each -> ", with " + each.text())
                        .collect(Collectors.joining());
        return PlannedChange.update(
                        tasks.isEmpty() ? "service" : "task",
                        tasks.isEmpty() ? stranded.service() : Risks.named(tasks),
                        Phrase.of(
                                "task.stranded",
                                "no other place than {0} ({1}){2}",
                                stranded.node(),
                                Phrase.note(stranded.reason()),
                                Phrase.note(with)))
                .binding(
                        tasks,
                        stranded.cause() == Cause.RETURN,
                        stranded.cause() == Cause.CLAIM,
                        stranded.mounts().stream().map(LocalMount::source).toList());
    }

    /// For nodes of which no manager can tell.
    public static Relocation unknown(Collection<String> nodes, String why) {
        return new Relocation(
                Preview.NONE,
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
                        data().stream()
                                .sorted(
                                        Comparator.comparing(
                                                Relocation::sortKey, NaturalOrder.INSTANCE))
                                .map(each -> planned(each)),
                        stranded().stream().map(each -> planned(each)).sorted(order))
                .toList();
    }

    private boolean isStranded(Data left) {
        return stranded().stream()
                .anyMatch(tasks ->
                        tasks.service().equals(left.service()) && tasks.node().equals(left.node()));
    }

    private boolean isDeleted(Data left) {
        return preview.disks().stream().anyMatch(disk -> disk.node().equals(left.node()));
    }

    /// The commands that move claimed volumes to safety before the change.
    public List<String> alternatives() {
        Set<String> reassigned =
                reassignments().stream()
                        .flatMap(each -> each.volumes().stream())
                        .collect(Collectors.toSet());
        return Stream.concat(
                        reassignments().stream()
                                .filter(Reassignment::movable)
                                .map(each ->
                                        each.evacuated()
                                                ? "belt node drain --move-volumes " + each.from()
                                                : moveCommand(
                                                        each.volumes().getFirst(), each.to())),
                        preview.disks().stream()
                                .flatMap(disk -> disk.movable().stream())
                                .filter(volume -> !reassigned.contains(volume))
                                .map(volume -> moveCommand(volume, "")))
                .distinct()
                .toList();
    }

    /// What the risk `data-loss` is asked for; empty if no data is lost or stays behind.
    public Optional<String> findLoss() {
        var lost = new ArrayList<String>();
        var left = new ArrayList<String>();
        data().forEach(each -> (isDeleted(each) ? lost : left).add(text(each)));
        for (DeletedDisk disk : preview.disks()) {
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
        return stranded().stream()
                .filter(each -> each.cause() != Cause.RETURN)
                .findFirst()
                .map(first ->
                        new BeltException.Refused(
                                        ServiceProblem.NO_ROOM,
                                        first.node() + ": " + first.describe())
                                .withDetail(
                                        first.cause() == Cause.CLAIM
                                                ? "its tasks keep running; to move them with their volumes:"
                                                : "its tasks keep running; to stop them until the node is active again:")
                                .withRemedy(
                                        (first.cause() == Cause.CLAIM
                                                        ? "belt node drain --move-volumes "
                                                        : "belt node update --availability drain ")
                                                + first.node()));
    }

    /// Without the data of services that an earlier plan has named.
    public Relocation beyond(Relocation agreed) {
        Set<String> named = agreed.data().stream().map(Data::service).collect(Collectors.toSet());
        return new Relocation(
                new Preview(
                        data().stream().filter(each -> !named.contains(each.service())).toList(),
                        stranded(),
                        reassignments(),
                        preview.conflicts(),
                        preview.disks(),
                        preview.findings()),
                doubt);
    }
}
