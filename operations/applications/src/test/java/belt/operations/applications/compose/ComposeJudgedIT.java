package belt.operations.applications.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.Dialect;
import belt.operations.SilentEnvironment;
import belt.operations.applications.stack.DockerRecorder;
import belt.operations.applications.stack.Requests;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Gives generated files to Docker Compose, to `docker stack deploy` and to belt. belt's reading for each tool must be that tool's, and
/// {@link ComposeReader} announces where the two differ. `-Dbelt.seed=N -Dbelt.files=1` repeats one case.
/// Each case stays in a folder beside the tools with their answers, which take a quarter of an hour and are used again while files and tools are the same.
@Tag("full")
class ComposeJudgedIT {
    private static final Path JUDGES = Path.of("/var/cache/belt-judges/bin");

    /// What belt refuses by name although a tool takes it.
    private static final String REFUSALS =
            ".*(is published twice|specify only one|has two names).*";

    private static final Path CASES = JUDGES.resolveSibling("compose-cases");

    private final List<String> differences = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void noDifferenceIsSilent() throws IOException, InterruptedException {
        assumeTrue(
                Files.isExecutable(JUDGES.resolve("docker-compose")),
                "needs Docker Compose: run sudo dev/judges");
        long seed = Long.getLong("belt.seed", 1);
        int cases = 0;
        for (int files = 0; files < Integer.getInteger("belt.files", 10_000); cases++) {
            var project = new ProjectGenerator(seed + cases);
            judge(CASES.resolve(Long.toString(seed + cases)), project);
            files +=
                    (int)
                            project.files.keySet().stream()
                                    .filter(name -> name.endsWith(".yaml"))
                                    .count();
        }
        System.out.println(cases + " cases from seed " + seed + " in " + CASES + ": " + counts);
        differences.forEach(System.out::println);
        assertThat(differences).as("in " + CASES).isEmpty();
        assertThat(counts.getOrDefault("compose: compared", 0)).isGreaterThanOrEqualTo(cases / 2);
        assertThat(counts.getOrDefault("stack: compared", 0)).isGreaterThanOrEqualTo(cases / 5);
    }

    private void judge(Path folder, ProjectGenerator project)
            throws IOException, InterruptedException {
        ask(folder, project);
        Environment environment = SilentEnvironment.of(folder, ProjectGenerator.ENV, "");
        var reader = new ComposeReader(project.given, List.of(), folder, environment);
        try {
            ProjectConverter.convert(
                    "st", ComposeReader.read(project.given, folder, environment), environment);
        } catch (BeltException.InvalidInput _) {
            count("belt: refused");
        } catch (RuntimeException e) {
            throw new AssertionError("in " + folder, e);
        }
        if (Files.size(folder.resolve("canonical.json")) > 0) {
            var canonical =
                    new ComposeReader(
                            List.of("canonical.json"),
                            List.of(Path.of("/dev/null")),
                            folder,
                            SilentEnvironment.of(folder, Map.of(), ""));
            read(folder, "compose", () -> reader.as(Dialect.COMPOSE))
                    .ifPresent(ours ->
                            read(folder, "compose's output", () -> canonical.as(Dialect.COMPOSE))
                                    .ifPresent(theirs ->
                                            compare(
                                                    folder,
                                                    "compose",
                                                    Meaning.of(requests(ours, environment)),
                                                    Meaning.of(
                                                            withoutReset(
                                                                    requests(theirs, environment),
                                                                    requests(ours, environment),
                                                                    project.resetVariables)))));
        }
        deployed(folder)
                .ifPresent(theirs ->
                        read(folder, "stack", () -> reader.as(Dialect.STACK))
                                .ifPresent(ours -> {
                                    if (hasPrivatePorts(ours)
                                            || ours.notices().stream()
                                                    .anyMatch(each ->
                                                            each.startsWith(
                                                                    "docker stack deploy would"))) {
                                        count("stack: announced");
                                    } else {
                                        compare(
                                                folder,
                                                "stack",
                                                Meaning.inOrder(requests(ours, environment)),
                                                Meaning.inOrder(Requests.understood(theirs)));
                                    }
                                }));
    }

    /// Compose passes over the `!reset` of a variable that was written in a list, and belt follows it.
    private static Map<String, JsonObject> withoutReset(
            Map<String, JsonObject> theirs, Map<String, JsonObject> ours, Set<String> reset) {
        String[] path = Requests.container("Env");
        theirs.forEach((name, spec) -> {
            List<String> own =
                    ours.getOrDefault(name, JsonObject.empty()).texts(path).stream()
                            .map(each -> each.split("=", 2)[0])
                            .toList();
            if (spec.has(path)) {
                spec.put(
                        spec.texts(path).stream()
                                .filter(each ->
                                        own.contains(each.split("=", 2)[0])
                                                || !reset.contains(each.split("=", 2)[0]))
                                .toList(),
                        path);
            }
        });
        return theirs;
    }

