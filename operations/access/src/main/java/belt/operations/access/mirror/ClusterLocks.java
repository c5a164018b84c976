package belt.operations.access.mirror;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.StopRequest;
import belt.operations.access.ssh.KeyDelivery;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateLock;
import belt.operations.workspace.state.StateProblem;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Acquires a cluster's {@link ClusterLock}.
public final class ClusterLocks {
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final ClusterState cluster;
    private final Function<String, Lease> leases;
    private final Supplier<KeyDelivery> keyDelivery;
    private final InstantSource clock;
    private final Reporter out;
    private final StopRequest stop;

    /// @param leases creates the lease for a command name
    public ClusterLocks(
            ClusterState cluster,
            Function<String, Lease> leases,
            Supplier<KeyDelivery> keyDelivery,
            InstantSource clock,
            Reporter out,
            StopRequest stop) {
        this.cluster = cluster;
        this.leases = leases;
        this.keyDelivery = keyDelivery;
        this.clock = clock;
        this.out = out;
        this.stop = stop;
    }

    /// For a command that has chosen its machines already. It waits for a command in another folder, up to the timeout.
    ///
    /// @param command what others are told
    /// @throws BeltException.Conflict if a command in this folder has it, the wait was in vain, or others have changed the machines since
    ///     the folder was last refreshed
    public ClusterLock take(String command) throws InterruptedException {
        Set<String> before = inventory(cluster);
        ClusterLock lock = takeToPlan(command);
        if (!before.equals(inventory(cluster))) {
            lock.close();
            throw new BeltException.Conflict(
                    StateProblem.OUTDATED,
                    "another operator has changed the machines of "
                            + cluster.name()
                            + " since this command started: nothing was done");
        }
        return lock;
    }

    private static Set<String> inventory(ClusterState cluster) {
        return cluster.read(Entries.MACHINES).orElse("").lines().collect(Collectors.toSet());
    }

    /// The same for a command that looks at the machines only once it has the lock.
    public ClusterLock takeToPlan(String command) throws InterruptedException {
        return begin(command, false);
    }

    /// Gives a cluster that has just been made its mirror. Another command that is at work in the folder does that by itself.
    public void publish(String command) throws InterruptedException {
        pass(command, false);
    }

    /// Lets the folder take the place of the mirror, in a cluster that continues from a backup.
    public void replaceMirror(String command) throws InterruptedException {
        pass(command, true);
    }

    private void pass(String command, boolean replacing) throws InterruptedException {
        try {
            begin(command, replacing).close();
        } catch (BeltException.Conflict e) {
            out.warn("cannot update the state mirror: " + e.getMessage());
        }
    }

    private ClusterLock begin(String command, boolean replacing) throws InterruptedException {
        StateLock local = lockFolder(command);
        Share share = Share.of(cluster);
        if (share == Share.READER) {
            return new ClusterLock(cluster, keyDelivery, out, stop, local, null);
        }
        Lease lease = leases.apply(command);
        var lock = new ClusterLock(cluster, keyDelivery, out, stop, local, lease);
        boolean taken = false;
        try {
            lease.take(replacing);
            lock.recordProvisioned();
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
    private StateLock lockFolder(String command) throws InterruptedException {
        Deadline deadline = Deadline.in(REFRESH_TIMEOUT);
        while (true) {
            try {
                return cluster.lock(command, clock);
            } catch (BeltException.Conflict e) {
                if (!cluster.isShared() || !deadline.pause(POLL_INTERVAL)) {
                    throw e;
                }
            }
        }
    }
}
