package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.yaml.YamlNode;
import belt.model.Dialect;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.StateProblem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads a project as Docker Compose does. Not thread-safe.
public final class ProjectReader {
    public static final String NAME_VARIABLE = "COMPOSE_PROJECT_NAME";

    private final ComposeFiles files;
    private final Environment environment;
    private final ComposeReader reader;

    public ProjectReader(ComposeFiles files, Environment environment) {
        this.files = files;
        this.environment = environment;
        this.reader =
                new ComposeReader(
                        files.files(), files.envFiles(), environment.directory(), environment);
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
        Variables variables =
                ComposeFiles.variables(
                        environment.with(NAME_VARIABLE, name), findings, files.envFiles());
        Compose compose =
                reader.read(
                        new Project(Dialect.COMPOSE, files.directory(), variables, findings),
                        Dialect.COMPOSE,
                        targets,
                        strict);
        compose.content().put(name, "name");
        targets.forEach(target -> requireService(name, compose.services(), target));
        return compose;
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
