package belt.operations.membership.join;

import belt.operations.machines.creation.Stragglers;
import belt.provider.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the machines that have not joined with similar machines that have, to tell when the rest is overdue. Not thread-safe.
final class JoinDeadline {
    private static final Duration MINIMUM = Duration.ofSeconds(15);

    private record Kind(String provider, String region, String size, String image) {}

    private final Duration timeout;
    private final Map<Kind, List<Machine>> kinds;
    private final Map<Kind, Stragglers> stragglers = new HashMap<>();
    private final Map<String, Duration> joinTimes = new HashMap<>();

    JoinDeadline(Collection<Machine> machines, Duration timeout) {
        this.timeout = timeout;
        this.kinds =
                machines.stream()
                        .collect(
                                Collectors.groupingBy(each ->
                                        new Kind(
                                                each.provider(),
                                                each.region(),
                                                each.size(),
                                                each.image())));
    }

    void joined(Machine machine, Instant at) {
        joinTimes.put(machine.name(), Duration.between(machine.createdAt(), at));
    }

    /// Call after each successful poll.
    boolean passed(Instant now) {
        boolean passed = true;
        for (var kind : kinds.entrySet()) {
            List<Machine> all = kind.getValue();
            List<Duration> times =
                    all.stream()
                            .flatMap(each -> Stream.ofNullable(joinTimes.get(each.name())))
                            .sorted()
                            .toList();
            // Rate limits can delay the last order until long after the others have joined.
            Instant expected =
                    all.stream()
                            .filter(each -> !joinTimes.containsKey(each.name()))
                            .map(Machine::createdAt)
                            .max(Comparator.naturalOrder())
                            .orElse(now)
                            .plus(times.isEmpty() ? Duration.ZERO : times.get(times.size() / 2));
            passed &=
                    stragglers
                            .computeIfAbsent(kind.getKey(), _ -> new Stragglers(timeout, MINIMUM))
                            .areOverdue(all.size() - times.size(), all.size(), expected, now);
        }
        return passed;
    }
}
