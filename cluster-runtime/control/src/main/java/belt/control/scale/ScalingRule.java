package belt.control.scale;

import belt.core.ByteSize;
import belt.core.Durations;
import belt.model.Service;
import belt.model.UpdateStatus;
import belt.model.Usage;
import belt.model.scale.Autoscale;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides how many replicas a service's load asks for. A pure function of the measurements since the service last changed, so
/// a change, like a new leader, begins with a full wait.
///
/// The load is counted in tasks: the sum of the use, divided by the target of one task. Tasks that were not measured are idle
/// to the question of growing and fully used to that of shrinking, so missing reports cause neither.
final class ScalingRule {
    /// A step up at most doubles the replicas, or adds so many.
    private static final long MIN_STEP = 4;

    /// @param replicas the present ones if nothing is to change
    /// @param reason for people
    record Verdict(long replicas, String reason) {}

    private ScalingRule() {}

    /// How many measurements {@link #decide} looks at.
    static int memory(Autoscale scale) {
        return count(scale, scale.downAfter());
    }

    private static int count(Autoscale scale, Duration time) {
        return Math.toIntExact(Math.ceilDiv(time.toMillis(), scale.period().toMillis()));
    }

    /// Why a service is left alone whatever its load; empty if it is not.
    static Optional<String> findHold(Service service) {
        if (service.spec().stopped()) {
            return Optional.of("it is stopped");
        }
        if (service.spec().replicas() == 0) {
            return Optional.of("it stays at 0 until it is scaled manually or deployed again");
        }
        UpdateStatus update = service.updateStatus();
        return update == null
                ? Optional.empty()
                : switch (update.state()) {
                    case UPDATING, ROLLBACK_STARTED ->
                            Optional.of("it is not scaled during an update");
                    case PAUSED, ROLLBACK_PAUSED ->
                            Optional.of("it is not scaled while its update is paused");
                    case COMPLETED, ROLLBACK_COMPLETED -> Optional.empty();
                };
    }

    /// @param replicas 1 or more
    /// @param usages one for each period, the oldest first
    static Verdict decide(Autoscale scale, long replicas, List<Usage> usages) {
        if (scale.bounded(replicas) != replicas) {
            return new Verdict(scale.bounded(replicas), "its replica range is " + scale.range());
        }
        if (usages.isEmpty()) {
            return new Verdict(replicas, "waiting for the first measurement since its last change");
        }
        long up = grown(scale, replicas, usages);
        long down = shrunk(scale, replicas, usages);
        String use = use(scale, replicas, usages.getLast());
        if (up > replicas && replicas < scale.max()) {
            return new Verdict(
                    Math.min(up, scale.max()),
                    "load too high for " + Durations.text(scale.upAfter()) + ": " + use);
        }
        if (up <= replicas && down < replicas && replicas > scale.min()) {
            return new Verdict(
                    Math.max(down, scale.min()),
                    "load low for " + Durations.text(scale.downAfter()) + ": " + use);
        }
        return new Verdict(replicas, use + outlook(scale, replicas, usages.getLast()));
    }

    /// The mean load, if it and most measurements of the wait are too high: one peak is no reason.
    private static long grown(Autoscale scale, long replicas, List<Usage> usages) {
        List<Usage> recent = last(usages, count(scale, scale.upAfter()));
        long high = recent.stream().filter(each -> isHigh(load(scale, each), replicas)).count();
        double mean = recent.stream().mapToDouble(each -> load(scale, each)).average().orElse(0);
        return high * 2 > recent.size() && isHigh(mean, replicas)
                ? Math.min((long) Math.ceil(mean), replicas + Math.max(replicas, MIN_STEP))
                : replicas;
    }

    /// Enough for the highest measurement of the wait.
    private static long shrunk(Autoscale scale, long replicas, List<Usage> usages) {
        return last(usages, memory(scale)).stream()
                .mapToLong(each -> enough(scale, replicas, each))
                .max()
                .orElse(replicas);
    }

    /// None unless there are so many.
    private static List<Usage> last(List<Usage> usages, int count) {
        return usages.size() < count
                ? List.of()
                : usages.subList(usages.size() - count, usages.size());
    }

    private static boolean isHigh(double load, long replicas) {
        return load > replicas * (1 + Autoscale.TOLERANCE);
    }

    private static long enough(Autoscale scale, long replicas, Usage usage) {
        double needed = Math.ceil(load(scale, usage) / (1 - Autoscale.TOLERANCE));
        return (long) Math.min(needed, (double) replicas) + Math.max(0, replicas - usage.tasks());
    }

    private static double load(Autoscale scale, Usage usage) {
        return Math.max(
                share(usage.nanoCpus(), scale.nanoCpus()),
                share(usage.memoryBytes(), scale.memoryBytes()));
    }

    private static double share(long used, long target) {
        return target == 0 ? 0 : (double) used / target;
    }

    private static String use(Autoscale scale, long replicas, Usage usage) {
        if (usage.tasks() == 0) {
            return "no task was measured";
        }
        var parts = new ArrayList<String>();
        if (scale.nanoCpus() > 0) {
            parts.add(
                    Autoscale.cpusText(usage.nanoCpus() / usage.tasks())
                            + " CPUs (target "
                            + Autoscale.cpusText(scale.nanoCpus())
                            + ")");
        }
        if (scale.memoryBytes() > 0) {
            parts.add(
                    new ByteSize(usage.memoryBytes() / usage.tasks())
                            + " of memory (target "
                            + new ByteSize(scale.memoryBytes())
                            + ")");
        }
        return "a task uses "
                + String.join(" and ", parts)
                + (usage.tasks() < replicas
                        ? ", measured on " + usage.tasks() + " of " + replicas + " tasks"
                        : "");
    }

    private static String outlook(Autoscale scale, long replicas, Usage usage) {
        if (isHigh(load(scale, usage), replicas)) {
            return replicas == scale.max()
                    ? "; it would scale up, but is at its maximum"
                    : "; it scales up if this continues for " + Durations.text(scale.upAfter());
        }
        if (enough(scale, replicas, usage) < replicas) {
            return replicas == scale.min()
                    ? "; it is at its minimum"
                    : "; it scales down if this continues for " + Durations.text(scale.downAfter());
        }
        return usage.tasks() < replicas
                ? "; tasks are not counted until they have run for "
                        + Durations.text(scale.upAfter())
                        + ", or if their node reports no usage"
                : "";
    }
}