    private static Map<String, JsonObject> requests(Compose compose, Environment environment) {
        return Requests.of(ProjectConverter.convert("st", compose, environment));
    }

    private Optional<Compose> read(Path folder, String judge, Supplier<Compose> reading) {
        try {
            return Optional.of(reading.get());
        } catch (BeltException.InvalidInput e) {
            count(
                    judge
                            + ": belt refuses: "
                            + String.valueOf(e.getMessage()).replaceFirst(REFUSALS, "$1"));
            if (!String.valueOf(e.getMessage()).matches(REFUSALS)) {
                differences.add(
                        folder.getFileName() + " " + judge + ": refused: " + e.getMessage());
            }
            return Optional.empty();
        }
    }

    private void compare(
            Path folder, String judge, Map<String, JsonObject> own, Map<String, JsonObject> other) {
        count(judge + ": compared");
        Map<String, String> ours = Requests.values(own);
        Map<String, String> theirs = Requests.values(other);
        var paths = new TreeSet<>(ours.keySet());
        paths.addAll(theirs.keySet());
        paths.stream()
                .filter(path -> !Objects.equals(ours.get(path), theirs.get(path)))
                .findFirst()
                .ifPresent(path ->
                        differences.add(
                                "%s %s: %s: belt <%s>, judge <%s>"
                                        .formatted(
                                                folder.getFileName(),
                                                judge,
                                                path,
                                                ours.get(path),
                                                theirs.get(path))
                                        .replace("\n", "\\n")));
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /// Has Compose write `canonical.json`: merged, in the long form, with nothing left to interpret.
    private static void composeConfig(Path folder, List<String> files)
            throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of(JUDGES + "/docker-compose", "-p", "st"));
        files.forEach(file -> words.addAll(List.of("-f", file)));
        words.addAll(List.of("config", "--format", "json"));
        var builder =
                new ProcessBuilder(words)
                        .directory(folder.toFile())
                        .redirectOutput(folder.resolve("canonical.json").toFile())
                        .redirectError(folder.resolve("compose.log").toFile());
        builder.environment().clear();
        builder.environment().putAll(ProjectGenerator.ENV);
        builder.start().waitFor();
    }

    /// Writes the requests of `docker stack deploy` to `requests.json`.
    private static void stackDeploy(Path folder, List<String> files)
            throws IOException, InterruptedException {
        var words =
                new ArrayList<>(
                        List.of(JUDGES + "/docker", "stack", "deploy", "--resolve-image=never"));
        files.forEach(file -> words.addAll(List.of("-c", folder.resolve(file).toString())));
        words.add("st");
        try (DockerRecorder cluster = DockerRecorder.start()) {
            String said = cluster.run(words, ProjectGenerator.ENV);
            Files.writeString(folder.resolve("stack.log"), said);
            var requests = JsonObject.empty();
            if (!said.startsWith("failed")) {
                cluster.made().forEach((name, body) -> requests.put(body, name));
            }
            Files.write(folder.resolve("requests.json"), requests.bytes());
        }
    }

    private static void ask(Path folder, ProjectGenerator project)
            throws IOException, InterruptedException {
        Path asked = folder.resolve("asked");
        String question =
                project.files + " " + Files.getLastModifiedTime(JUDGES.resolveSibling("wanted"));
        if (Files.exists(asked) && Files.readString(asked).equals(question)) {
            return;
        }
        Files.createDirectories(folder.resolve("lib"));
        Files.deleteIfExists(folder.resolve(".env"));
        Files.deleteIfExists(folder.resolve("lib/.env"));
        for (Map.Entry<String, String> file : project.files.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        composeConfig(folder, project.given);
        stackDeploy(folder, project.given);
        Files.writeString(asked, question);
    }

    private static Optional<Map<String, JsonObject>> deployed(Path folder) throws IOException {
        JsonObject all = JsonObject.parse(Files.readAllBytes(folder.resolve("requests.json")));
        var requests = new TreeMap<String, JsonObject>();
        all.members().keySet().forEach(name -> requests.put(name, all.object(name)));
        return requests.isEmpty() ? Optional.empty() : Optional.of(requests);
    }

    /// `docker stack deploy` makes these public, and belt's plan says that it does not.
    private static boolean hasPrivatePorts(Compose compose) {
        return compose.section("services").values().stream()
                .anyMatch(service -> !new PortConverter(service).privatePorts().isEmpty());
    }
}
