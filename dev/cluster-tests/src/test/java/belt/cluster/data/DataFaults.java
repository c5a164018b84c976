package belt.cluster.data;

import belt.linux.NetNamespace;
import belt.provider.local.DebianImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The program behind `dev/data-faults`. Seeds share a cluster, which is rebuilt after a failure. It must run inside
/// `dev/isolated`, where `/var/lib` and the process table are its own.
public final class DataFaults {
    private final Path clone;
    private final Options options;
    private final List<Integer> passed = new ArrayList<>();
    private final List<Integer> failed = new ArrayList<>();
    private final Map<String, List<Integer>> exitCodes = new TreeMap<>();

    /// @throws IllegalArgumentException if an argument is invalid
    public DataFaults(Path clone, List<String> arguments) {
        this.clone = clone;
        options = Options.parse(clone, arguments);
    }

    public static void main(String[] arguments) throws Exception {
        DataFaults test;
        try {
            test = new DataFaults(Path.of(arguments[0]), Stream.of(arguments).skip(1).toList());
        } catch (IllegalArgumentException e) {
            System.err.println("data-faults: " + e.getMessage() + "\ntry:  dev/data-faults --help");
            System.exit(2);
            return;
        }
        System.exit(test.run().isEmpty() ? 0 : 1);
    }

    /// @return the seeds that failed
    public List<Integer> run() throws Exception {
        List<Integer> seeds = options.seeds();
        if (options.plan()) {
            seeds.forEach(
                    seed -> System.out.println("seed " + seed + ": " + options.schedule(seed)));
            return List.of();
        }
        String network =
                Objects.requireNonNull(
                        System.getenv("HOST_NETWORK"),
                        "the data test must run inside dev/isolated");
        DebianImage.CURRENT_ENGINE.install(
                Duration.ofMinutes(30), new NetNamespace(Path.of(network)));
        long began = System.nanoTime();
        while (passed.size() + failed.size() < seeds.size()) {
            runUntilFailure(seeds.subList(passed.size() + failed.size(), seeds.size()));
        }
        System.out.printf("%n%-24s %5s %9s%n", "OPERATION OR FAULT", "RUNS", "REPEATED");
        exitCodes.forEach((name, codes) ->
                System.out.printf(
                        "%-24s %5d %9d%n",
                        name, codes.size(), codes.stream().filter(code -> code != 0).count()));
        System.out.printf(
                "%d of %d seeds passed in %.0f s%s%n",
                passed.size(),
                seeds.size(),
                secondsSince(began),
                failed.isEmpty() ? "" : "; failed: " + failed);
        return List.copyOf(failed);
    }

    private void runUntilFailure(List<Integer> seeds) throws Exception {
        var cluster =
                new Cluster(
                        new Shell(
                                clone,
                                options.belt(),
                                Files.createTempDirectory(Path.of("/var/lib"), "data")));
        var runner = new StepRunner(cluster);
        int index = 0;
        String stage = "setup";
        try {
            long began = System.nanoTime();
            cluster.create();
            long adoption = System.nanoTime();
            runner.adoptProject();
            System.out.printf("project adopted in %.0f s%n", secondsSince(adoption));
            runner.backUpAll();
            System.out.printf("cluster created and backed up in %.0f s%n", secondsSince(began));
            for (; index < seeds.size(); index++) {
                int seed = seeds.get(index);
                int number = 0;
                for (Step step : options.schedule(seed)) {
                    stage = "step %2d %s".formatted(++number, step);
                    began = System.nanoTime();
                    StepRunner.Result result = runner.run(step);
                    System.out.printf(
                            "seed %2d %-38s %5.1f s  exit %s  %s%n",
                            seed, stage, secondsSince(began), result.exitCodes(), result.details());
                    count(step, result.exitCodes());
                }
                stage = "the repository check";
                cluster.checkRepository();
                passed.add(seed);
            }
        } catch (AssertionError | IOException | RuntimeException e) {
            int seed = seeds.get(index);
            failed.add(seed);
            System.out.printf(
                    "FAILED seed %d at %s: %s%nschedule: %s%n",
                    seed, stage, e.getMessage(), options.schedule(seed));
            if (!(e instanceof AssertionError)) {
                e.printStackTrace(System.out);
            }
            System.out.print(cluster.diagnostics().indent(4));
            System.out.println("repeat it:  " + options.command(List.of(seed)));
            if (index > 0) {
                System.out.println(
                        "with the cluster's history:  "
                                + options.command(seeds.subList(0, index + 1)));
            }
        } finally {
            cluster.remove();
        }
    }

    private void count(Step step, List<Integer> codes) {
        for (int i = 0; i < codes.size(); i++) {
            exitCodes
                    .computeIfAbsent(Step.word(step.operations().get(i)), _ -> new ArrayList<>())
                    .add(codes.get(i));
        }
        if (step.fault() != Fault.NONE) {
            exitCodes
                    .computeIfAbsent("+" + Step.word(step.fault()), _ -> new ArrayList<>())
                    .add(codes.getFirst());
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
