package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.Dialect;
import belt.model.Dialect.Rule;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.file.OperatorFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Reads a compose file into its layers, with the services that it extends and the files that it includes.
final class LayerReader {
    private static final List<String> TOP =
            List.of(
                    "services",
                    "networks",
                    "volumes",
                    "secrets",
                    "configs",
                    "name",
                    "version",
                    "include",
                    "models");
    private static final String NAME = "[a-zA-Z0-9._-]+";
    private static final String SERVICES = "services";
    private static final int MAX_DEPTH = 100;
    private static final int MAX_INCLUDES = 1_000;

    /// The files that are being included and the services that are being extended, to find circles.
    private final List<String> open = new ArrayList<>();

    private int includes;

    /// A prepared document.
    ///
    /// @param label its file's name in messages
    /// @param below what the document includes, and what it cancels
    private record Document(Project project, String label, Map<String, YamlNode> top, Layer below) {
        Map<String, YamlNode> section(String name) {
            YamlNode part = top.get(name);
            return part == null || part.isNull() ? Map.of() : part.entries(List.of());
        }
    }

    /// What is included comes first, so that the file can change it.
    List<Layer> read(Project project, String label, List<YamlNode> roots) {
        var layers = new ArrayList<Layer>();
        List<Document> documents = documents(project, label, roots);
        if (documents.size() > 1) {
            project.findings().unlikeStack().add("the second document of " + label);
        }
        for (Document document : documents) {
            YamlNode include = document.top().get("include");
            Map<String, Object> included = new HashMap<>();
            for (YamlNode each : include == null ? List.<YamlNode>of() : include.elements()) {
                Map<String, Object> content = included(project, each);
                included = new Merging(Dialect.COMPOSE, project).files(included, content);
            }
            if (!included.isEmpty()) {
                // a service that extends another takes in its included namesake itself
                List<List<String>> extending =
                        document.section(SERVICES).entrySet().stream()
                                .filter(each -> findParent(each.getValue()).isPresent())
                                .map(each -> List.of(SERVICES, each.getKey()))
                                .toList();
                layers.add(new Layer(included, List.of()).without(new Layer(Map.of(), extending)));
            }
            var below = new Layer(included, document.below().cleared());
            layers.add(
                    new Layer(
                            content(new Document(project, label, document.top(), below)),
                            below.cleared()));
        }
        return layers;
    }

    private static List<YamlNode> parse(Path file) {
        return YamlNode.readAll(file.toString(), OperatorFile.text(file));
    }

    private static List<Document> documents(Project project, String label, List<YamlNode> roots) {
        var documents = new ArrayList<Document>();
        for (YamlNode written : roots) {
            YamlNode prepared = new Preparation(project).document(written);
            if (!prepared.isMapping()) {
                throw prepared.bad(
                        YamlProblem.BAD_VALUE,
                        "a Compose file must be a mapping with keys such as services");
            }
            List<List<String>> cleared = Preparation.cleared(prepared);
            if (!cleared.isEmpty()) {
                project.findings().unlikeStack().add("!reset and !override");
            }
            YamlNode root = Preparation.withoutReset(prepared);
            refuseOldest(root);
            project.variables().stored().check(root);
            if (written instanceof YamlNode.Mapping keys && keys.get(ExtensionKeys.KEY) != null) {
                project.findings()
                        .ignored()
                        .add(ExtensionKeys.KEY + " outside of services and volumes");
            }
            Map<String, YamlNode> top = root.entriesBesides("x-", TOP);
            if (project.dialect().has(Rule.NULL_CLEARS_COMMAND)
                    && top.get(SERVICES) instanceof YamlNode.Mapping services) {
                cleared.addAll(nullCommands(services));
            }
            documents.add(new Document(project, label, top, new Layer(Map.of(), cleared)));
        }
        return documents;
    }

    /// Files of version 1 have no sections.
    private static void refuseOldest(YamlNode root) {
        root.entries(List.of())
                .forEach((name, part) -> {
                    boolean service =
                            !TOP.contains(name)
                                    && !name.startsWith("x-")
                                    && part.isMapping()
                                    && (part.entries(List.of()).containsKey("image")
                                            || part.entries(List.of()).containsKey("build"));
                    if (service) {
                        throw part.bad(
                                        YamlProblem.UNKNOWN_KEY,
                                        "the service " + name + " is defined outside of services")
                                .withDetail("add services: above it, and indent it by two spaces");
                    }
                });
    }

