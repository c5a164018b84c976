package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.workspace.state.Workspace;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provider.testkit.GeneratedCluster;
import belt.provider.testkit.SimulatedOperator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `belt up` and `belt down` with generated files at misbehaving clouds. `-Dsweep.seeds=17` or `1-50` selects the seeds of the full run.
class CloudSweepTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"hetzner", "digitalocean", "aws"})
    void aFewSeedsConverge(String provider) throws InterruptedException {
        sweep(provider, 1, 4);
    }

    @Tag("full")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @ParameterizedTest
    @MethodSource("providers")
    void allSeedsConverge(String provider) throws InterruptedException {
        String[] range = System.getProperty("sweep.seeds", "1-200").split("-", 2);
        sweep(provider, Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]));
    }

    static List<String> providers() {
        return List.of(
                System.getProperty("sweep.providers", "hetzner,digitalocean,aws").split(","));
    }

    private void sweep(String provider, int first, int last) throws InterruptedException {
        long start = System.nanoTime();
        var problems = new TreeMap<String, Integer>();
        var failures = new ArrayList<String>();
        try (var threads = Executors.newFixedThreadPool(4)) {
            var runs =
                    IntStream.rangeClosed(first, last)
                            .mapToObj(seed -> threads.submit(() -> run(provider, seed)))
                            .toList();
            for (int seed = first; seed <= last; seed++) {
                try {
                    runs.get(seed - first)
                            .get()
                            .forEach(code -> problems.merge(code, 1, Integer::sum));
                } catch (ExecutionException e) {
                    failures.add(provider + " " + seed);
                    System.out.println(provider + " " + seed + " failed: " + e.getCause());
                }
            }
        }
        System.out.println(
                provider
                        + ", "
                        + Duration.ofNanos(System.nanoTime() - start).toSeconds()
                        + " s: followed the advice for "
                        + problems);
        assertThat(failures).as("failed seeds, whose dialogs are printed above").isEmpty();
    }

    private List<String> run(String provider, int seed) throws IOException {
        try (var cloud = new UnbootedCloud(provider, folder.resolve(provider + seed))) {
            cloud.account.misbehave(seed);
            var file = GeneratedCluster.of(provider, seed, 7, UnbootedCloud.OPTIONS);
            SimulatedOperator operator = cloud.operator(file);
            if (seed % 7 == 3) { // the catalog changes while the operator reads the plan
                cloud.afterConfirmation =
                        () -> {
                            cloud.account.changeCatalog(-seed);
                            cloud.afterConfirmation = () -> {};
                        };
            }
            if (seed % 4 == 2) { // the first run ends while its machines are starting
                cloud.run.env.put("BELT_TIMEOUT", "1s");
                operator.up();
                cloud.run.env.remove("BELT_TIMEOUT");
                cloud.pass(Duration.ofSeconds(seed % 3 * 20L));
            } else if (seed % 5 == 4) {
                operator.up();
            }
            if (seed % 5 == 4) { // the operator starts over
                operator.down();
                cloud.pass(Duration.ofMinutes(5));
            }
            operator.converge();
            assertThat(
                            Workspace.find(folder.resolve(provider + seed))
                                    .require("seed" + seed)
                                    .inventory()
                                    .machines())
                    .allMatch(each -> each.state() == MachineState.ACTIVE)
                    .extracting(Machine::name)
                    .containsExactlyInAnyOrderElementsOf(file.names());
            cloud.pass(Duration.ofDays(365));
            cloud.account.changeCatalog(seed);
            operator.requireUnchanged();
            if (seed % 3 == 1) {
                file.grow();
                operator.converge();
            }
            operator.down();
            return operator.problems();
        }
    }
}
