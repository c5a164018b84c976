package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.core.TextFile;
import belt.core.json.JsonObject;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.Dialect;
import belt.model.Dialect.Rule;
import belt.operations.applications.image.BuildDefinition;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.file.OperatorFile;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads compose files: versions 2 to 3.13 and those without a version. Every error names file, line and column.
///
/// Docker's two tools do not agree on all files. So they are read twice: as `docker stack deploy` does, which counts, and as `docker
/// compose` does, to tell the operator where that is something else.
public final class ComposeReader {
    private final List<String> files;
    private final List<Path> variableFiles;
    private final Path base;
    private final Environment environment;

    /// Standard input can be read only once.
    private final Map<String, String> texts = new LinkedHashMap<>();

    private final Map<String, List<YamlNode>> parsed = new LinkedHashMap<>();

    public ComposeReader(
            List<String> files, List<Path> variableFiles, Path base, Environment environment) {
        this.files = files;
        this.variableFiles = variableFiles;
        this.base = base;
        this.environment = environment;
    }

    /// Reads files, each laid over those before it.
    ///
    /// @param files as the operator wrote them; `-` is standard input
    /// @param base what they are relative to
    /// @throws BeltException.InvalidInput if one cannot be read, or says something that cannot be
    public static Compose read(List<String> files, Path base, Environment environment) {
        return read(files, List.of(), base, environment);
    }

    /// As above.
    ///
    /// @param variables files that take the place of `.env`, the last of which wins
    public static Compose read(
            List<String> files, List<Path> variables, Path base, Environment environment) {
        return new ComposeReader(files, variables, base, environment).readStack(StoredNames.none());
    }

    /// As above, for a stack with stored secrets. Can be repeated.
    public Compose readStack(StoredNames stored) {
        Compose stack;
        try {
            stack = as(Dialect.STACK, stored);
        } catch (BeltException.InvalidInput e) {
            return findAsCompose(stored).orElseThrow(() -> e);
        }
        List<String> differing =
                findAsCompose(stored)
                        .map(other -> Disagreement.between(stack.content(), other.content()))
                        .orElse(List.of());
        if (differing.isEmpty()) {
            return stack;
        }
        String notice =
                "docker compose would read this differently: " + String.join(", ", differing);
        return stack.withNotices(
                Stream.concat(stack.notices().stream(), Stream.of(notice)).toList());
    }

    private Optional<Compose> findAsCompose(StoredNames stored) {
        try {
            return Optional.of(as(Dialect.COMPOSE, stored));
        } catch (BeltException.InvalidInput _) {
            return Optional.empty();
        }
    }

    Compose as(Dialect dialect) {
        return as(dialect, StoredNames.none());
    }

    private Compose as(Dialect dialect, StoredNames stored) {
        Path first = base.resolve(files.getFirst()).toAbsolutePath().normalize();
        Path folder = files.getFirst().equals("-") ? base : first.resolveSibling("");
        var findings = Findings.of(stored);
        var outside = Variables.of(dialect, findings, environment);
        Project project =
                new Project(dialect, folder, outside, findings).within(folder, variableFiles);
        return read(project, Dialect.STACK, List.of(), /* strict= */ false);
    }

    /// @param behaviour see {@link Compose#dialect}
    /// @param targets services whose profiles are enabled
    /// @param strict whether a dependency that cannot be waited for is an error, unless its service is only not selected
    Compose read(Project project, Dialect behaviour, List<String> targets, boolean strict) {
        var layers = new ArrayList<Layer>();
        for (String file : files) {
            layers.addAll(new LayerReader().read(project, file, documents(file)));
        }
        return finished(project, new Merging(project).layers(layers), behaviour, targets, strict);
    }

    List<YamlNode> documents(String file) {
        return parsed.computeIfAbsent(file, _ -> YamlNode.readAll(file, cachedText(file)));
    }

    private String cachedText(String file) {
        return texts.computeIfAbsent(file, this::text);
    }

