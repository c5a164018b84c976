package belt.provider.aws.testkit;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Injected faults. Thread-safe.
public final class Faults {
    private final Map<String, Queue<Ec2Error>> failing = new HashMap<>();
    private final Map<String, Integer> lost = new HashMap<>();
    private final Map<String, Integer> capacities = new ConcurrentHashMap<>();
    private final Set<String> allowed = new HashSet<>(IamPolicy.ACTIONS);
    private final Set<String> soldOut = new HashSet<>();
    private final Queue<String> aborts = new ArrayDeque<>();
    private volatile Duration propagation = Duration.ZERO;
    private volatile int vcpus = Integer.MAX_VALUE;
    private volatile boolean expired;
    private volatile boolean limited = true;
    private volatile boolean dryRunIgnored;
    private volatile FakeInstance.Delays delays =
            new FakeInstance.Delays(
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(6),
                    Duration.ofSeconds(8),
                    Duration.ofSeconds(20),
                    Duration.ofHours(1));

    /// The next calls of an action fail without any effect.
    public synchronized void fail(String action, Ec2Error error, int times) {
        var queue = failing.computeIfAbsent(action, _ -> new ArrayDeque<>());
        for (int i = 0; i < times; i++) {
            queue.add(error);
        }
    }

    /// The next calls of an action take effect, but their reply is lost.
    public synchronized void loseReply(String action, int times) {
        lost.merge(action, times, Integer::sum);
    }

    /// How many virtual processors the account may have running in each region. Spot and On-Demand count separately.
    public void quota(int vcpus) {
        this.vcpus = vcpus;
    }

    /// How many more instances fit in a zone.
    public void capacity(String zone, int instances) {
        capacities.put(zone, instances);
    }

    /// Denies the account an action.
    public synchronized void forbid(String action) {
        allowed.remove(action.contains(":") ? action : "ec2:" + action);
    }

    /// Allows an action beyond the manual's policy, such as `iam:PassRole`.
    public synchronized void allow(String action) {
        allowed.add(action);
    }

    /// No zone has capacity for this instance type.
    public synchronized void sellOut(String type) {
        soldOut.add(type);
    }

    /// The next instances are accepted, but go from `pending` to `terminated`.
    ///
    /// @param reason a code of EC2's `StateReason`, such as `Server.InternalError`
    public synchronized void abortLaunches(String reason, int instances) {
        aborts.addAll(Collections.nCopies(instances, reason));
    }

    /// New key pairs and security groups are unknown to other calls for this long.
    public void propagation(Duration time) {
        propagation = time;
    }

    Duration propagation() {
        return propagation;
    }

    /// Restores the capacity of all zones and types.
    public synchronized void restock() {
        capacities.clear();
        soldOut.clear();
    }

    synchronized @Nullable String nextAbort() {
        return aborts.poll();
    }

    /// From now on the session token is expired.
    public void expireSession() {
        expired = true;
    }

    /// Whether request limits are enforced; the default is true.
    public void limits(boolean enforced) {
        limited = enforced;
    }

    /// Removes all delays: instances are found, run and have addresses at once.
    public void hurry() {
        delays =
                new FakeInstance.Delays(
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ofHours(1));
    }

    /// Every change of state takes this long.
    public void delay(Duration time) {
        delays = new FakeInstance.Delays(time, time, time, time, Duration.ofHours(1));
    }

    /// Simulates a cloud without dry runs.
    public void ignoreDryRun() {
        dryRunIgnored = true;
    }

    boolean ignoresDryRun() {
        return dryRunIgnored;
    }

    synchronized @Nullable Ec2Error next(String action) {
        Queue<Ec2Error> queue = failing.get(action);
        return queue == null ? null : queue.poll();
    }

    synchronized boolean losesReply(String action) {
        int left = lost.getOrDefault(action, 0);
        if (left > 0) {
            lost.put(action, left - 1);
        }
        return left > 0;
    }

    int vcpus() {
        return vcpus;
    }

    synchronized boolean allows(String action) {
        return allowed.contains(action);
    }

    boolean sessionExpired() {
        return expired;
    }

    boolean limited() {
        return limited;
    }

    FakeInstance.Delays delays() {
        return delays;
    }

    /// Uses up capacity in a zone.
    synchronized void occupy(String type, String zone, int instances) {
        int room = capacities.getOrDefault(zone, Integer.MAX_VALUE);
        if (room < instances || soldOut.contains(type)) {
            throw Ec2Error.INSUFFICIENT_INSTANCE_CAPACITY.because(
                    "We currently do not have sufficient capacity in the Availability Zone you"
                            + " requested ("
                            + zone
                            + ").");
        }
        capacities.put(zone, room - instances);
    }
}
