package belt.operations.applications.image;

import belt.core.BeltException;
import belt.model.ServiceName;
import belt.model.image.Dockerfile;
import belt.model.image.ImageName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The builds of a compose project and the references between them. As in Compose, a built image is known to the other services by its
/// service's `image`, by its `tags`, and as `PROJECT-SERVICE`.
public final class ProjectBuilds {
    private final String project;
    private final Checkout checkout;
    private final @Nullable DigestCache cache;
    private final Map<String, BuildDefinition> definitions;
    private final Withheld.Files withheld;
    private final VariableFiles variables;
    private final Withheld.Files buildSecrets;
    private final Map<BuildFolder.Selection, BuildFolder> folders = new HashMap<>();
    private final Map<String, BuildSource> sources = new HashMap<>();

    /// The services whose builds are being read, to detect cycles.
    private final List<String> reading = new ArrayList<>();

    /// @param definitions by the services' names in the file
    /// @param cache changes the tags of images with large files, so stacks, which earlier versions may have built, have none
    /// @param checkout the standard one for stacks, for the same reason
    public ProjectBuilds(
            String project,
            Map<String, BuildDefinition> definitions,
            Withheld.Files withheld,
            VariableFiles variables,
            @Nullable DigestCache cache,
            Checkout checkout) {
        this.variables = variables;
        this.checkout = checkout;
        this.cache = cache;
        this.project = project;
        this.definitions = new TreeMap<>(definitions);
        var secrets = new HashSet<Path>();
        Withheld.Files own =
                path -> Optional.of(Withheld.BUILD_SECRET).filter(_ -> secrets.contains(path));
        this.buildSecrets = own;
        this.withheld = path -> own.find(path).or(() -> withheld.find(path));
        for (BuildDefinition definition : definitions.values()) {
            for (Path file : definition.secretFiles().filter(Files::isRegularFile).toList()) {
                try {
                    secrets.add(file.toRealPath());
                } catch (IOException e) {
                    throw definition.unreadable(e);
                }
            }
        }
    }

    /// The build whose result a service runs: its own, or that of the service that builds its image. Reads the contexts.
    ///
    /// @param image as written in the file
    /// @throws BeltException.InvalidInput if a file cannot be read, or builds depend on each other
    public Optional<BuildSource> find(String service, String image) {
        BuildDefinition own = definitions.get(service);
        return own != null && own.deployed()
                ? Optional.of(source(service))
                : findBuilding(image)
                        .map(other -> source(other).forService(ServiceName.of(project, service)));
    }

    private Optional<String> findBuilding(String image) {
        return definitions.keySet().stream().filter(service -> builds(service, image)).findFirst();
    }

    private boolean builds(String service, String image) {
        return Stream.concat(
                        Objects.requireNonNull(definitions.get(service)).names().stream(),
                        Stream.of((project + "-" + service).toLowerCase(Locale.ROOT)))
                .map(ImageName::tagged)
                .anyMatch(ImageName.tagged(image)::equals);
    }

    private BuildSource source(String service) {
        BuildSource source = sources.get(service);
        if (source == null) {
            BuildDefinition definition = Objects.requireNonNull(definitions.get(service));
            if (reading.contains(service)) {
                throw new BeltException.InvalidInput(
                        ImageProblem.SOURCE,
                        definition.place()
                                + ": the builds depend on each other: "
                                + String.join(" -> ", reading)
                                + " -> "
                                + service);
            }
            reading.add(service);
            try {
                source = read(service, definition);
            } catch (IOException e) {
                throw definition.unreadable(e);
            } finally {
                reading.removeLast();
            }
            sources.put(service, source);
        }
        return source;
    }

