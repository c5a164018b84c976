package belt.operations.membership.tracking;

import belt.client.ClusterClient;
import belt.client.ClusterSummary;
import belt.core.BeltException;
import belt.model.ClusterSpec;
import belt.operations.access.api.Apis;
import belt.operations.membership.tracking.ClusterOperation.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/// The records of a cluster's operations.
///
/// @param apis its machines' APIs
public record OperationRecords(Apis apis) {
    /// Begins a record. An interrupted one of the same command is continued under its number; so is one of the same operator that still seems to
    /// run, since the caller holds the lock that it had.
    ClusterOperation begin(String command, String who, Instant now) throws InterruptedException {
        var begun = new AtomicReference<ClusterOperation>();
        change(spec -> {
            List<ClusterOperation> present = of(spec);
            int last =
                    present.stream().mapToInt(each -> Integer.parseInt(each.id())).max().orElse(0);
            String id = Integer.toString(last + 1);
            for (ClusterOperation each : present) {
                if (each.command().equals(command)
                        && (each.at(now).state() == State.INTERRUPTED
                                || (each.state().active() && each.who().equals(who)))) {
                    id = each.id();
                } else if (each.isOver(now)) {
                    spec = spec.withoutLabel(each.label());
                }
            }
            var fresh = new ClusterOperation(id, State.RUNNING, who, command, now, now, "");
            begun.set(fresh);
            return spec.withLabel(fresh.label(), fresh.text());
        });
        return begun.get();
    }

    /// Ends the interrupted records of a command that has nothing left to do.
    void finish(String command, Instant now) throws InterruptedException {
        for (ClusterOperation each : of(apis.manager().client().cluster().inspect().spec())) {
            if (each.command().equals(command) && each.at(now).state() == State.INTERRUPTED) {
                write(each.with(State.DONE, now, "nothing was left to do"));
            }
        }
    }

    /// Writes a record again.
    ///
    /// @return whether somebody wants the operation to end
    boolean write(ClusterOperation operation) throws InterruptedException {
        var cancelling = new AtomicReference<>(false);
        change(spec -> {
            String present = spec.labels().getOrDefault(operation.label(), "");
            boolean wanted =
                    ClusterOperation.read(operation.label(), present)
                            .filter(each -> each.state() == State.CANCELLING)
                            .isPresent();
            cancelling.set(wanted);
            ClusterOperation next =
                    wanted && operation.state() == State.RUNNING
                            ? operation.with(
                                    State.CANCELLING,
                                    Objects.requireNonNull(operation.seen()),
                                    operation.progress())
                            : operation;
            return spec.withLabel(next.label(), next.text());
        });
        return cancelling.get();
    }

    /// Asks the belt that works on it to end after the current step.
    public void cancel(ClusterOperation operation) throws InterruptedException {
        change(spec -> {
            String label = operation.label();
            return ClusterOperation.read(label, spec.labels().getOrDefault(label, ""))
                    .filter(each -> each.state() == State.RUNNING)
                    .map(each ->
                            spec.withLabel(
                                    label,
                                    each.with(
                                                    State.CANCELLING,
                                                    Objects.requireNonNull(each.seen()),
                                                    each.progress())
                                            .text()))
                    .orElse(spec);
        });
    }

    /// Forgets one that nobody works on.
    public void remove(ClusterOperation operation) throws InterruptedException {
        change(spec -> spec.withoutLabel(operation.label()));
    }

    private void change(UnaryOperator<ClusterSpec> change) throws InterruptedException {
        apis.manager().client().cluster().change(change);
    }

    private static List<ClusterOperation> of(ClusterSpec spec) {
        var found = new ArrayList<ClusterOperation>();
        for (Map.Entry<String, String> label : spec.labels().entrySet()) {
            ClusterOperation.read(label.getKey(), label.getValue()).ifPresent(found::add);
        }
        found.sort(Comparator.comparingInt(each -> Integer.parseInt(each.id())));
        return found;
    }

    /// All that belts and the managers work on, or did lately.
    public List<ClusterOperation> list(Instant now) throws InterruptedException {
        ClusterClient client = apis.manager().client();
        ClusterSummary cluster = client.cluster().inspect();
        var all = new ArrayList<ClusterOperation>();
        of(cluster.spec()).stream().map(each -> each.at(now)).forEach(all::add);
        if (cluster.rotatingCa()) {
            all.add(ManagersOperation.caRotation(client.nodes().list(), cluster));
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
