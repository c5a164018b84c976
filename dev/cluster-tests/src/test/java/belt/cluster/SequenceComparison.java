package belt.cluster;

import belt.cli.command.Exit;
import belt.cluster.SequenceAction.Command;
import belt.cluster.SequenceAction.Crash;
import belt.cluster.SequenceAction.MachineEvent;
import belt.cluster.SequenceAction.Step;
import belt.cluster.SequenceMachine.Container;
import belt.core.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Applies one sequence to both tools, and compares them after every command and every step. After a difference, the
/// sequence continues so that its log shows further ones. Used by one thread at a time.
final class SequenceComparison {
    private static final Duration PATIENCE =
            Duration.ofSeconds(Long.getLong("belt.compose.patience", 60));
    private static final Duration REBOOT_PATIENCE = PATIENCE.multipliedBy(3);

    private final int seed;
    private final List<Step> steps;
    private final SequenceTools tools;
    private final Path log;
    private final SequenceAllowances allowances = new SequenceAllowances();
    private final Set<String> reportedKeys = new HashSet<>();
    private SequenceFacts compose = SequenceFacts.EMPTY;
    private SequenceFacts belt = SequenceFacts.EMPTY;
    private int position;
    private int passedSteps;
    private boolean aborted;
    private String lastAction = "";
    private String failure = "";

    SequenceComparison(Terminal terminal, int seed, int stepCount, Path reports)
            throws IOException {
        this.seed = seed;
        steps = new SequenceGenerator(seed).generate(stepCount);
        tools = new SequenceTools(terminal, seed);
        log = Files.writeString(reports.resolve("seed" + seed + ".log"), "");
    }

    int passedSteps() {
        return passedSteps;
    }

    /// The first difference and the command that replays it; empty if there is none.
    String failure() {
        return failure;
    }

    Optional<MachineEvent> findAwaitedEvent() {
        return isActive() && steps.get(position).actions().getFirst() instanceof MachineEvent event
                ? Optional.of(event)
                : Optional.empty();
    }

    /// Runs the steps up to the next machine event. The event that the sequence was waiting for must have happened.
    void advance() throws IOException, InterruptedException {
        try {
            while (isActive()) {
                Step step = steps.get(position);
                lastAction = step.title();
                log("== step %d at %s: %s".formatted(position + 1, Instant.now(), step.title()));
                for (SequenceAction action : step.actions()) {
                    apply(action);
                }
                SequenceAction last = step.actions().getLast();
                if (!(last instanceof Command
                        || last instanceof Crash
                        || last instanceof MachineEvent)) {
                    compare(PATIENCE, _ -> true);
                }
                position++;
                if (failure.isEmpty()) {
                    passedSteps++;
                }
                if (findAwaitedEvent().isPresent()) {
                    if (findAwaitedEvent().get() == MachineEvent.REBOOT) {
                        prepareReboot();
                    }
                    return;
                }
            }
        } catch (AssertionError | IOException e) {
            report(e.toString());
            aborted = true;
        }
    }

    private void report(String difference) throws IOException {
        String text =
                """
                seed %1$d differs in step %2$d: %3$s
                %4$s
                replay: sudo ./mvnw verify -Dit.test=ComposeSequenceIT -Dbelt.compose.seeds=%1$d -Dbelt.compose.steps=%2$d
                """
                        .formatted(seed, position + 1, lastAction, difference);
        if (failure.isEmpty()) {
            failure = text;
            System.out.print(text.replaceAll("(?m)^", "| "));
        }
        log(text);
    }

    private boolean isActive() {
        return !aborted && position < steps.size();
    }

    private void apply(SequenceAction action) throws IOException, InterruptedException {
        switch (action) {
            case Command command -> run(command);
            case Crash crash -> crash(crash);
            case SequenceAction.Edit edit -> {
                log("-- " + edit.path() + "\n" + edit.text().indent(3));
                tools.edit(edit);
                allowances.edited(edit);
            }
            case SequenceAction.Publish(var tag, var version) ->
                    tools.shell("publish " + version + " " + tag);
            case SequenceAction.RenameDirectory(var name) -> tools.rename(name);
            case SequenceAction.SwitchData(var services) -> allowances.switchedData(services);
            case SequenceAction.SwitchCheckout(var services) -> {
                tools.switchCheckout();
                allowances.switchedCheckout(services);
            }
            case MachineEvent.PRUNE -> compare(PATIENCE, _ -> true);
            case MachineEvent.REBOOT -> {
                finishReboot();
                compare(REBOOT_PATIENCE, _ -> true);
            }
        }
    }

    /// With {@link #finishReboot}, makes Compose's containers follow {@link ComposeDifference#REBOOTS}.
    private void prepareReboot() {
        for (Container container : compose.containers().values()) {
            if (!container.isRunning()) {
                tools.shell("engine reference update --restart no " + container.text("/Id"));
            }
        }
    }

    private void finishReboot() {
        for (Container container : compose.containers().values()) {
            String command =
                    container.isRunning()
                            ? "start"
                            : "update --restart "
                                    + container.text("/HostConfig/RestartPolicy/Name");
            tools.shell("engine reference " + command + " " + container.text("/Id"));
        }
    }

