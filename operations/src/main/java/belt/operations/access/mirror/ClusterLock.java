package belt.operations.access.mirror;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.access.ssh.AdminKeys;
import belt.operations.access.ssh.KeyDelivery;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Halt;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateLock;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The right to change a cluster's machines: the lock of the folder, and the lease in the cluster where a manager answers. Taking it brings
/// the changes of other operators into the folder; while it is held, and when it is closed, the folder's go to the cluster.
public final class ClusterLock implements AutoCloseable {
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final ClusterContext context;
    private final StateLock local;
    private final @Nullable Lease lease;

    /// The machines that had been provisioned over SSH at the beginning, if admins have keys.
    private Set<String> provisioned = Set.of();

    /// Whether machines with outdated keys are still to be tried.
    private boolean delivers = true;

    private boolean closed;

    private ClusterLock(ClusterContext context, StateLock local, @Nullable Lease lease) {
        this.context = context;
        this.local = local;
        this.lease = lease;
    }

    /// For a command that has chosen its machines already. It waits for a command in another folder, up to the timeout.
    ///
    /// @param command what others are told
    /// @throws BeltException.Conflict if a command in this folder has it, the wait was in vain, or others have changed the machines since
    ///     the folder was last refreshed
    public static ClusterLock take(ClusterContext context, String command)
            throws InterruptedException {
        ClusterState cluster = context.cluster();
        Set<String> before = inventory(cluster);
        ClusterLock lock = takeToPlan(context, command);
        if (!before.equals(inventory(cluster))) {
            lock.close();
            throw new BeltException.Conflict(
                    StateProblem.OUTDATED,
                    "another operator has changed the machines of "
                            + cluster.name()
                            + " since this command looked at them: nothing was done");
        }
        return lock;
    }

    private static Set<String> inventory(ClusterState cluster) {
        return cluster.read(Entries.MACHINES).orElse("").lines().collect(Collectors.toSet());
    }

    /// The same for a command that looks at the machines only once it has the lock.
    public static ClusterLock takeToPlan(ClusterContext context, String command)
            throws InterruptedException {
        return begin(context, command, false);
    }

    /// Gives a cluster that has just been made its mirror. Another command that is at work in the folder does that by itself.
    public static void publish(ClusterContext context, String command) throws InterruptedException {
        pass(context, command, false);
    }

    /// Lets the folder take the place of the mirror, in a cluster that continues from a backup.
    public static void replaceMirror(ClusterContext context, String command)
            throws InterruptedException {
        pass(context, command, true);
    }

    private static void pass(ClusterContext context, String command, boolean replacing)
            throws InterruptedException {
        try {
            begin(context, command, replacing).close();
        } catch (BeltException.Conflict e) {
            context.out()
                    .warn("the cluster has not got its copy of this folder: " + e.getMessage());
        }
    }

    private static ClusterLock begin(ClusterContext context, String command, boolean replacing)
            throws InterruptedException {
        StateLock local = lockFolder(context, command);
        Share share = Share.of(context.cluster());
        if (share == Share.READER) {
            return new ClusterLock(context, local, null);
        }
        var lease = new Lease(context, share, command);
        var lock = new ClusterLock(context, local, lease);
        boolean taken = false;
        try {
            lease.take(replacing);
            lock.provisioned = lock.provisionedIds();
            lease.keep();
            taken = true;
            return lock;
        } finally {
            if (!taken) {
                local.close();
            }
        }
    }

    /// A command that only reads has the lock for a moment when it refreshes the folder.
    private static StateLock lockFolder(ClusterContext context, String command)
            throws InterruptedException {
        Deadline deadline = Deadline.in(REFRESH_TIMEOUT);
        while (true) {
            try {
                return context.cluster().lock(command, context.environment().clock());
            } catch (BeltException.Conflict e) {
                if (!context.cluster().isShared() || !deadline.pause(POLL_INTERVAL)) {
                    throw e;
                }
            }
        }
    }

    private Set<String> provisionedIds() {
        ClusterState cluster = context.cluster();
        return cluster.read(AdminKeys.KEYS).isEmpty()
                ? Set.of()
                : cluster.inventory().read().machines().stream()
                        .filter(each -> Files.exists(cluster.serverCertificate(each.name())))
                        .map(Machine::id)
                        .collect(Collectors.toSet());
    }

    /// Gives the admins' keys to machines that this command has provisioned, and to those that missed a change of them.
    private void deliverKeys() {
        ClusterState cluster = context.cluster();
        if (cluster.read(AdminKeys.KEYS).isEmpty()
                || context.interrupts().requested()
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
            new KeyDelivery(context)
                    .deliver(
                            keys.lacking(running).stream()
                                    .filter(each ->
                                            delivers && outdated.contains(each)
                                                    || now.contains(each.id())
                                                            && !provisioned.contains(each.id()))
                                    .toList())
                    .forEach((name, why) ->
                            context.out()
                                    .warn(
                                            name
                                                    + " has not got the present SSH keys of the admins: "
                                                    + why.getMessage()));
        } catch (BeltException e) {
            context.out().warn("the SSH keys of the admins were not delivered: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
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
            Halt halt = Halt.of(context);
            boolean cutShort = halt.wasNoticed();
            halt.end();
            Optional<String> loss = lease.findLoss();
            if (loss.isPresent() && cutShort) {
                throw new BeltException.Conflict(
                        StateProblem.LEASE_LOST,
                        "this command has lost its lease on the machines of "
                                + context.cluster().name()
                                + ": "
                                + loss.get());
            }
            ClusterState cluster = context.cluster();
            if (!sent && cluster.isShared() && !cluster.inventory().isEmpty()) {
                context.out()
                        .warn(
                                loss.map(why -> why + ": ").orElse("")
                                        + "other operators see this command's changes only after belt ls --refresh in this folder");
            }
        }
    }
}
