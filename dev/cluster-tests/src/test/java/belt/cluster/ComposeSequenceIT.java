package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.cluster.SequenceAction.MachineEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Applies generated sequences of operations to Docker Compose on one machine and to `belt compose` on two. See
/// `docs/design/compose-comparison.md`.
@Tag("full")
class ComposeSequenceIT {
    private static final Path REPORTS = Path.of("target/compose-sequences").toAbsolutePath();
    private static final int STEPS = Integer.getInteger("belt.compose.steps", 20);
    private static final int CONCURRENT_SEQUENCES = 2 * Runtime.getRuntime().availableProcessors();

    @TempDir static Path directory;

    private final Terminal terminal = new Terminal();

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void sequencesBehaveAsUnderCompose() throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("docker-registry");
        Needs.assumeProgram("busybox");
        assumeTrue(
                Files.exists(Path.of("/var/cache/belt-judges/bin/docker-compose")),
                "Compose is missing: run dev/judges");
        Images.currentEngine();
        Files.createDirectories(REPORTS);
        System.setProperty("belt.log.file", REPORTS.resolve("belt.log").toString());
        terminal.open(new Operator(Operator.CLONE, directory));
        terminal.source("belt/cluster/compose/functions.sh");
        terminal.source("belt/cluster/compose/sequence/functions.sh");
        terminal.ok(SequenceTools.script("create_machines"));

        var sequences = new ArrayList<SequenceComparison>();
        for (int seed : seeds()) {
            sequences.add(new SequenceComparison(terminal, seed, STEPS, REPORTS));
        }
        for (Optional<MachineEvent> event = advance(sequences);
                event.isPresent();
                event = advance(sequences)) {
            terminal.ok(
                    SequenceTools.script(
                            switch (event.get()) {
                                case REBOOT -> "together reboot_reference reboot_nodes";
                                case PRUNE -> "prune";
                            }));
        }

        assertThat(
                        sequences.stream()
                                .map(SequenceComparison::failure)
                                .filter(failure -> !failure.isEmpty()))
                .as("differences; see %s", REPORTS)
                .isEmpty();
    }

    @AfterEach
    void removeMachines() {
        if (terminal.isOpen()) {
            terminal.run(
                    SequenceTools.script("save_logs '%s'; remove_machines".formatted(REPORTS)));
        }
    }

    /// @return the event that the unfinished sequences are now waiting for
    private static Optional<MachineEvent> advance(List<SequenceComparison> sequences)
            throws InterruptedException, ExecutionException {
        try (ExecutorService workers = Executors.newFixedThreadPool(CONCURRENT_SEQUENCES)) {
            var results = new ArrayList<Future<Integer>>();
            for (SequenceComparison sequence : sequences) {
                results.add(
                        workers.submit(() -> {
                            sequence.advance();
                            return sequence.passedSteps();
                        }));
            }
            int passed = 0;
            for (Future<Integer> result : results) {
                passed += result.get();
            }
            System.out.printf("| %d of %d steps have passed%n", passed, sequences.size() * STEPS);
        }
        return sequences.stream()
                .flatMap(sequence -> sequence.findAwaitedEvent().stream())
                .findAny();
    }

    /// Parses a list such as `1-20,42`.
    private static int[] seeds() {
        return Arrays.stream(System.getProperty("belt.compose.seeds", "1-20").split(",", -1))
                .map(range -> range.split("-", 2))
                .flatMapToInt(ends ->
                        IntStream.rangeClosed(
                                Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
                .toArray();
    }
}
