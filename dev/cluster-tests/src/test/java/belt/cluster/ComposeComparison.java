package belt.cluster;

import belt.core.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Takes one project through its phases with Compose and then with belt, and compares the facts of each phase. Used by one thread.
final class ComposeComparison {
    private enum Phase {
        FIRST,
        EDITED,
        DOWN,
        AGAIN
    }

    /// How long wrong facts may stay unchanged before they count as final.
    private static final Duration PATIENCE =
            Duration.ofSeconds(Long.getLong("belt.compose.patience", 60));

    private static final Duration MAX_WAIT = Duration.ofMinutes(3);

    private final Terminal terminal;
    private final ComposeProject project;
    private final Path reports;
    private final Map<Phase, Map<String, String>> reference = new EnumMap<>(Phase.class);
    private final Set<String> earlierContainers = new HashSet<>();
    private final List<String> failures = new ArrayList<>();
    private final StringBuilder log = new StringBuilder();

    ComposeComparison(Terminal terminal, ComposeProject project, Path reports) {
        this.terminal = terminal;
        this.project = project;
        this.reports = reports;
    }

    /// @return the failed commands, and the differences that are not allowed
    List<String> run() throws IOException, InterruptedException {
        Files.writeString(reports.resolve(project.name() + ".txt"), project.text());
        runPhases(ComposeSide.create(terminal, "compose", project));
        if (failures.isEmpty()) {
            runPhases(ComposeSide.create(terminal, "belt", project));
        }
        Files.writeString(reports.resolve(project.name() + ".log"), log);
        return failures;
    }

    private void runPhases(ComposeSide side) throws IOException, InterruptedException {
        try {
            for (Phase phase : Phase.values()) {
                String printed = enter(phase, side);
                log.append("== %s, %s%n%s".formatted(side.tool(), phase, printed));
                if (side.tool().equals("compose")) {
                    reference.put(
                            phase, settle(side, phase, facts -> unmetExpectations(phase, facts)));
                } else {
                    compare(side, phase);
                }
            }
        } catch (AssertionError e) {
            fail(side, e.toString());
        } finally {
            side.run("compose " + project.value("flags") + " down");
        }
    }

    private String enter(Phase phase, ComposeSide side) {
        return switch (phase) {
            case FIRST, AGAIN -> side.compose("up -d");
            case DOWN -> side.compose("down");
            case EDITED -> {
                side.ok(project.value("edit"));
                String next = project.value("after-edit");
                yield side.compose("up -d --build") + (next.isEmpty() ? "" : side.compose(next));
            }
        };
    }

    private void compare(ComposeSide side, Phase phase) throws IOException, InterruptedException {
        Map<String, String> settled =
                settle(
                        side,
                        phase,
                        facts ->
                                differences(phase, facts).stream()
                                        .filter(difference -> !isAllowed(difference))
                                        .toList());
        differences(phase, settled).stream()
                .filter(difference -> isAllowed(difference))
                .forEach(difference -> log.append("allowed: ").append(difference).append('\n'));
    }

    /// Observes until the facts are right and the same twice in a row, or stay wrong.
    private Map<String, String> settle(
            ComposeSide side, Phase phase, Function<Map<String, String>, List<String>> check)
            throws IOException, InterruptedException {
        Deadline limit = Deadline.in(MAX_WAIT);
        Deadline stall = Deadline.in(PATIENCE);
        Map<String, String> previous = Map.of();
        while (true) {
            Map<String, String> observed = side.observe();
            Map<String, String> facts = withoutIds(observed);
            List<String> problems = check.apply(facts);
            boolean stable = observed.equals(previous);
            if (!stable) {
                stall = Deadline.in(PATIENCE);
            }
            boolean right = stable && problems.isEmpty();
            if (right
                    || limit.passed()
                    || !stall.pause(Duration.ofSeconds(problems.isEmpty() ? 1 : 4))) {
                if (!right) {
                    fail(
                            side,
                            phase
                                    + (stable ? "\n" : ", still changing\n")
                                    + String.join("\n", problems));
                }
                observed.forEach((key, value) -> {
                    if (key.endsWith(" container")) {
                        earlierContainers.add(value);
                    }
                });
                Files.write(
                        reports.resolve("%s.%s.%s".formatted(project.name(), phase, side.tool())),
                        lines(observed));
                return facts;
            }
            previous = observed;
        }
    }

    /// Replaces the id of each running container with whether it ran in an earlier phase.
    private Map<String, String> withoutIds(Map<String, String> observed) {
        var facts = new TreeMap<String, String>();
        observed.forEach((key, value) -> {
            if (!key.endsWith(" container")) {
                facts.put(key, value);
            } else if (observed.containsKey(key.replace(" container", " probed"))) {
                facts.put(key, earlierContainers.contains(value) ? "kept" : "new");
            }
        });
        return facts;
    }

    /// Shows that the project works under Compose, so that two broken deployments cannot pass as equal.
    private List<String> unmetExpectations(Phase phase, Map<String, String> facts) {
        List<String> lines = lines(facts);
        if (phase == Phase.DOWN) {
            return lines;
        }
        var unmet = new ArrayList<String>();
        for (String expected : project.values(phase.name().toLowerCase(Locale.ROOT))) {
            if (!lines.contains(expected)) {
                unmet.add(
                        "expected "
                                + expected
                                + ", found "
                                + facts.get(expected.split(" = ", 2)[0]));
            }
        }
        facts.forEach((key, value) -> {
            if (key.endsWith(" state")
                    && !value.startsWith("Exited")
                    && (value.contains("starting")
                            || !facts.containsKey(key.replace(" state", " probed")))) {
                unmet.add("not ready: " + key + " = " + value);
            }
        });
        return unmet;
    }

    private List<String> differences(Phase phase, Map<String, String> facts) {
        Map<String, String> expected = reference.getOrDefault(phase, Map.of());
        var keys = new TreeSet<>(expected.keySet());
        keys.addAll(facts.keySet());
        var differences = new ArrayList<String>();
        for (String key : keys) {
            String theirs = expected.getOrDefault(key, "(none)");
            String ours = facts.getOrDefault(key, "(none)");
            if (!theirs.equals(ours)) {
                differences.add("%s: Compose %s, belt %s".formatted(key, theirs, ours));
            }
        }
        return differences;
    }

    private boolean isAllowed(String difference) {
        return project.values("allowed").stream()
                .map(rule -> rule.split(" ", 2))
                .anyMatch(rule ->
                        difference.matches(rule[1])
                                && ComposeDifference.valueOf(rule[0]).canExplain(difference));
    }

    private void fail(ComposeSide side, String reason) {
        failures.add(side.tool() + ": " + reason);
        log.append(reason)
                .append('\n')
                .append(side.run("diagnose " + project.name() + " 2>&1").out());
    }

    private static List<String> lines(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> fact.getKey() + " = " + fact.getValue())
                .toList();
    }
}
