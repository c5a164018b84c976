package belt.control.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs why tasks wait for a node: once for each spec and reason, and again after a day at the earliest. Thousands of
/// tasks may wait for the same reason, and the numbers in its text change with the nodes.
final class ReasonLog {

    static final Duration REPEAT = Duration.ofDays(1);

    private record Entry(Need.Key spec, Object reason) {}

    /// When each was logged, the oldest first.
    private final Map<Entry, Instant> logged = new LinkedHashMap<>();

    private final Logger log;

    ReasonLog() {
        this(LoggerFactory.getLogger(ReasonLog.class));
    }

    ReasonLog(Logger log) {
        this.log = log;
    }

    /// @param reason equal for texts that differ only in numbers
    /// @return whether it was logged now
    boolean add(Need need, Object reason, String text, Instant now) {
        forgetBefore(now.minus(REPEAT));
        boolean isNew = logged.putIfAbsent(new Entry(need.key, reason), now) == null;
        if (isNew) {
            log.info("tasks of service {} wait for a node: {}", need.serviceName, text);
        }
        return isNew;
    }

    private void forgetBefore(Instant limit) {
        Iterator<Instant> times = logged.values().iterator();
        while (times.hasNext() && !times.next().isAfter(limit)) {
            times.remove();
        }
    }
}