    private Map<String, Object> content(Document document) {
        var content = new LinkedHashMap<String, Object>();
        head(document, content);
        content.put(
                SERVICES,
                entries(document, SERVICES, (name, part) -> service(document, name, part)));
        for (String section : Sections.NAMES) {
            content.put(
                    section,
                    entries(
                            document,
                            section,
                            (name, part) -> {
                                document.project()
                                        .findings()
                                        .places()
                                        .put(Compose.path(section, name), part.where());
                                LocatedService.locate(
                                        Compose.path(section, name) + "/",
                                        part,
                                        document.project().findings().places());
                                return Sections.read(document.project(), section, part);
                            }));
        }
        content.values().removeIf(Map.of()::equals);
        return content;
    }

    /// Within a section `x-` begins a name like any other. But such an entry may be there only for its anchor, and is left out if it
    /// cannot stand by itself.
    static boolean mayBeTemplate(String name) {
        return name.startsWith("x-");
    }

    private static Map<String, Object> entries(
            Document document, String section, BiFunction<String, YamlNode, Object> reader) {
        var entries = new LinkedHashMap<String, Object>();
        document.section(section)
                .forEach((name, part) -> {
                    try {
                        entries.put(name(name, part), reader.apply(name, part));
                    } catch (BeltException.InvalidInput e) {
                        if (!mayBeTemplate(name)
                                || part.isMapping()
                                        && part.entries(List.of()).containsKey("image")) {
                            throw e;
                        }
                    }
                });
        return entries;
    }

    private static void head(Document document, Map<String, Object> content) {
        YamlNode version = document.top().get("version");
        if (version != null && !version.text().matches("[23](\\.[0-9]+)?")) {
            throw version.bad(
                    YamlProblem.BAD_VALUE,
                    "unsupported version '" + version.text() + "': use 2 to 3.13, or omit it");
        }
        if (document.top().containsKey("models")) {
            document.project().findings().ignored().add("models");
        }
        YamlNode name = document.top().get("name");
        if (name != null && !name.isNull() && !name.text().isEmpty()) {
            content.put(
                    "name",
                    name(
                            document.project().dialect().has(Rule.NORMALIZED_NAME)
                                            && !name.text().matches(NAME)
                                    ? ComposeFiles.normalize(name.text())
                                    : name.text(),
                            name));
        }
    }

    private static String name(String name, YamlNode part) {
        if (!name.matches(NAME)) {
            throw part.bad(
                    YamlProblem.BAD_VALUE,
                    "invalid name '" + name + "': use letters, digits, . _ and -");
        }
        return name;
    }

    private static Optional<YamlNode> findParent(YamlNode service) {
        return Optional.ofNullable(
                        service.isMapping() ? service.entries(List.of()).get("extends") : null)
                .filter(parent -> !parent.isNull());
    }

    private static Map<String, Object> includedService(Document document, String name) {
        return Layer.copy(
                Layer.copy(document.below().without(document.below()).content().get(SERVICES))
                        .get(name));
    }

    /// A service, laid over the one that it extends, with its included namesake between them.
    private Map<String, Object> service(Document document, String name, YamlNode part) {
        YamlNode parent = findParent(part).orElse(null);
        Map<String, Object> base = Map.of();
        if (parent != null) {
            enter(document.label() + " " + name, parent);
            try {
                base =
                        new Merging(Dialect.COMPOSE, document.project())
                                .service(
                                        extended(document, parent),
                                        includedService(document, name));
            } finally {
                open.removeLast();
            }
        }
        Map<String, Object> own = new ServiceReader(document.project()).read(name, part);
        var tags = new Layer(own, document.below().clearedIn(SERVICES, name));
        return base.isEmpty()
                ? own
                : withoutRepeats(
                        new Merging(Dialect.COMPOSE, document.project())
                                .service(new Layer(base, List.of()).without(tags).content(), own));
    }

    /// A service may say again what the one that it extends says.
    private static Map<String, Object> withoutRepeats(Map<String, Object> service) {
        for (String key : List.of("ports", "secrets", "configs")) {
            if (service.get(key) instanceof List<?> list) {
                // of two entries for one target the later counts; Compose does not add a config
                // that is there already
                service.put(
                        key,
                        key.equals("secrets")
                                ? list.reversed().stream().distinct().toList().reversed()
                                : list.stream().distinct().toList());
            }
        }
        return service;
    }