    private String text(String file) {
        if (!file.equals("-")) {
            return OperatorFile.text(base.resolve(file));
        }
        try {
            return TextFile.decode(
                    "-",
                    LimitedInput.read(
                            "standard input", environment.in(), LimitedInput.DEFINITION_BYTES));
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE,
                    "standard input cannot be read: " + FileFailure.reason(e),
                    e);
        }
    }

    private Compose finished(
            Project project,
            Map<String, Object> merged,
            Dialect behaviour,
            List<String> targets,
            boolean strict) {
        boolean stack = behaviour.has(Rule.SWARM_KEYS_ONLY);
        Findings findings = project.findings();
        environment
                .project()
                .ifPresent(each -> each.requireOwnFiles(findings.variableUse().files()));
        var content = JsonObject.of(Sections.checked(merged, findings));
        var compose =
                new Compose(
                        content,
                        findings.places(),
                        List.of(),
                        behaviour,
                        project.folder(),
                        project.variables()::find,
                        findings.variableUse());
        Map<String, JsonObject> services = compose.section("services");
        if (services.isEmpty()) {
            throw new BeltException.InvalidInput(
                            YamlProblem.MISSING_KEY,
                            String.join(", ", files) + ": no services are defined")
                    .withDetail("define at least one service under services:");
        }
        services.entrySet()
                .removeIf(each ->
                        LayerReader.mayBeTemplate(each.getKey()) && !each.getValue().has("image"));
        if (behaviour.has(Rule.JOBS_FROM_DEPENDENCIES)) {
            DependsOn.makeJobs(services);
        }
        Map<String, JsonObject> inactive = withoutProfiles(project.variables(), services, targets);
        if (strict) {
            services.forEach(
                    (name, service) -> References.checkDependencies(compose, name, service));
        }
        List<String> unsupported = KeySupport.settle(compose, services, findings);
        Map<String, BuildDefinition> builds = new BuildReader(project, compose).read(services);
        var unawaited = new ArrayList<String>();
        services.forEach((name, service) -> ImpliedJob.ifScheduled(compose.place(name), service));
        DependsOn.settle(
                services,
                each -> {
                    if (strict && !each.edit().isEmpty()) {
                        throw new BeltException.InvalidInput(
                                        YamlProblem.BAD_VALUE,
                                        compose.place(each.service()) + ": " + each.text())
                                .withDetail(each.edit());
                    }
                    unawaited.add(each.text());
                });
        var kept = new LinkedHashMap<String, Object>();
        services.forEach((name, service) -> {
            References.check(compose, name, service, findings.unset());
            if (stack && service.text("restart").equals("no")) {
                findings.ignored().add("restart: no");
                service.remove("restart");
            }
            kept.put(name, service.remove("profiles").members());
        });
        content.put(kept, "services");
        // Their values are read when the project is converted, but the reading has to know which
        // names matter.
        Stream.of("secrets", "configs")
                .flatMap(section -> compose.section(section).values().stream())
                .filter(file -> file.has("environment"))
                .forEach(file -> project.variables().findRequired(file.text("environment")));
        var notices = new ArrayList<>(unsupported);
        say(
                notices,
                "the local values of these variables are ignored, because they are stored secrets: ",
                project.variables().stored().overridden());
        say(
                notices,
                stack ? "these keys are ignored in a stack: " : "these keys are ignored: ",
                findings.ignored());
        ComposeOnlyKeys.findHint(findings.ignored()).ifPresent(notices::add);
        if (findings.ignored().contains("build")) {
            notices.add(
                    "the image of a service that sets image: is pulled; to build it instead, set pull_policy: build");
        }
        say(
                notices,
                "skipping services whose profiles are not in COMPOSE_PROFILES: ",
                stack ? inactive.keySet() : Set.of());
        say(
                notices,
                "these variables are not set and default to an empty string: ",
                findings.unset());
        notices.addAll(unawaited);
        if (stack) {
            say(
                    notices,
                    "docker stack deploy would read this differently: ",
                    findings.unlikeStack());
        }
        return compose.withNotices(notices).withBuilds(builds).withInactive(inactive);
    }

    private static void say(List<String> notices, String what, Collection<String> names) {
        if (!names.isEmpty()) {
            notices.add(what + String.join(", ", names));
        }
    }

    /// Removes services whose profiles were not requested.
    private static Map<String, JsonObject> withoutProfiles(
            Variables variables, Map<String, JsonObject> services, List<String> targets) {
        Set<String> asked =
                new HashSet<>(
                        List.of(
                                variables
                                        .find("COMPOSE_PROFILES")
                                        .orElse("")
                                        .strip()
                                        .split("\\s*,\\s*", -1)));
        targets.forEach(name ->
                asked.addAll(services.getOrDefault(name, JsonObject.empty()).texts("profiles")));
        var left = new LinkedHashMap<String, JsonObject>();
        services.forEach((name, service) -> {
            List<String> profiles = service.texts("profiles");
            boolean wanted = asked.contains("*") || profiles.stream().anyMatch(asked::contains);
            if (!profiles.isEmpty() && !wanted) {
                left.put(name, service);
            }
        });
        left.keySet().forEach(services::remove);
        return left;
    }
}
