package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.model.Dialect;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.ProjectSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of a project, found as Docker Compose finds them.
///
/// @param files paths relative to the working directory, each merged over those before it; `-` is standard input
/// @param directory the project directory
/// @param envFiles the files with variables; the last one wins
public record ComposeFiles(List<String> files, Path directory, List<Path> envFiles) {
    private static final List<String> NAMES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");
    private static final List<String> OVERRIDES =
            List.of(
                    "compose.override.yml",
                    "compose.override.yaml",
                    "docker-compose.override.yml",
                    "docker-compose.override.yaml");

    /// What the operator has specified. All of it is optional.
    ///
    /// @param searchParents whether to look in parent directories
    public record Request(
            List<String> files,
            Optional<Path> directory,
            List<Path> envFiles,
            boolean searchParents) {
        /// The project in exactly this directory.
        public static Request in(Path directory) {
            return new Request(List.of(), Optional.of(directory), List.of(), false);
        }

        /// Takes the directory and the files from a cluster file, unless the operator has named others.
        private Request completed(ProjectSettings project, Path base) {
            if (!files.isEmpty()
                    || (directory.isPresent() && !directory.equals(project.directory()))) {
                return this;
            }
            return new Request(
                    project.files().stream().map(file -> shortest(file, base)).toList(),
                    project.directory(),
                    envFiles,
                    searchParents && project.directory().isEmpty());
        }
    }

    /// @throws BeltException.InvalidInput if there is no compose file
    public static ComposeFiles require(Request request, Environment environment) {
        return find(request, environment)
                .orElseThrow(() ->
                        new BeltException.InvalidInput(
                                        FileProblem.UNREADABLE,
                                        "no compose file found in "
                                                + request.directory()
                                                        .orElse(environment.directory())
                                                + (request.searchParents()
                                                        ? " or its parent directories"
                                                        : ""))
                                .withDetail("looked for " + String.join(", ", NAMES)));
    }

    public static Optional<ComposeFiles> find(Request asked, Environment environment) {
        Path base = environment.directory();
        Request request =
                environment.project().map(project -> asked.completed(project, base)).orElse(asked);
        Path start = directory(request, request.files(), base);
        List<Path> given =
                !request.envFiles().isEmpty()
                        ? request.envFiles()
                        : environment
                                .deploymentVariable("COMPOSE_ENV_FILES")
                                .filter(names -> !names.isEmpty())
                                .stream()
                                .flatMap(list -> Stream.of(list.split(",")))
                                .map(environment::path)
                                .toList();
        List<String> files = request.files();
        if (files.isEmpty()) {
            Variables variables =
                    variables(
                            environment,
                            Findings.none(),
                            given.isEmpty() ? dotEnvFiles(environment, start) : given);
            files =
                    listed(variables, request.searchParents() ? base : start)
                            .orElseGet(() -> search(start, request.searchParents()))
                            .stream()
                            .map(file -> shortest(file, base))
                            .toList();
        }
        if (files.isEmpty()) {
            return Optional.empty();
        }
        Path directory = directory(request, files, base);
        return Optional.of(
                new ComposeFiles(
                        files,
                        directory,
                        given.isEmpty() ? dotEnvFiles(environment, directory, start) : given));
    }

    /// Whether a directory or one of its parents has a Compose file with a default name. Reads no file.
    public static boolean isInProject(Path directory) {
        return findDirectory(directory).isPresent();
    }

    /// The nearest such directory.
    public static Optional<Path> findDirectory(Path start) {
        return search(start, true).stream().findFirst().map(Path::getParent);
    }

    private static String shortest(Path file, Path base) {
        return (file.startsWith(base) ? base.relativize(file) : file).toString();
    }

    /// The directory's name as a project name; may be empty.
    public String defaultName() {
        return normalize(Objects.toString(directory.getFileName(), ""));
    }

    static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_-]", "")
                .replaceFirst("^[_-]+", "");
    }

    static Variables variables(Environment environment, Findings findings, List<Path> envFiles) {
        return Variables.of(Dialect.COMPOSE, findings, environment).withFiles(envFiles);
    }

    private static Path directory(Request request, List<String> files, Path base) {
        return request.directory()
                .or(() ->
                        files.stream()
                                .filter(file -> !file.equals("-"))
                                .findFirst()
                                .map(file -> base.resolve(file).normalize().resolveSibling("")))
                .orElse(base);
    }

    static boolean readsDotEnv(Function<String, Optional<String>> variables) {
        return !variables.apply("COMPOSE_DISABLE_ENV_FILE").orElse("").matches("(?i)1|t|true");
    }

    private static List<Path> dotEnvFiles(Environment environment, Path... directories) {
        if (!readsDotEnv(environment::deploymentVariable)) {
            return List.of();
        }
        return Stream.of(directories)
                .distinct()
                .map(each -> each.resolve(".env"))
                .filter(Files::isRegularFile)
                .toList();
    }

    private static Optional<List<Path>> listed(Variables variables, Path base) {
        String separator =
                variables
                        .find("COMPOSE_PATH_SEPARATOR")
                        .filter(text -> !text.isEmpty())
                        .orElse(":");
        return variables
                .find("COMPOSE_FILE")
                .filter(list -> !list.isEmpty())
                .map(list ->
                        Stream.of(list.split(Pattern.quote(separator)))
                                .map(file -> base.resolve(file).normalize())
                                .toList());
    }

    private static List<Path> search(Path start, boolean parents) {
        for (Path at = start; at != null; at = parents ? at.getParent() : null) {
            Optional<Path> main = findFirst(at, NAMES);
            if (main.isPresent()) {
                return Stream.concat(main.stream(), findFirst(at, OVERRIDES).stream()).toList();
            }
        }
        return List.of();
    }

    private static Optional<Path> findFirst(Path directory, List<String> names) {
        return names.stream().map(directory::resolve).filter(Files::isRegularFile).findFirst();
    }
}
