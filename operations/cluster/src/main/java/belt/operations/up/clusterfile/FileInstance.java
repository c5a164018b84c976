package belt.operations.up.clusterfile;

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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/// A cluster file together with its variables.
public final class FileInstance {
    private final ClusterTemplate template;
    private final Function<String, Optional<String>> shell;
    private final Set<String> fromShell = new ConcurrentSkipListSet<>();
    private final Set<Path> dotEnvRead = new ConcurrentSkipListSet<>();
    private final List<Path> files;

    /// For the cluster file itself.
    private final FileVariables variables;

    /// Without the `.env` beside the cluster file, since the project reads its own.
    private final FileVariables declared;

    FileInstance(ClusterTemplate template, Function<String, Optional<String>> shell) {
        this.template = template;
        this.shell = shell;
        Layer exported = (name, _) -> findInShell(name).map(value -> value);
        this.files =
                paths(template.find(ClusterFileKeys.ENV_FILE), new FileVariables(List.of(exported)));
        var layers = new ArrayList<Layer>();
        layers.add(exported);
        layers.add(FileVariables.inline(entries(template.find(ClusterFileKeys.VARIABLES))));
        layers.add(
                FileVariables.files(
                        files,
                        () -> Interpolation.readFiles(files, this::findInShell, _ -> Optional.empty(), true)));
        this.declared = new FileVariables(layers);
        if (!replacesDotEnv()) {
            layers.add(FileVariables.files(List.of(), this::readDotEnv));
        }
        this.variables = new FileVariables(layers);
    }

    private Optional<String> findInShell(String name) {
        Optional<String> value = shell.apply(name);
        value.ifPresent(_ -> fromShell.add(name));
        return value;
    }

    private Map<String, String> readDotEnv() {
        Path file = resolve(".env");
        if (!Files.isRegularFile(file)) {
            return Map.of();
        }
        dotEnvRead.add(file);
        return Interpolation.readFiles(List.of(file), this::findInShell, _ -> Optional.empty(), false);
    }

    private boolean replacesDotEnv() {
        return template.find(ClusterFileKeys.ENV_FILE).isPresent();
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
        return YamlTrees.map(node, path, (below, scalar) -> {
            if (!scalar.text().contains("$") || SecretReference.is(below, scalar)) {
                return scalar;
            }
            String filled = Interpolation.fill(scalar, values::findText);
            return filled.equals(scalar.text().replace("$$", "$")) ? scalar.quoted(filled) : scalar.computed(filled);
        });
    }

    public String label() {
        return template.label();
    }

    ClusterTemplate template() {
        return template;
    }

    /// The cluster's name; empty if the key is missing or Pebble generates it.
    public Optional<String> findCluster() {
        return template.find("cluster")
                .map(node -> fill(node, "", variables).read(ClusterFileReader::name));
    }

    /// For a file that is not a template.
    ProjectSettings plainSettings() {
        return new ProjectSettings("", Optional.empty(), List.of(), new Declared());
    }

    public ProjectSettings settings() {
        List<Path> composeFiles = paths(template.find(ClusterFileKeys.COMPOSE_FILES), variables);
        return new ProjectSettings(
                template.find(ClusterFileKeys.PROJECT_NAME)
                        .map(node -> fill(node, "", variables).read(ProjectReader::requireName))
                        .orElse(""),
                paths(template.find("project"), variables).stream()
                        .findFirst()
                        .or(() -> composeFiles.stream().findFirst().map(_ -> resolve("."))),
                composeFiles.isEmpty()
                        ? paths(template.find("stack").or(() -> template.find("compose")), variables)
                        : composeFiles,
                new Declared());
    }

    /// Looks up the credentials under `dns` and `alerts`.
    Optional<String> findCredential(String name) {
        return variables.findText(name);
    }

    /// The same for a file that is not a template, which never reads `.env`.
    Optional<String> findExported(String name) {
        return findInShell(name);
    }

    /// What the file means: a document without variables.
    RenderedFile render() {
        files.stream().filter(Files::notExists).forEach(OperatorFile::text);
        YamlNode root = template.render(variables);
        if (!(root instanceof Mapping top)) {
            return new RenderedFile(root, Set.of());
        }
        
        List<Pair> pairs =
                top.pairs().stream()
                        .filter(pair -> !ClusterFileKeys.SOURCES.contains(pair.name()))
                        .map(pair ->
                                new Pair(
                                        pair.key(),
                                        fill(pair.value(), "." + pair.name(), variables)))
                        .toList();
        return new RenderedFile(new Mapping(top.place(), top.key(), pairs), variables.secrets());
    }

    private final class Declared implements DeclaredVariables {
        @Override
        public Optional<String> find(String name) {
            // The entries of the key variables may refer to .env.
            return entries(template.find(ClusterFileKeys.VARIABLES)).containsKey(name)
                    ? variables.findText(name)
                    : declared.findText(name);
        }

        @Override
        public boolean replacesDotEnv() {
            return FileInstance.this.replacesDotEnv();
        }

        @Override
        public List<Path> sources() {
            var sources = new ArrayList<Path>();
            if (!entries(template.find(ClusterFileKeys.VARIABLES)).isEmpty()) {
                sources.add(Path.of(template.label()).toAbsolutePath());
            }
            sources.addAll(files.reversed());
            sources.addAll(dotEnvRead);
            return sources;
        }

        @Override
        public List<Path> files() {
            return files;
        }

        @Override
        public Set<String> takenFromShell() {
            return fromShell;
        }
    }
}
