package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.core.BeltException;
import belt.model.state.ReturnPoint;
import belt.operations.applications.stack.plan.ReleaseAdvice;
import belt.operations.applications.stack.release.RollbackTarget;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.ClaimedVolume;
import belt.operations.data.volume.RetainedCopy;
import belt.operations.data.volume.VolumeMove;
import belt.operations.workspace.invocation.Risk;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Says what a rollback does to data, and asks for consent to discard writes. Used once, by the command's thread.
final class RollbackData {
    private final Call call;
    private final String stack;
    private final RollbackTarget target;

    /// The volumes as they are before the rollback.
    private List<ClaimedVolume> before = List.of();

    RollbackData(Call call, String stack, RollbackTarget target) {
        this.call = call;
        this.stack = stack;
        this.target = target;
    }

    void confirm() throws InterruptedException {
        long number = target.release().number();
        ReturnPoint point = target.data().orElse(null);
        if (!target.migrations().isEmpty()) {
            call.out()
                    .warn(
                            "%s has run since release %d, and %s"
                                    .formatted(
                                            String.join(", ", target.migrations()),
                                            number,
                                            target.withData()
                                                    ? "the snapshot may not undo all of its changes"
                                                    : "its changes stay in the data, even if it failed"));
        }
        if (point == null) {
            return;
        }
        if (!target.withData()) {
            call.out()
                    .warn(
                            "to return the data too, which discards %s: %s"
                                    .formatted(
                                            point.describeLoss(),
                                            recommended(
                                                    ReleaseAdvice.commandWithData(
                                                            stack, target.release()))));
            return;
        }
        call.risks()
                .accept(
                        "this stops stack %s, and discards %s (%s ago)"
                                .formatted(
                                        stack,
                                        point.describeLoss(),
                                        ReleaseTable.age(
                                                point.taken(), call.io().clock().instant())),
                        Risk.DATA_LOSS);
        before = ClaimedVolume.list(call.apis().recentManager());
    }

    /// Prints the commands that bring the discarded data back.
    void report() throws InterruptedException {
        if (!target.withData()) {
            return;
        }
        ReturnPoint point = target.data().orElse(null);
        if (point == null) {
            call.out()
                    .say(
                            "an earlier attempt has returned the data, and retained what it discarded: "
                                    + recommended("belt volume ls --retained"));
            return;
        }
        List<String> returned = point.parts().stream().map(part -> part.volume().name()).toList();
        List<RetainedCopy> copies = retainedCopies();
        var reported = new HashSet<String>();
        for (ClaimedVolume volume : before) {
            if (!returned.contains(volume.name()) || reported.contains(volume.name())) {
                continue;
            }
            List<ClaimedVolume> group =
                    VolumeMove.ofSameTasks(before, volume).stream()
                            .filter(each -> returned.contains(each.name()))
                            .toList();
            List<String> names = group.stream().map(ClaimedVolume::name).toList();
            List<String> ids =
                    group.stream().flatMap(each -> findCopy(copies, each).stream()).toList();
            reported.addAll(names);
            call.out()
                    .say(
                            "the discarded data of %s is kept for %s; to return to it: %s"
                                    .formatted(
                                            String.join(", ", names),
                                            RetainedCopy.RETENTION,
                                            recommended(
                                                    "belt volume move --retained %s %s %s"
                                                            .formatted(
                                                                    ids.size() == group.size()
                                                                            ? String.join(",", ids)
                                                                            : "ID",
                                                                    volume.name(),
                                                                    volume.claim().hostname()))));
            if (ids.size() < group.size()) {
                call.out()
                        .say(
                                "an admin finds the ID with "
                                        + recommended("belt volume ls --retained"));
            }
        }
    }

    /// Empty if this operator may not ask the nodes.
    private List<RetainedCopy> retainedCopies() throws InterruptedException {
        try {
            return new DataWiring(call.invocation()).retainedCopies().survey().copies();
        } catch (BeltException e) {
            call.out().detail("cannot list the retained copies: " + e.getMessage());
            return List.of();
        }
    }

    private static Optional<String> findCopy(List<RetainedCopy> newestFirst, ClaimedVolume volume) {
        return newestFirst.stream()
                .filter(copy -> copy.volume().equals(volume.name()))
                .filter(copy -> copy.node().id().equals(volume.claim().nodeId()))
                .filter(copy -> Objects.equals(copy.metadata().former(), volume.claim().identity()))
                .map(RetainedCopy::id)
                .findFirst();
    }

    private String recommended(String command) {
        return Call.style(call.values(), call.io()).recommended(command);
    }
}
