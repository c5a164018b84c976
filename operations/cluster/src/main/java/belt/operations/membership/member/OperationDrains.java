package belt.operations.membership.member;

import belt.model.TypedResource;
import belt.model.drain.Drain;
import belt.model.state.OperationRecord.State;
import belt.operations.access.api.Apis;
import belt.operations.membership.tracking.ClusterOperation;
import java.util.List;
import java.util.regex.Pattern;

/// The drains that the command of a recorded operation has started. They continue without it, so they are cancelled with it.
public record OperationDrains(Apis apis) {
    /// @param all the cluster's operations; a drain stays if another running one may have started it
    /// @return the IDs of the cancelled drains
    public List<String> cancel(ClusterOperation operation, List<ClusterOperation> all)
            throws InterruptedException {
        if (operation.state() == State.DONE) {
            return List.of();
        }
        List<ClusterOperation> others =
                all.stream()
                        .filter(each -> each.state().active() && !each.id().equals(operation.id()))
                        .toList();
        List<String> names =
                apis.manager().client().drains().list().stream()
                        .filter(each ->
                                each.value().state().isOpen() && isOf(each.value(), operation))
                        .filter(each ->
                                others.stream().noneMatch(other -> isOf(each.value(), other)))
                        .map(TypedResource::name)
                        .toList();
        for (String name : names) {
            apis.changeThroughElections(
                    "the drain is cancelled", manager -> manager.drains().cancel(name));
        }
        return names.stream().map(Drain::operationId).toList();
    }

    /// A drain has the command as it was typed, and an operation the one that continues it.
    private static boolean isOf(Drain drain, ClusterOperation operation) {
        String command = operation.command();
        return switch (drain.purpose()) {
            case REMOVAL -> isUp(command) && isUp(drain.command());
            case REPLACEMENT ->
                    command.matches(
                            "belt node replace (.* )?"
                                    + Pattern.quote(drain.members().getFirst().hostname())
                                    + " \\S+");
            case DRAIN -> drain.command().replace(" --move-volumes", "").equals(command);
            case MAINTENANCE -> false; // its nodes may be rebooting
        };
    }

    private static boolean isUp(String command) {
        return command.matches("belt up( .*)?");
    }
}
