package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlNode.Pair;
import belt.core.yaml.YamlProblem;
import belt.operations.applications.compose.Interpolation;
import belt.operations.applications.compose.ProjectReader;
import belt.operations.up.clusterfile.FileVariables.Layer;
import belt.operations.workspace.file.OperatorFile;
import belt.operations.workspace.invocation.DeclaredVariables;
import belt.operations.workspace.invocation.ProjectSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A cluster file together with its variables, for one of its environments if it has any. Files are read only when a variable is needed.
public final class FileInstance {
    /// Holds the name of the environment.
    private static final String NAME_VARIABLE = "BELT_ENVIRONMENT";

    /// They describe the operator's computer, so every environment gets them from the shell.
    private static final Set<String> LOCAL = Set.of("HOME", "PWD");

    private final ClusterTemplate template;
    private final String environment;
    private final Function<String, Optional<String>> shell;
    private final Set<String> fromShell = new ConcurrentSkipListSet<>();
    private final Set<String> overridden = new ConcurrentSkipListSet<>();

    private final Set<Path> dotEnvRead = new ConcurrentSkipListSet<>();
    private final Layer ownName;
    private final Layer ownInline;
    private final Layer ownFiles;

    private final Layer exported;

    /// What all environments have: the variables and files at the top of the cluster file.
    private final List<Layer> common;

    private final FileVariables variables;

    /// Without the `.env` beside the cluster file, since the project reads its own.
    private final FileVariables declared;

    /// For the paths under `env_file`, and for names that must be known even if those files are missing.
    private final FileVariables fileless;

    /// @param environment empty for a file without environments
    FileInstance(
            ClusterTemplate template,
            String environment,
            Function<String, Optional<String>> shell) {
        this.template = template;
        this.environment = environment;
        this.shell = shell;
        this.ownName =
                (name, _) ->
                        name.equals(NAME_VARIABLE) && !environment.isEmpty()
                                ? Optional.of(environment)
                                : Optional.empty();
        this.ownInline = overriding(FileVariables.inline(entries(own(ClusterFileKeys.VARIABLES))));
        Layer inline = FileVariables.inline(entries(template.find(ClusterFileKeys.VARIABLES)));
        this.exported = (name, _) -> findAccepted(name).map(value -> value);
        this.fileless = new FileVariables(List.of(ownName, ownInline, exported, inline));
        this.ownFiles = overriding(FileVariables.files(this::ownPaths));
        Layer files = FileVariables.files(this::commonPaths);
        this.declared =
                new FileVariables(List.of(ownName, ownInline, ownFiles, exported, inline, files));
        this.common = List.of(inline, files, FileVariables.lazy(this::readDotEnv));
        this.variables = over(ownName, ownInline, ownFiles, exported);
    }

    private FileVariables over(Layer... first) {
        return new FileVariables(Stream.concat(Stream.of(first), common.stream()).toList());
    }

    /// A shell may still have the values of another environment, so they lose.
    private Layer overriding(Layer layer) {
        return (name, all) -> {
            Optional<Object> value = layer.find(name, all);
            if (value.isPresent()
                    && shell.apply(name).filter(other -> !other.equals(value.get())).isPresent()) {
                overridden.add(name);
            }
            return value;
        };
    }

    /// A shell may still have the values of another environment, whose names belt cannot know, so an environment takes only what it asks for.
    private Optional<String> findAccepted(String name) {
        if (environment.isEmpty() || LOCAL.contains(name) || asksFor(name)) {
            return findExported(name);
        }
        if (shell.apply(name).isPresent()) {
            template.warn(
                    "environment %s ignores the shell's %s; to use it, add %2$s: ${%2$s} under variables"
                            .formatted(environment, name));
        }
        return Optional.empty();
    }

    /// Whether an entry under `variables` refers to its own name, or has no value.
    private boolean asksFor(String name) {
        Pattern reference = Pattern.compile("\\$\\{?" + Pattern.quote(name) + "\\b");
        return Stream.of(own(ClusterFileKeys.VARIABLES), template.find(ClusterFileKeys.VARIABLES))
                .flatMap(each -> Stream.ofNullable(entries(each).get(name)))
                .anyMatch(entry ->
                        entry.isNull()
                                || (entry instanceof YamlNode.Scalar scalar
                                        && reference
                                                .matcher(scalar.text().replace("$$", ""))
                                                .find()));
    }

    /// Looks a variable up in the shell alone, as a file that is not a template does.
    Optional<String> findExported(String name) {
        Optional<String> value = shell.apply(name);
        value.ifPresent(_ -> fromShell.add(name));
        return value;
    }

    private List<Path> ownPaths() {
        return paths(own(ClusterFileKeys.ENV_FILE), fileless);
    }

