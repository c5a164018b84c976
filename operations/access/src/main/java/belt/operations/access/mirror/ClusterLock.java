package belt.operations.access.mirror;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.operations.access.ssh.AdminKeys;
import belt.operations.access.ssh.KeyDelivery;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateLock;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The right to change a cluster's machines: the lock of the folder, and the lease in the cluster where a manager answers. Taking it brings
/// the changes of other operators into the folder; while it is held, and when it is closed, the folder's go to the cluster.
public final class ClusterLock implements AutoCloseable {

    private final ClusterState cluster;
    private final Supplier<KeyDelivery> keyDelivery;
    private final Reporter out;
    private final StopRequest stop;
    private final StateLock local;
    private final @Nullable Lease lease;

    /// The machines that had been provisioned over SSH at the beginning, if admins have keys.
    private Set<String> provisioned = Set.of();

    /// Whether machines with outdated keys are still to be tried.
    private boolean delivers = true;

    private boolean closed;

    ClusterLock(
            ClusterState cluster,
            Supplier<KeyDelivery> keyDelivery,
            Reporter out,
            StopRequest stop,
            StateLock local,
            @Nullable Lease lease) {
        this.cluster = cluster;
        this.keyDelivery = keyDelivery;
        this.out = out;
        this.stop = stop;
        this.local = local;
        this.lease = lease;
    }

    void recordProvisioned() {
        provisioned = provisionedIds();
    }

    private Set<String> provisionedIds() {
        return cluster.read(AdminKeys.KEYS).isEmpty()
                ? Set.of()
                : cluster.inventory().read().machines().stream()
                        .filter(each -> Files.exists(cluster.serverCertificate(each.name())))
                        .map(Machine::id)
                        .collect(Collectors.toSet());
    }

    /// Gives the admins' keys to machines that this command has provisioned, and to those that missed a change of them.
    private void deliverKeys() {
        if (cluster.read(AdminKeys.KEYS).isEmpty()
                || stop.requested()
                || Thread.currentThread().isInterrupted()) {
            return;
        }
        try {
            var keys = new AdminKeys(cluster);
            List<Machine> running =
                    cluster.inventory().machines().stream()
                            .filter(each -> each.state() == MachineState.ACTIVE)
                            .toList();
            Set<String> now = provisionedIds();
            Set<Machine> outdated = Set.copyOf(keys.outdated(running));
            keyDelivery
                    .get()
                    .deliver(
                            keys.lacking(running).stream()
                                    .filter(each ->
                                            delivers && outdated.contains(each)
                                                    || now.contains(each.id())
                                                            && !provisioned.contains(each.id()))
                                    .toList())
                    .forEach((name, why) ->
                            out.warn(
                                    name
                                            + " did not receive the admins' current SSH keys: "
                                            + why.getMessage()));
        } catch (BeltException e) {
            out.warn("the SSH keys of the admins were not delivered: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Fails if other operators may have added machines that the inventory lacks.
    public void requireCompleteInventory() {
        FolderRole.requireAdmin(cluster, "remove machines");
        if (cluster.isShared() && (lease == null || !lease.hasPulled())) {
            throw new BeltException.Conflict(
                            StateProblem.OUTDATED,
                            "no manager has confirmed the inventory of cluster "
                                    + cluster.name()
                                    + ", so it may lack machines that are in use: nothing was done")
                    .withRemedy("belt -c " + cluster.name() + " doctor");
        }
    }

    /// Says that the command has tried to deliver the admins' keys itself.
    public void keysDelivered() {
        delivers = false;
    }

    /// @throws BeltException.Conflict if the work was cut short because the lease was lost
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (local) {
            if (lease == null) {
                return;
            }
            if (lease.findLoss().isEmpty()) {
                deliverKeys();
            }
            boolean sent = lease.end();
            boolean cutShort = lease.clearHalt();
            Optional<String> loss = lease.findLoss();
            if (loss.isPresent() && cutShort) {
                throw new BeltException.Conflict(
                        StateProblem.LEASE_LOST,
                        "this command has lost its lease on the machines of "
                                + cluster.name()
                                + ": "
                                + loss.get());
            }
            if (!sent && cluster.isShared() && !cluster.inventory().isEmpty()) {
                out.warn(
                        loss.map(why -> why + ": ").orElse("")
                                + "other operators will not see these changes until you run belt ls --refresh in this directory");
            }
        }
    }
}