    private Map<String, Object> extended(Document document, YamlNode parent) {
        Map<String, YamlNode> keys =
                parent.isMapping()
                        ? parent.entries(List.of("service", "file"))
                        : Map.of("service", parent);
        String name = parent.require(keys, "service").text();
        Document source = document;
        YamlNode file = keys.get("file");
        if (file != null) {
            Path path = existing(document.project(), file);
            source =
                    documents(
                                    document.project().at(path.resolveSibling("")),
                                    path.toString(),
                                    parse(path))
                            .getFirst();
        }
        Map<String, YamlNode> services = source.section(SERVICES);
        YamlNode part = services.get(name);
        Map<String, Object> included =
                part != null && findParent(part).isPresent()
                        ? Map.of()
                        : includedService(source, name);
        if (part == null && included.isEmpty()) {
            String hint = Nearest.hint(name, services.keySet());
            BeltException problem =
                    parent.bad(
                            ComposeProblem.UNDEFINED,
                            source.label() + " has no service " + name + " to extend");
            throw hint.isEmpty() ? problem : problem.withDetail(hint);
        }
        return part == null
                ? included
                : new Merging(Dialect.COMPOSE, source.project())
                        .service(included, service(source, name, part));
    }

    /// The sections of a project of its own: it has variables that the file which includes it has not.
    private Map<String, Object> included(Project outer, YamlNode part) {
        if (++includes > MAX_INCLUDES) {
            throw part.bad(
                    YamlProblem.BAD_VALUE, "more than " + MAX_INCLUDES + " files are included");
        }
        Map<String, YamlNode> keys =
                part.isMapping()
                        ? part.entries(List.of("path", "project_directory", "env_file"))
                        : Map.of("path", part);
        List<Path> files = paths(outer, keys, "path");
        if (files.isEmpty()) {
            throw part.bad(YamlProblem.MISSING_KEY, "the key path is missing");
        }
        Path folder =
                Stream.concat(
                                paths(outer, keys, "project_directory").stream(),
                                Stream.of(files.getFirst().resolveSibling("")))
                        .findFirst()
                        .orElseThrow();
        Project project = outer.within(folder, paths(outer, keys, "env_file"));
        var layers = new ArrayList<Layer>();
        for (Path file : files) {
            enter(file.toString(), part);
            layers.addAll(read(project, file.toString(), parse(file)));
            open.removeLast();
        }
        Map<String, Object> content =
                Layer.copy(
                        new Merging(Dialect.COMPOSE, project)
                                .merged(layers, new ServiceMeaning(project)::withOwnValues));
        content.remove("name");
        return content;
    }

    private static List<Path> paths(Project project, Map<String, YamlNode> keys, String key) {
        YamlNode part = keys.get(key);
        return part == null
                ? List.of()
                : part.elements().stream().map(each -> existing(project, each)).toList();
    }

    private static Path existing(Project project, YamlNode part) {
        if (part.text().matches("[a-z]+://.*|git@.*")) {
            throw part.bad(
                            ComposeProblem.UNSUPPORTED,
                            "only local files can be included or extended")
                    .withDetail("download the file and specify its path");
        }
        Path path = part.read(project::resolve);
        if (!Files.exists(path)) {
            throw part.bad(FileProblem.UNREADABLE, path + " does not exist");
        }
        return path;
    }

    private void enter(String what, YamlNode part) {
        if (open.contains(what) || open.size() >= MAX_DEPTH) {
            throw part.bad(
                    YamlProblem.BAD_VALUE,
                    open.contains(what)
                            ? "circular reference: "
                                    + String.join(
                                            " → ", open.subList(open.indexOf(what), open.size()))
                                    + " → "
                                    + what
                            : "extends and include are nested deeper than "
                                    + MAX_DEPTH
                                    + " levels");
        }
        open.add(what);
    }

    /// For `docker compose` a command without a value gives the image's own back.
    private static List<List<String>> nullCommands(YamlNode services) {
        var paths = new ArrayList<List<String>>();
        services.entries(List.of())
                .forEach((name, part) -> {
                    for (String key : List.of("command", "entrypoint")) {
                        if (part instanceof YamlNode.Mapping keys
                                && Optional.ofNullable(keys.get(key))
                                        .filter(YamlNode::isNull)
                                        .isPresent()) {
                            paths.add(List.of(SERVICES, name, key));
                        }
                    }
                });
        return paths;
    }
}