    private BuildSource read(String service, BuildDefinition definition) throws IOException {
        BuildFile file = BuildFile.read(definition);
        Set<Path> unnamed = unnamedVariableFiles(file.dockerfile());
        var directories = new HashMap<String, BuildFolder>();
        var siblings = new HashMap<String, BuildSource>();
        for (Map.Entry<String, BuildDefinition.Context> context :
                definition.contexts().entrySet()) {
            switch (context.getValue()) {
                case BuildDefinition.Context.Directory(Path path) ->
                        directories.put(
                                context.getKey(),
                                folder(path, path.resolve(BuildFile.IGNORE), Map.of(), unnamed));
                case BuildDefinition.Context.Image(String image) ->
                        findSibling(service, image)
                                .ifPresent(sibling -> siblings.put(context.getKey(), sibling));
                case BuildDefinition.Context.Service(String other) -> {
                    if (!definitions.containsKey(other)) {
                        throw new BeltException.InvalidInput(
                                ImageProblem.SOURCE,
                                definition.place()
                                        + ": the context "
                                        + context.getKey()
                                        + " refers to the service "
                                        + other
                                        + ", which has no build");
                    }
                    siblings.put(context.getKey(), source(other));
                }
            }
        }
        for (String image :
                file.dockerfile()
                        .images(definition.options().args(), definition.options().target())) {
            if (definition.findContext(image).isEmpty()) {
                findSibling(service, image).ifPresent(sibling -> siblings.put(image, sibling));
            }
        }
        String name = ServiceName.of(project, service);
        BuildFolder folder =
                folder(definition.context(), file.ignoreFile(), file.addedFiles(), unnamed);
        Supplier<String> unfilteredTag =
                () -> {
                    try {
                        var whole =
                                new BuildFolder(
                                        new BuildFolder.Selection(
                                                folder.root(),
                                                file.ignoreFile(),
                                                file.addedFiles(),
                                                checkout,
                                                Set.of()),
                                        buildSecrets,
                                        cache);
                        return new BuildSource(
                                        name,
                                        definition,
                                        file,
                                        whole,
                                        directories,
                                        siblings,
                                        List.of())
                                .image()
                                .tag();
                    } catch (IOException e) {
                        throw definition.unreadable(e);
                    }
                };
        List<OmittedDotEnv> omitted =
                folder.omitted().keySet().stream()
                        .filter(each -> folder.omitted().get(each) == Withheld.VARIABLES)
                        .filter(each ->
                                Path.of(each).endsWith(".env") && copies(file.dockerfile(), each))
                        .map(each ->
                                new OmittedDotEnv(
                                        folder.root().resolve(each),
                                        each,
                                        variables.interpolated(),
                                        unfilteredTag))
                        .toList();
        return new BuildSource(name, definition, file, folder, directories, siblings, omitted);
    }

    private static boolean copies(Dockerfile dockerfile, String name) {
        return dockerfile.copiedPaths().stream()
                .map(path -> Path.of("/" + path.text()).normalize().toString().substring(1))
                .anyMatch(path -> path.isEmpty() || DockerIgnore.matcher(path).test(name));
    }

    /// A file that is reached through a link may be named either way.
    private Set<Path> unnamedVariableFiles(Dockerfile dockerfile) throws IOException {
        var all = new HashSet<Path>();
        var named = new HashSet<Path>();
        for (Path file : variables.untracked()) {
            Path real = file.toRealPath();
            all.add(real);
            if (NamedFiles.names(dockerfile, file) || NamedFiles.names(dockerfile, real)) {
                named.add(real);
            }
        }
        all.removeAll(named);
        return all;
    }

    /// A base with the service's own image name comes from its registry.
    private Optional<BuildSource> findSibling(String service, String image) {
        return builds(service, image) ? Optional.empty() : findBuilding(image).map(this::source);
    }

    private BuildFolder folder(
            Path path, Path ignoreFile, Map<String, String> added, Set<Path> unnamed)
            throws IOException {
        var selection =
                new BuildFolder.Selection(path.toRealPath(), ignoreFile, added, checkout, unnamed);
        BuildFolder folder = folders.get(selection);
        if (folder == null) {
            folder = new BuildFolder(selection, withheld, cache);
            folders.put(selection, folder);
        }
        return folder;
    }
}