    private List<Path> commonPaths() {
        return paths(template.find(ClusterFileKeys.ENV_FILE), fileless);
    }

    private Map<String, String> readDotEnv() {
        Path file = resolve(".env");
        if (replacesDotEnv() || !Files.isRegularFile(file)) {
            return Map.of();
        }
        dotEnvRead.add(file);
        return Interpolation.readDotEnv(file, this::findExported);
    }

    private boolean replacesDotEnv() {
        return !environment.isEmpty() || template.find(ClusterFileKeys.ENV_FILE).isPresent();
    }

    private static Map<String, YamlNode> entries(Optional<YamlNode> variables) {
        return variables
                .filter(node -> !node.isNull())
                .map(node -> node.entries(List.of()))
                .orElse(Map.of());
    }

    private List<Path> paths(Optional<YamlNode> list, FileVariables values) {
        return list.stream()
                .flatMap(node -> fill(node, "", values).elements().stream())
                .map(each -> each.read(this::resolve))
                .toList();
    }

    private Path resolve(String path) {
        if (path.isBlank()) {
            throw new IllegalArgumentException("expected a path");
        }
        return Path.of(template.label()).toAbsolutePath().resolveSibling(path).normalize();
    }

    private static YamlNode fill(YamlNode node, String path, FileVariables values) {
        return YamlTrees.map(
                node,
                path,
                (below, scalar) -> {
                    if (!scalar.text().contains("$") || SecretReference.is(below, scalar)) {
                        return scalar;
                    }
                    String filled = Interpolation.fill(scalar, values::findText);
                    return filled.equals(scalar.text().replace("$$", "$"))
                            ? scalar.quoted(filled)
                            : scalar.computed(filled);
                });
    }

    public String label() {
        return template.label();
    }

    /// Empty for a file without environments.
    public String environment() {
        return environment;
    }

    ClusterTemplate template() {
        return template;
    }

    /// The environment's entry in the file.
    YamlNode entry() {
        return template.findEnvironment(environment).orElseGet(template::written);
    }

    private Optional<YamlNode> own(String key) {
        return template.findEnvironment(environment)
                .flatMap(entry -> ClusterTemplate.find(entry, key));
    }

    /// A key of the environment, or else of the file, before interpolation.
    Optional<YamlNode> key(String key) {
        return own(key).or(() -> template.find(key));
    }

    Optional<YamlNode> findOwnVariable(String name) {
        return Optional.ofNullable(entries(own(ClusterFileKeys.VARIABLES)).get(name));
    }

    /// For the names of the cluster and the project.
    private FileVariables naming() {
        return environment.isEmpty() ? variables : fileless;
    }

    /// The cluster's name; empty if the key is missing.
    public Optional<String> findCluster() {
        return key("cluster").map(node -> fill(node, "", naming()).read(ClusterFileReader::name));
    }

    public String requireCluster() {
        return findCluster()
                .orElseThrow(
                        () -> entry().bad(YamlProblem.MISSING_KEY, "the key cluster is missing"));
    }

    /// Whether it is known to use a cluster. The name of one that is not selected may depend on a variable that is unset.
    public boolean isOn(String cluster) {
        return findResolved(this::findCluster).equals(Optional.of(cluster));
    }

    private Optional<String> projectName() {
        return key(ClusterFileKeys.PROJECT_NAME)
                .map(node -> fill(node, "", naming()).read(ProjectReader::requireName));
    }

    /// Empty also if it depends on a variable that is unset.
    public Optional<String> findProjectName() {
        return findResolved(this::projectName);
    }

    private static <T> Optional<T> findResolved(Supplier<Optional<T>> value) {
        try {
            return value.get();
        } catch (BeltException.InvalidInput _) {
            return Optional.empty();
        }
    }

    private ClusterSharing sharing() {
        String cluster = environment.isEmpty() ? "" : requireCluster();
        var sharing =
                new ClusterSharing(
                        cluster,
                        template.instances().stream().filter(each -> each.isOn(cluster)).toList());
        sharing.check();
        return sharing;
    }

    /// For a file that is not a template.
    ProjectSettings plainSettings() {
        return new ProjectSettings(
                "", Map.of(), "", Optional.empty(), List.of(), new Declared(variables, declared));
    }

    /// The other environments on its cluster, each with its project name, which is empty if it is not known.
    public Map<String, String> neighbors() {
        var neighbors = new LinkedHashMap<String, String>();
        sharing()
                .members()
                .forEach(
                        each -> neighbors.put(each.environment, each.findProjectName().orElse("")));
        neighbors.remove(environment);
        return neighbors;
    }

