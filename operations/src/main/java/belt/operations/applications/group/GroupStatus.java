package belt.operations.applications.group;

import belt.client.JsonObject;
import belt.model.group.GroupLabels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the controller keeps in the cluster: for operators to read, and so that its guards hold when it starts again.
///
/// @param seen when it last wrote
/// @param doing its present step, by the pattern of the group
/// @param held what its guards keep it from, by the pattern of a group
/// @param replaced when it removed dead machines
/// @param futile groups and specs of tasks for which an empty machine had no room
/// @param keptDead the names of the dead machines that stay because of their data
/// @param failures by the pattern of a group, a blank and the kind of step
public record GroupStatus(
        Instant seen,
        Map<String, String> doing,
        Map<String, List<String>> held,
        List<Instant> replaced,
        Set<String> futile,
        Set<String> keptDead,
        Map<String, Failure> failures) {
    public static final GroupStatus NONE =
            new GroupStatus(
                    Instant.EPOCH, Map.of(), Map.of(), List.of(), Set.of(), Set.of(), Map.of());

    /// It writes at least so often.
    public static final Duration BEAT = Duration.ofSeconds(30);

    /// Why the last attempts at a step failed.
    ///
    /// @param paid how many of them made machines that were of no use
    /// @param retry when it tries again
    public record Failure(String cause, int attempts, int paid, Instant retry) {
        private static final int MAX_PAID = 3;
        private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
        private static final int MAX_DOUBLINGS = 6;

        public static Failure after(
                @Nullable Failure last, String cause, boolean paid, Instant now) {
            int before = last == null ? 0 : last.attempts();
            return new Failure(
                    cause,
                    before + 1,
                    (last == null ? 0 : last.paid()) + (paid ? 1 : 0),
                    now.plus(FIRST_PAUSE.multipliedBy(1L << Math.min(before, MAX_DOUBLINGS))));
        }

        public boolean blocks(Instant now) {
            return paid >= MAX_PAID || now.isBefore(retry);
        }

        public String text() {
            return cause
                    + (paid >= MAX_PAID
                            ? "; given up after " + paid + " attempts, until the next belt up"
                            : "; next attempt at " + retry.truncatedTo(ChronoUnit.SECONDS));
        }
    }

    /// @param labels the cluster's
    public static GroupStatus in(Map<String, String> labels) {
        JsonObject json;
        try {
            json =
                    JsonObject.parse(
                            labels.getOrDefault(GroupLabels.STATUS, "{}")
                                    .getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            return NONE; // somebody has overwritten it
        }
        var held = new TreeMap<String, List<String>>();
        json.object("held")
                .members()
                .keySet()
                .forEach(group -> held.put(group, json.texts("held", group)));
        var failures = new TreeMap<String, Failure>();
        for (String key : json.object("failures").members().keySet()) {
            JsonObject each = json.object("failures", key);
            failures.put(
                    key,
                    new Failure(
                            each.text("cause"),
                            (int) each.number("attempts"),
                            (int) each.number("paid"),
                            Instant.ofEpochSecond(each.number("retry"))));
        }
        return new GroupStatus(
                Instant.ofEpochSecond(json.number("seen")),
                json.textMap("doing"),
                held,
                json.texts("replaced").stream()
                        .filter(each -> each.matches("\\d{1,12}"))
                        .map(each -> Instant.ofEpochSecond(Long.parseLong(each)))
                        .toList(),
                Set.copyOf(json.texts("futile")),
                Set.copyOf(json.texts("keptDead")),
                failures);
    }

    /// As the label has it.
    public String text() {
        JsonObject json =
                JsonObject.empty()
                        .put(seen.getEpochSecond(), "seen")
                        .put(new TreeMap<>(doing), "doing")
                        .put(new TreeMap<>(held), "held")
                        .put(
                                replaced.stream()
                                        .map(each -> Long.toString(each.getEpochSecond()))
                                        .toList(),
                                "replaced")
                        .put(futile.stream().sorted().toList(), "futile")
                        .put(keptDead.stream().sorted().toList(), "keptDead");
        new TreeMap<>(failures)
                .forEach((key, each) ->
                        json.put(
                                JsonObject.empty()
                                        .put(each.cause(), "cause")
                                        .put(each.attempts(), "attempts")
                                        .put(each.paid(), "paid")
                                        .put(each.retry().getEpochSecond(), "retry"),
                                "failures",
                                key));
        return json.toString();
    }

    /// Whether a controller has written lately.
    public boolean runs(Instant now) {
        return now.isBefore(seen.plus(BEAT.multipliedBy(3)));
    }

    /// Whether it has missed a beat.
    public boolean isOverdue(Instant now) {
        return now.isAfter(seen.plus(BEAT).plusSeconds(10));
    }

    public GroupStatus at(Instant now) {
        return new GroupStatus(
                now,
                doing,
                held,
                replaced.stream()
                        .filter(each -> each.plus(Duration.ofHours(1)).isAfter(now))
                        .toList(),
                futile,
                keptDead,
                failures);
    }

    public GroupStatus doing(Map<String, String> step) {
        return new GroupStatus(seen, step, held, replaced, futile, keptDead, failures);
    }

    public GroupStatus found(
            Map<String, List<String>> guards, Set<String> useless, Set<String> dead) {
        return new GroupStatus(seen, doing, guards, replaced, useless, dead, failures);
    }

    public GroupStatus replacing(int count, Instant now) {
        return new GroupStatus(
                seen,
                doing,
                held,
                Stream.concat(replaced.stream(), Collections.nCopies(count, now).stream()).toList(),
                futile,
                keptDead,
                failures);
    }

    /// @param failure null after a success
    public GroupStatus with(String key, @Nullable Failure failure) {
        var changed = new HashMap<>(failures);
        changed.compute(key, (_, _) -> failure);
        return new GroupStatus(seen, doing, held, replaced, futile, keptDead, changed);
    }

    /// The same, with every step allowed again.
    public GroupStatus forgiven() {
        return new GroupStatus(seen, doing, held, replaced, Set.of(), keptDead, Map.of());
    }

    /// What there is to say about a group, a sentence each.
    public List<String> of(String pattern) {
        return Stream.of(
                        Stream.ofNullable(doing.get(pattern)),
                        held.getOrDefault(pattern, List.of()).stream(),
                        failures.entrySet().stream()
                                .filter(each -> each.getKey().startsWith(pattern + " "))
                                .map(each -> each.getValue().text()))
                .flatMap(each -> each)
                .toList();
    }
}
