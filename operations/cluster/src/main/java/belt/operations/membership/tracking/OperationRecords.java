package belt.operations.membership.tracking;

import belt.client.ClusterClient;
import belt.client.ClusterSummary;
import belt.core.BeltException;
import belt.model.state.OperationRecord;
import belt.model.state.OperationRecord.State;
import belt.operations.access.api.Apis;
import belt.operations.workspace.state.StateProblem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The records of a cluster's operations.
///
/// @param apis its machines' APIs
public record OperationRecords(Apis apis) {
    /// Begins a record. An interrupted one of the same command is continued under its number; so is one of the same operator that still seems to
    /// run, since the caller holds the lock that it had.
    ClusterOperation begin(String command, String who, Instant now, String finished)
            throws InterruptedException {
        var fresh = new OperationRecord(State.RUNNING, who, command, now, now, "", finished);
        while (true) {
            List<ClusterOperation> present = stored();
            Optional<ClusterOperation> resumed =
                    present.reversed().stream()
                            .filter(each -> each.isContinuedBy(command))
                            .filter(each ->
                                    each.at(now).state() == State.INTERRUPTED
                                            || (each.state().active() && each.who().equals(who)))
                            .findFirst();
            String id =
                    resumed.map(ClusterOperation::id)
                            .orElseGet(() ->
                                    Integer.toString(
                                            present.isEmpty() ? 1 : number(present.getLast()) + 1));
            Optional<OperationRecord> seen = resumed.map(ClusterOperation::toRecord);
            // Another command may take the same number first.
            if (change(id, current -> current.equals(seen) ? Optional.of(fresh) : current)
                    .equals(Optional.of(fresh))) {
                removeExpired(present, now);
                return ClusterOperation.of(id, fresh);
            }
        }
    }

    private void removeExpired(List<ClusterOperation> operations, Instant now)
            throws InterruptedException {
        for (ClusterOperation each : operations) {
            if (each.isOver(now)) {
                change(
                        each.id(),
                        current -> current.filter(record -> !record.equals(each.toRecord())));
            }
        }
    }

    /// Ends the interrupted records of a command that has nothing left to do.
    void finish(String command, Instant now) throws InterruptedException {
        for (ClusterOperation each : stored()) {
            if (each.isContinuedBy(command) && each.at(now).state() == State.INTERRUPTED) {
                write(each.with(State.DONE, now, "nothing was left to do").withFinished(""));
            }
        }
    }

    /// Updates a record, and keeps a pending cancellation.
    ///
    /// @return whether the running operation must stop: an operator has asked for it, or another command has taken over
    boolean write(ClusterOperation operation) throws InterruptedException {
        OperationRecord next = operation.toRecord();
        return !change(
                        operation.id(),
                        current ->
                                isTakenOver(current, next)
                                        ? current
                                        : Optional.of(
                                                isCancelling(current)
                                                                && next.state() == State.RUNNING
                                                        ? next.withState(State.CANCELLING)
                                                        : next))
                .equals(Optional.of(next));
    }

    /// A command on a suspended computer counts as interrupted, and may wake up later.
    private static boolean isTakenOver(Optional<OperationRecord> current, OperationRecord next) {
        return current.filter(each ->
                        each.began().toEpochMilli() != next.began().toEpochMilli()
                                || (each.state() == State.INTERRUPTED
                                        && next.state() == State.RUNNING))
                .isPresent();
    }

    /// The upgrade that a command is working on. It does not hold the cluster's lock while it upgrades workers.
    public Optional<ClusterOperation> findUpgrade(Instant now) throws InterruptedException {
        return stored().stream()
                .filter(each -> each.isUpgrade() && each.at(now).state().active())
                .findFirst();
    }

    /// @throws BeltException.Conflict if an upgrade is running
    public void requireNoUpgrade(Instant now) throws InterruptedException {
        findUpgrade(now)
                .ifPresent(other -> {
                    throw new BeltException.Conflict(
                                    StateProblem.LEASED,
                                    "the cluster is being upgraded by '"
                                            + other.command()
                                            + "' of "
                                            + other.who())
                            .withRemedy("belt op attach " + other.id());
                });
    }

    private static boolean isCancelling(Optional<OperationRecord> record) {
        return record.filter(each -> each.state() == State.CANCELLING).isPresent();
    }

    /// Asks the belt that works on it to end after the current step.
    public void cancel(ClusterOperation operation) throws InterruptedException {
        change(
                operation.id(),
                current ->
                        current.map(each ->
                                each.state() == State.RUNNING
                                        ? each.withState(State.CANCELLING)
                                        : each));
    }

    /// Forgets one that nobody works on.
    public void remove(ClusterOperation operation) throws InterruptedException {
        change(operation.id(), _ -> Optional.empty());
    }

    private Optional<OperationRecord> change(
            String id, UnaryOperator<Optional<OperationRecord>> change)
            throws InterruptedException {
        return apis.manager().client().resources().change(OperationRecord.KIND, id, change);
    }

    /// Sorted by number.
    List<ClusterOperation> stored() throws InterruptedException {
        return apis.manager().client().resources().list(OperationRecord.KIND).stream()
                .map(each -> ClusterOperation.of(each.name(), each.value()))
                .sorted(Comparator.comparingInt(OperationRecords::number))
                .toList();
    }

    private static int number(ClusterOperation operation) {
        return Integer.parseInt(operation.id());
    }

    /// All that belts and the managers work on, or did lately.
    public List<ClusterOperation> list(Instant now) throws InterruptedException {
        ClusterClient client = apis.manager().client();

        var all = new ArrayList<ClusterOperation>();
        stored().stream().map(each -> each.at(now)).forEach(all::add);
        try {
            ClusterSummary cluster = client.cluster().inspect();
            if (cluster.rotatingCa()) {
                all.add(ManagersOperation.caRotation(client.nodes().list(), cluster));
            }
        } catch (BeltException.MissingCredentials _) {
            // Only admins can see a rotation of the CA.
        }
        client.services().list().stream()
                .flatMap(service -> ManagersOperation.update(service).stream())
                .forEach(all::add);
        return all;
    }

    /// One of them.
    ///
    /// @throws BeltException.NotFound if there is none
    public ClusterOperation require(String id, Instant now) throws InterruptedException {
        return find(id, now)
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        OperationProblem.UNKNOWN, "there is no operation " + id)
                                .withRemedy("belt op ls"));
    }

    /// One of them; empty if it has ended and was forgotten.
    public Optional<ClusterOperation> find(String id, Instant now) throws InterruptedException {
        return list(now).stream().filter(each -> each.id().equals(id)).findFirst();
    }
}