    public ProjectSettings settings() {
        List<Path> composeFiles = paths(key(ClusterFileKeys.COMPOSE_FILES), variables);
        return new ProjectSettings(
                environment,
                neighbors(),
                projectName().orElse(""),
                paths(key("project"), variables).stream()
                        .findFirst()
                        .or(() -> composeFiles.stream().findFirst().map(_ -> resolve("."))),
                composeFiles.isEmpty()
                        ? paths(key("stack").or(() -> key("compose")), variables)
                        : composeFiles,
                new Declared(variables, declared));
    }

    /// What the file means: a document without variables and environments.
    ClusterFile.Source render() {
        Stream.concat(ownPaths().stream(), commonPaths().stream())
                .filter(Files::notExists)
                .forEach(OperatorFile::text);
        ClusterSharing sharing = sharing();
        Layer own =
                sharing.isShared()
                        ? sharing.commonVariables(ownInline, List.of(ownName, ownFiles))
                        : (name, all) ->
                                ownName.find(name, all)
                                        .or(() -> ownInline.find(name, all))
                                        .or(() -> ownFiles.find(name, all));
        FileVariables forCluster = sharing.isShared() ? over(own, exported) : variables;
        if (sharing.isShared()) {
            // The choice of the common files must not depend on the environment either.
            paths(template.find(ClusterFileKeys.ENV_FILE), forCluster);
        }
        YamlNode root = template.render(forCluster);
        if (root instanceof Mapping top) {
            root = new Mapping(top.place(), top.key(), resolved(top, forCluster));
        }
        return new ClusterFile.Source(
                settings(),
                forCluster::findText,
                new RenderedFile(root, forCluster.secrets()),
                true);
    }

    /// A key of the environment replaces the same key from the top.
    private List<Pair> resolved(Mapping top, FileVariables forCluster) {
        List<Pair> own =
                entry() instanceof Mapping mapping && !environment.isEmpty()
                        ? mapping.pairs()
                        : List.of();
        return Stream.concat(
                        top.pairs().stream().filter(pair -> own(pair.name()).isEmpty()),
                        own.stream())
                .filter(pair ->
                        !ClusterFileKeys.SOURCES.contains(pair.name())
                                && !pair.name().startsWith("x-"))
                .map(pair -> {
                    FileVariables values =
                            switch (pair.name()) {
                                case "cluster", ClusterFileKeys.PROJECT_NAME -> naming();
                                default ->
                                        ClusterFileKeys.describesCluster(pair.name())
                                                ? forCluster
                                                : variables;
                            };
                    return new Pair(pair.key(), fill(pair.value(), "." + pair.name(), values));
                })
                .toList();
    }

    private final class Declared implements DeclaredVariables {
        private final FileVariables withDotEnv;
        private final FileVariables withoutDotEnv;

        Declared(FileVariables withDotEnv, FileVariables withoutDotEnv) {
            this.withDotEnv = withDotEnv;
            this.withoutDotEnv = withoutDotEnv;
        }

        @Override
        public DeclaredVariables replacing(Function<String, Optional<String>> replaced) {
            return new Declared(withDotEnv.replacing(replaced), withoutDotEnv.replacing(replaced));
        }

        @Override
        public Optional<String> find(String name) {
            // The entries of the key variables may refer to .env.
            return entries(template.find(ClusterFileKeys.VARIABLES)).containsKey(name)
                    ? withDotEnv.findText(name)
                    : withoutDotEnv.findText(name);
        }

        @Override
        public boolean replacesDotEnv() {
            return FileInstance.this.replacesDotEnv();
        }

        @Override
        public List<Path> sources() {
            Path self = Path.of(template.label()).toAbsolutePath();
            var sources = new ArrayList<Path>();
            if (!entries(own(ClusterFileKeys.VARIABLES)).isEmpty()) {
                sources.add(self);
            }
            sources.addAll(ownPaths().reversed());
            if (!entries(template.find(ClusterFileKeys.VARIABLES)).isEmpty()) {
                sources.add(self);
            }
            sources.addAll(commonPaths().reversed());
            sources.addAll(dotEnvRead);
            return sources;
        }

        @Override
        public List<Path> files() {
            return allPaths();
        }

        @Override
        public Map<Path, String> foreignFiles() {
            var foreign = new HashMap<Path, String>();
            for (FileInstance other : template.instances()) {
                findResolved(() -> Optional.of(other.allPaths()))
                        .ifPresent(files ->
                                files.forEach(file ->
                                        foreign.put(
                                                ProjectSettings.real(file), other.environment)));
            }
            allPaths().forEach(file -> foreign.remove(ProjectSettings.real(file)));
            return foreign;
        }

        @Override
        public Set<String> takenFromShell() {
            return fromShell;
        }

        @Override
        public List<String> overriddenInShell() {
            return overridden.stream().filter(name -> !fromShell.contains(name)).toList();
        }
    }

    private List<Path> allPaths() {
        return Stream.concat(ownPaths().stream(), commonPaths().stream()).toList();
    }
}
