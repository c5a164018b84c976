package belt.model.scale;

import static belt.model.scale.Autoscale.KEYS;
import static belt.model.scale.Autoscale.PREFIX;

import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.Durations;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// How a service asks to be scaled by its load. The components are those of {@link Autoscale}, but a target may be a percentage.
public record ScalingPolicy(
        long min,
        long max,
        @Nullable Target cpus,
        @Nullable Target memory,
        Duration upAfter,
        Duration downAfter) {
    public static final int MAX_REPLICAS = 1_000_000;
    private static final Duration UP_AFTER = Duration.ofSeconds(30);
    private static final Duration DOWN_AFTER = Duration.ofMinutes(5);
    private static final Duration MIN_DELAY = Duration.ofSeconds(3);
    private static final Duration MAX_DELAY = Duration.ofHours(6);
    private static final String DECIMAL = "\\d{1,4}(\\.\\d{1,9})?|\\.\\d{1,9}";

    /// A greater whole number of processors is taken for a percentage without its sign.
    private static final int MAX_WHOLE_CPUS = 16;

    /// What a task should use on average.
    ///
    /// @param text as it was written, for messages
    /// @param amount in billionths of a CPU, or in bytes; 0 for a percentage
    /// @param percent of the task's reservation, or else of its limit; 0 for an amount
    public record Target(String text, long amount, double percent) {}

    /// Empty if the labels do not enable scaling.
    ///
    /// @throws IllegalArgumentException naming the invalid label
    public static Optional<ScalingPolicy> of(Map<String, String> labels) {
        var given = new TreeMap<String, String>();
        labels.forEach((label, text) -> {
            if (label.startsWith(PREFIX)) {
                given.put(label.substring(PREFIX.length()), text);
            }
        });
        if (given.isEmpty()) {
            return Optional.empty();
        }
        requireKeys(given.keySet());
        long max = read(given, "max", 0L, text -> count(text, MAX_REPLICAS, ""));
        Duration up = read(given, "up_after", UP_AFTER, text -> delay(text, MIN_DELAY));
        return Optional.of(
                new ScalingPolicy(
                        read(given, "min", 1L, text -> count(text, max, ", the value of max")),
                        max,
                        read(
                                        given,
                                        "cpus",
                                        Optional.<Target>empty(),
                                        text -> target(text, ScalingPolicy::parseCpus))
                                .orElse(null),
                        read(
                                        given,
                                        "memory",
                                        Optional.<Target>empty(),
                                        text -> target(text, ScalingPolicy::parseMemory))
                                .orElse(null),
                        up,
                        read(
                                given,
                                "down_after",
                                up.compareTo(DOWN_AFTER) > 0 ? up : DOWN_AFTER,
                                text -> delay(text, up))));
    }

    /// @param replicated whether the service has a number of replicas
    /// @throws IllegalArgumentException if the policy cannot work for such a service
    public Autoscale resolve(
            boolean replicated, Autoscale.Grant cpuGrant, Autoscale.Grant memoryGrant) {
        if (!replicated) {
            throw new IllegalArgumentException(
                    "only a replicated service can have "
                            + PREFIX
                            + "max, not a global one or a job");
        }
        return new Autoscale(
                min,
                max,
                amount("cpus", cpus, cpuGrant),
                amount("memory", memory, memoryGrant),
                upAfter,
                downAfter);
    }

    private static long amount(String key, @Nullable Target target, Autoscale.Grant grant) {
        if (target == null) {
            return 0;
        }
        long whole = grant.reservation() > 0 ? grant.reservation() : grant.limit();
        long amount = target.amount() + (long) (whole * target.percent() / 100);
        String problem;
        if (target.percent() > 0 && whole <= 0) {
            problem =
                    "but the tasks have neither a reservation nor a limit for this resource; set one, or specify an absolute amount";
        } else if (amount <= 0) {
            problem = "but must be greater than zero";
        } else if (grant.limit() > 0 && amount > grant.limit() * (1 - Autoscale.TOLERANCE)) {
            problem =
                    "more than 90 percent of a task's limit: usage could never be high enough to scale up";
        } else {
            return amount;
        }
        throw new IllegalArgumentException(
                PREFIX + key + " is '" + target.text() + "', " + problem);
    }

    private static Optional<Target> target(String text, Function<String, Long> amount) {
        if (!text.endsWith("%")) {
            return Optional.of(new Target(text, amount.apply(text), 0));
        }
        String percent = text.substring(0, text.length() - 1);
        if (!percent.matches(DECIMAL)) {
            throw new IllegalArgumentException("not a percentage, as in 70%");
        }
        return Optional.of(new Target(text, 0, Double.parseDouble(percent)));
    }

    private static void requireKeys(Set<String> keys) {
        for (String key : keys) {
            if (!KEYS.contains(key)) {
                throw new IllegalArgumentException(
                        "unknown label "
                                + PREFIX
                                + key
                                + "; valid suffixes: "
                                + String.join(", ", KEYS));
            }
        }
        if (!keys.contains("max")) {
            throw new IllegalArgumentException(
                    PREFIX + "max is missing: set the maximum number of replicas");
        }
        if (!keys.contains("cpus") && !keys.contains("memory")) {
            throw new IllegalArgumentException(
                    PREFIX
                            + "cpus or "
                            + PREFIX
                            + "memory is missing: set the target usage per task");
        }
    }

    private static <T> T read(
            Map<String, String> given, String key, T otherwise, Function<String, T> parser) {
        String text = given.get(key);
        try {
            return text == null ? otherwise : parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    PREFIX + key + " is '" + text + "', " + e.getMessage(), e);
        }
    }

    private static long count(String text, long most, String note) {
        long count = text.matches("\\d{1,9}") ? Long.parseLong(text) : 0;
        if (count < 1 || count > most) {
            throw new IllegalArgumentException("not a number from 1 to " + most + note);
        }
        return count;
    }

    private static Duration delay(String text, Duration least) {
        String wanted =
                "not a duration from " + Durations.text(least) + " to " + MAX_DELAY.toHours() + "h";
        Duration delay;
        try {
            delay = Durations.parse(text);
        } catch (BeltException.InvalidInput e) {
            throw new IllegalArgumentException(wanted, e);
        }
        if (delay.compareTo(least) < 0 || delay.compareTo(MAX_DELAY) > 0) {
            throw new IllegalArgumentException(wanted);
        }
        return delay;
    }

    private static long parseCpus(String text) {
        if (!text.matches(DECIMAL)) {
            throw new IllegalArgumentException(
                    "neither a percentage nor a number of CPUs, such as 0.5 or 70%");
        }
        if (!text.contains(".") && Integer.parseInt(text) > MAX_WHOLE_CPUS) {
            throw new IllegalArgumentException(
                    "which means "
                            + text
                            + " CPUs per task; write "
                            + text
                            + "% or "
                            + text
                            + ".0");
        }
        return new BigDecimal(text).movePointRight(9).longValue();
    }

    private static long parseMemory(String text) {
        if (!ByteSize.isSize(text) || ByteSize.parse(text).mebibytes() < 1) {
            throw new IllegalArgumentException(
                    "neither a percentage nor a size of at least 1M, such as 200M or 70%");
        }
        return ByteSize.parse(text).bytes();
    }
}