    private void run(Command command) throws IOException, InterruptedException {
        lastAction = String.join(" ", command.arguments());
        Operator.Result expected = tools.compose(command.reference());
        Operator.Result actual = tools.belt(command.arguments());
        if (actual.code() != 0
                && actual.err().contains("data-loss")
                && allowances.mayNeedConsent(command)) {
            log("allowed by " + ComposeDifference.CONSENT + ": " + actual.err());
            var words = new ArrayList<>(command.arguments());
            words.addAll(
                    words.indexOf(command.subcommand()) + 1,
                    List.of("-y", "--accept-risk", "data-loss"));
            actual = tools.belt(words);
        }
        String results = describe("Compose", expected) + describe("belt", actual);
        log("$ " + lastAction + "\n" + results);
        if (!outcome(command, expected).equals(outcome(command, actual))) {
            report(results.strip());
        }
        if (expected.code() != 1) {
            allowances.deployed(command.deployed(), tools.editsInOtherCheckout());
        }
        var removed = new TreeSet<>(compose.containers().keySet());
        // The first deployment must work, so that two broken projects cannot pass as equal.
        compare(
                PATIENCE,
                facts ->
                        position > 0
                                || (facts.value("web#1 reaches db").equals("db")
                                        && facts.value("web#1 file /mnt/site/a").equals("first")
                                        && facts.value(
                                                        "port "
                                                                + SequenceGenerator.ports(seed)
                                                                        .getFirst())
                                                .equals("web")));
        if (command.deletesVolumes()) {
            removed.removeAll(compose.containers().keySet());
            removed.forEach(allowances::removedWithVolumes);
        }
    }

    /// The part of a result that must be equal. See {@link ComposeDifference#EXIT_CODES}.
    private static String outcome(Command command, Operator.Result result) {
        if (result.code() > 0 && result.code() <= Exit.REFUSED) {
            return "failed";
        }
        return result.code()
                + " "
                + (command.subcommand().matches("exec|run|cp|ps|config")
                        ? result.out().lines().filter(line -> !line.isBlank()).sorted().toList()
                        : List.of());
    }

    private static String describe(String tool, Operator.Result result) {
        return "%s exits with %d\n%s"
                .formatted(tool, result.code(), (result.out() + result.err()).indent(4));
    }

    private void crash(Crash crash) throws IOException, InterruptedException {
        String key = crash.service() + "#1";
        for (SequenceFacts side : List.of(compose, belt)) {
            Container container = side.containers().get(key);
            if (container != null && container.isRunning()) {
                tools.shell(
                        "nsenter -t $(pid_of %s) -p kill -%s %s"
                                .formatted(
                                        container.machine().name(),
                                        crash.signal(),
                                        container.text("/State/Pid")));
            }
        }
        compare(
                PATIENCE,
                facts ->
                        !facts.value(key + " container").equals("kept")
                                || !facts.value(key + " state").startsWith("running"));
    }

    /// Observes both sides, at growing intervals, until they have settled and agree.
    ///
    /// @param tookEffect must hold for Compose's facts
    private void compare(Duration patience, Predicate<SequenceFacts> tookEffect)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(patience);
        Deadline limit = Deadline.in(patience.plusMinutes(2));
        Map<String, String> previous = Map.of();
        for (long pauseMillis = 500; ; pauseMillis = Math.min(pauseMillis * 2, 8_000)) {
            SequenceFacts expected = compose.next(tools.reference(), seed);
            SequenceFacts actual = belt.next(tools.nodes(), seed);
            List<String> differing = differingKeys(expected, actual);
            var problems = new TreeMap<String, String>();
            var allowed = new ArrayList<String>();
            for (String key : differing) {
                String line =
                        "%s: Compose %s, belt %s"
                                .formatted(key, expected.value(key), actual.value(key));
                allowances
                        .findReason(key, expected, actual)
                        .ifPresentOrElse(
                                reason -> allowed.add("allowed by " + reason + ": " + line),
                                () -> problems.put(key, line));
            }
            problems.keySet().removeAll(reportedKeys);
            if (!expected.settled() || !tookEffect.test(expected)) {
                problems.put(
                        "Compose",
                        "Compose has not reached the expected state: " + expected.values());
            }
            if (problems.isEmpty()
                    || (deadline.passed() && problems.equals(previous))
                    || !limit.pause(Duration.ofMillis(pauseMillis))) {
                log(
                        "compared %d facts\n%s"
                                .formatted(expected.values().size(), String.join("\n", allowed)));
                if (!problems.isEmpty()) {
                    report(String.join("\n", problems.values()));
                    log(tools.belt(List.of("ps", "-a")).out());
                }
                reportedKeys.addAll(problems.keySet());
                reportedKeys.retainAll(differing);
                allowances.accept(expected, actual);
                compose = expected;
                belt = actual;
                return;
            }
            previous = problems;
        }
    }

    /// If a container's state differs, its other facts are left out, because they follow from that.
    private static List<String> differingKeys(SequenceFacts expected, SequenceFacts actual) {
        Predicate<String> differs = key -> !expected.value(key).equals(actual.value(key));
        var keys = new TreeSet<>(expected.values().keySet());
        keys.addAll(actual.values().keySet());
        return keys.stream()
                .filter(differs)
                .filter(key ->
                        key.endsWith(" state") || !differs.test(key.split(" ", 2)[0] + " state"))
                .toList();
    }

    private void log(String text) throws IOException {
        Files.writeString(log, text.stripTrailing() + "\n", StandardOpenOption.APPEND);
    }
}
