package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Runs the same projects with Docker Compose on one machine and with `belt compose` on three. See `docs/design/compose-comparison.md`.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComposeReferenceIT {
    private static final Path REPORTS = Path.of("target/compose-reference");
    private static final int CONCURRENT_PROJECTS = 4;

    @TempDir static Path directory;

    private final Terminal terminal = new Terminal();
    private final ExecutorService workers = Executors.newFixedThreadPool(CONCURRENT_PROJECTS);

    @TestFactory
    List<DynamicTest> projectsBehaveAsUnderCompose() throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("docker-registry");
        assumeTrue(
                Files.exists(Path.of("/var/cache/belt-judges/bin/docker-compose")),
                "Compose is missing: run dev/judges");
        Map<String, Callable<List<String>>> checks = selectedChecks();
        Images.currentEngine();
        Files.createDirectories(REPORTS);
        terminal.open(new Operator(Operator.CLONE, directory));
        terminal.ok(
                ComposeSide.withFunctions(
                        "create_reference_with_images; create_cluster node{1..3}"));

        var tests = new ArrayList<DynamicTest>();
        checks.forEach((name, check) -> {
            Future<List<String>> failures = workers.submit(() -> report(name, check));
            tests.add(
                    DynamicTest.dynamicTest(
                            name,
                            () ->
                                    assertThat(failures.get())
                                            .as("%s; see %s", name, REPORTS)
                                            .isEmpty()));
        });
        return tests;
    }

    @AfterAll
    void removeMachines() {
        workers.close();
        if (terminal.isOpen()) {
            terminal.run(
                    ComposeSide.withFunctions(
                            "save_logs '%s'; remove_machines".formatted(REPORTS.toAbsolutePath())));
        }
    }

    private Map<String, Callable<List<String>>> selectedChecks() throws IOException {
        var checks = new LinkedHashMap<String, Callable<List<String>>>();
        String selection = System.getProperty("belt.compose.projects");
        for (String name : selection == null ? allNames() : List.of(selection.split(",", -1))) {
            if (name.equals("commands")) {
                checks.put(
                        name,
                        () -> {
                            new ComposeCommandChecks(terminal).run();
                            return List.of();
                        });
            } else {
                ComposeProject project =
                        name.matches("seed\\d+")
                                ? new ComposeGenerator(
                                                Integer.parseInt(name.substring("seed".length())))
                                        .generate()
                                : ComposeProject.read(
                                        ComposeProject.RESOURCES.resolve(
                                                "projects/" + name + ".txt"));
                checks.put(name, new ComposeComparison(terminal, project, REPORTS)::run);
            }
        }
        return checks;
    }

    private static List<String> allNames() throws IOException {
        var names = new ArrayList<>(List.of("commands"));
        try (Stream<Path> files = Files.list(ComposeProject.RESOURCES.resolve("projects"))) {
            files.sorted()
                    .forEach(file -> names.add(file.getFileName().toString().replace(".txt", "")));
        }
        names.addAll(List.of("seed1", "seed2", "seed3"));
        return names;
    }

    /// Prints the result at once, since JUnit reports the tests in their order.
    private static List<String> report(String name, Callable<List<String>> check) throws Exception {
        List<String> failures;
        try {
            failures = check.call();
        } catch (AssertionError e) {
            failures = List.of(e.toString());
        }
        System.out.print(
                "project %s: %s\n%s"
                        .formatted(
                                name,
                                failures.isEmpty() ? "passed" : "FAILED",
                                String.join("\n", failures).replaceAll("(?m)^", "  | ").indent(0)));
        return failures;
    }
}
