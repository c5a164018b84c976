package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.yaml.YamlNode;
import belt.model.Dialect;
import belt.model.state.PreviewRequest;
import belt.operations.applications.stack.PreviewNames;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.StateProblem;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads a project as Docker Compose does. Not thread-safe.
public final class ProjectReader {
    public static final String NAME_VARIABLE = "COMPOSE_PROJECT_NAME";

    /// In a preview, what precedes the host names of its routes.
    private static final String PREFIX_VARIABLE = "BELT_PREVIEW_PREFIX";

    private final ComposeFiles files;
    private final Environment environment;
    private final ComposeReader reader;
    private final @Nullable PreviewRequest preview;

    public ProjectReader(ComposeFiles files, Environment environment) {
        this(
                files,
                environment,
                new ComposeReader(
                        files.files(), files.envFiles(), environment.directory(), environment),
                null);
    }

    private ProjectReader(
            ComposeFiles files,
            Environment environment,
            ComposeReader reader,
            @Nullable PreviewRequest preview) {
        this.files = files;
        this.environment = environment;
        this.reader = reader;
        this.preview = preview;
    }

    /// Reads the same files under the name of a preview.
    public ProjectReader forPreview(PreviewRequest request) {
        return new ProjectReader(
                files, environment.with(NAME_VARIABLE, request.stack()), reader, request);
    }

    /// The project's name. Needs no other part of the files to be valid.
    public String name() {
        return requireName(findExplicitName().orElseGet(files::defaultName));
    }

    /// `COMPOSE_PROJECT_NAME`, or else the last `name` in the files.
    public Optional<String> findExplicitName() {
        var findings = Findings.none();
        Variables variables = ComposeFiles.variables(environment, findings, files.envFiles());
        var preparation =
                new Preparation(
                        new Project(Dialect.COMPOSE, files.directory(), variables, findings));
        return variables
                .find(NAME_VARIABLE)
                .filter(name -> !name.isEmpty())
                .or(() ->
                        files.files().stream()
                                .flatMap(file -> reader.documents(file).stream())
                                .flatMap(root ->
                                        Stream.ofNullable(
                                                root instanceof YamlNode.Mapping top
                                                        ? top.get("name")
                                                        : null))
                                .filter(name -> !name.isNull())
                                .reduce((_, later) -> later)
                                .map(name -> ComposeFiles.normalize(preparation.of(name).text()))
                                .filter(name -> !name.isEmpty()));
    }

    /// Unlike Compose, this accepts the name of every stack.
    public static String requireName(String name) {
        if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9_.-]*")) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            "invalid project name '"
                                    + name
                                    + "': use letters, digits, _ and -, and begin with a letter or digit")
                    .withDetail("set it with -p, or with name: in the compose file");
        }
        return name;
    }

    /// @param targets services that the operator has named; their profiles are enabled
    /// @throws BeltException.NotFound if one of them is not defined
    public Compose read(List<String> targets) {
        return read(targets, StoredNames.none());
    }

    public Compose read(List<String> targets, StoredNames stored) {
        return read(targets, /* strict= */ false, stored);
    }

    /// Also rejects a required dependency on an undefined service. Such projects may be running, so the commands that manage existing
    /// services must not use this method.
    public Compose readStrictly(List<String> targets) {
        return readStrictly(targets, StoredNames.none());
    }

    public Compose readStrictly(List<String> targets, StoredNames stored) {
        return read(targets, /* strict= */ true, stored);
    }

    private Compose read(List<String> targets, boolean strict, StoredNames stored) {
        String name = name();
        var findings = Findings.of(stored);
        // The source's data has its databases and files under the source's name.
        String variableName = preview != null && preview.closed() ? preview.source() : name;
        Variables variables =
                Variables.of(
                                Dialect.COMPOSE,
                                findings,
                                environment.with(NAME_VARIABLE, variableName))
                        .orElse(variable ->
                                Optional.ofNullable(preview)
                                        .filter(_ -> variable.equals(PREFIX_VARIABLE))
                                        .map(PreviewNames::hostPrefix))
                        .withFiles(files.envFiles());
        Compose compose =
                reader.read(
                        new Project(Dialect.COMPOSE, files.directory(), variables, findings),
                        Dialect.COMPOSE,
                        targets,
                        strict);
        compose.content().put(name, "name");
        targets.forEach(target -> requireService(name, compose.services(), target));
        return preview == null ? compose : withImageNamesOf(preview.source(), compose);
    }

    /// The files may refer to a built image as `PROJECT-SERVICE`.
    private static Compose withImageNamesOf(String project, Compose compose) {
        var builds = new HashMap<>(compose.builds());
        builds.replaceAll((service, build) ->
                build.alsoNamed((project + "-" + service).toLowerCase(Locale.ROOT)));
        return compose.withBuilds(builds);
    }

    /// @throws BeltException.NotFound naming the nearest service
    public static void requireService(String project, Set<String> services, String name) {
        if (!services.contains(name)) {
            var problem =
                    new BeltException.NotFound(
                            StateProblem.NO_MATCH,
                            "project " + project + " has no service '" + name + "'");
            String hint = Nearest.hint(name, services);
            throw (hint.isEmpty() ? problem : problem.withDetail(hint))
                    .withRemedy("belt compose ps --all");
        }
    }
}
