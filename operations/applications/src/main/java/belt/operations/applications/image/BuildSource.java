package belt.operations.applications.image;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.core.json.Json;
import belt.model.image.BuildOptions;
import belt.model.image.ClusterImage;
import belt.model.image.Dockerfile;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Everything that an image is built from. The tag of its name is a digest of all that, so the name says whether it was built before.
public final class BuildSource {
    private final BuildDefinition definition;
    private final BuildFile file;
    private final BuildFolder folder;
    private final Map<String, BuildFolder> directories;
    private final Map<String, BuildSource> siblings;
    private final List<OmittedDotEnv> omittedDotEnvs;
    private final ClusterImage image;

    /// @param service its name in the cluster
    /// @param directories the additional contexts with files, by name
    /// @param siblings the builds of other services, by the names that the Dockerfile uses for them
    BuildSource(
            String service,
            BuildDefinition definition,
            BuildFile file,
            BuildFolder folder,
            Map<String, BuildFolder> directories,
            Map<String, BuildSource> siblings,
            List<OmittedDotEnv> omittedDotEnvs) {
        this.omittedDotEnvs = List.copyOf(omittedDotEnvs);
        this.definition = definition;
        this.file = file;
        this.folder = folder;
        this.directories = new TreeMap<>(directories);
        this.siblings = new TreeMap<>(siblings);
        this.image =
                new ClusterImage(
                        repository(service),
                        tag(List.of(folder.digest(), settings(), architectures())),
                        "");
    }

    /// The same build for another service.
    BuildSource forService(String service) {
        return new BuildSource(
                service, definition, file, folder, directories, siblings, omittedDotEnvs);
    }

    BuildSource withOptions(UnaryOperator<BuildOptions> change) {
        return new BuildSource(
                image.repository(),
                definition.withOptions(change.apply(definition.options())),
                file,
                folder,
                directories,
                siblings,
                omittedDotEnvs);
    }

    /// Whether both come from the same `build` section, as when a service uses the image that another one builds.
    public boolean hasSameDefinition(BuildSource other) {
        return definition.equals(other.definition);
    }

    /// Images have stricter names than services.
    static String repository(String service) {
        String name =
                service.toLowerCase(Locale.ROOT)
                        .replaceAll("[._-]{2,}", "-")
                        .replaceAll("^[._-]|[._-]$", "");
        return name.isEmpty() ? "image" : name;
    }

    private static String tag(List<?> inputs) {
        return Sha256.ofText(Json.compact(inputs)).substring(0, ClusterImage.BUILD_TAG_DIGITS);
    }

    /// Unused settings are left out, so that images built by earlier versions keep their names. The values of secrets never count.
    private Map<String, String> settings() {
        var settings = new TreeMap<>(definition.options().parameters(file.pathInContext()));
        settings.put(
                ClusterImage.BASES,
                file.dockerfile().images(definition.options().args()).stream()
                        .filter(base -> ClusterImage.find(base).isPresent())
                        .collect(Collectors.joining(",")));
        contextImages().forEach((name, reference) -> settings.put("context:" + name, reference));
        directories.forEach(
                (name, directory) -> settings.put("context:" + name, directory.digest()));
        siblings.forEach((name, sibling) -> settings.put("context:" + name, sibling.image.tag()));
        settings.put("secrets", String.join(",", new TreeSet<>(definition.secrets().keySet())));
        settings.put("extrahosts", String.join(",", definition.extraHosts()));
        // Earlier versions may have built these files wrongly, so their images must not be reused.
        if (!file.dockerfile().buildKitFeatures().isEmpty()
                || !file.dockerfile().platformArguments().isEmpty()) {
            settings.put("version", "2");
        }
        settings.values().removeIf(String::isEmpty);
        return settings;
    }

    /// The name that follows from the project's files alone. Not pinned.
    public ClusterImage image() {
        return image;
    }

    /// The name under which the cluster keeps the result. It also covers base images that the cluster keeps, so a new push causes a build.
    ///
    /// @param digests those of the cluster's images, by name
    ClusterImage storedImage(UnaryOperator<String> digests) {
        List<String> current = clusterBases().stream().map(digests).toList();
        return current.isEmpty()
                ? image
                : new ClusterImage(image.repository(), tag(List.of(image.tag(), current)), "");
    }

    /// The names of the cluster's images that it uses without a digest.
    List<String> clusterBases() {
        return bases().stream()
                .flatMap(base -> ClusterImage.find(base).stream())
                .filter(base -> base.digest().isEmpty())
                .map(ClusterImage::name)
                .toList();
    }

    /// The images that it needs and that the project does not build, including those of the builds that it depends on.
    public List<String> bases() {
        return Stream.of(
                        externalImages().values().stream(),
                        file.dockerfile().findFrontend().stream(),
                        siblings.values().stream().flatMap(sibling -> sibling.bases().stream()))
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    /// The images that any stage uses and that the project does not build, by their names in the Dockerfile. The classic builder also runs
    /// stages that the target does not need.
    Map<String, String> externalImages() {
        var images = new TreeMap<>(contextImages());
        file.dockerfile().images(definition.options().args()).stream()
                .filter(name ->
                        !siblings.containsKey(name) && definition.findContext(name).isEmpty())
                .forEach(name -> images.put(name, name));
        return images;
    }

    /// This build, preceded by those that it depends on.
    ///
    /// @param needed a build that is not needed is left out with its dependencies
    public List<BuildSource> inBuildOrder(Predicate<BuildSource> needed) {
        return needed.test(this)
                ? Stream.concat(
                                siblings.values().stream()
                                        .flatMap(sibling -> sibling.inBuildOrder(needed).stream()),
                                Stream.of(this))
                        .distinct()
                        .toList()
                : List.of();
    }

    /// The additional contexts that are images, sorted by name.
    Map<String, String> contextImages() {
        var images = new TreeMap<String, String>();
        definition
                .contexts()
                .forEach((name, context) -> {
                    if (context instanceof BuildDefinition.Context.Image(String reference)
                            && !siblings.containsKey(name)) {
                        images.put(name, reference);
                    }
                });
        return images;
    }

    /// Why the classic builder cannot build it, each reason with its file and line; empty if it can.
    public List<String> buildKitReasons() {
        var reasons = new ArrayList<String>();
        if (!definition.contexts().isEmpty()) {
            reasons.add(definition.place() + ": additional_contexts");
        }
        if (!definition.extraHosts().isEmpty()) {
            reasons.add(definition.place() + ": extra_hosts");
        }
        file.dockerfile()
                .buildKitFeatures()
                .forEach(each -> reasons.add(file.describe(each.line(), each.text())));
        return reasons;
    }

    public List<OmittedDotEnv> omittedDotEnvs() {
        return omittedDotEnvs;
    }

    /// Warns about files that the build will not see.
    ///
    /// @throws BeltException.InvalidInput if a secret cannot be read, or the Dockerfile copies a withheld file by name
    public void checkFiles(Reporter out) {
        definition.readSecrets();
        requireCopiedFiles();
        notices().forEach(out::warnOnce);
    }

    void requireCopiedFiles() {
        for (Dockerfile.Occurrence path :
                file.dockerfile()
                        .copiedPaths(definition.options().args(), definition.options().target())) {
            String name = folder.findOmittedSource(path.text()).orElse(null);
            Withheld kind = name == null ? null : folder.omitted().get(name);
            if (kind != null) {
                throw new BeltException.InvalidInput(
                                ImageProblem.WITHHELD,
                                file.describe(
                                        path.line(),
                                        "cannot copy %s: %s is %s, which is excluded from the build context"
                                                .formatted(path.text(), name, kind)))
                        .withDetail(
                                switch (kind) {
                                    case BUILD_SECRET ->
                                            "read it with RUN --mount=type=secret instead";
                                    case OTHER_ENVIRONMENT ->
                                            "pass the values with env_file or build arguments instead";
                                    default ->
                                            "to put it into the image anyway, add the line !%s to %s"
                                                    .formatted(name, file.ignoreFile());
                                });
            }
        }
    }

    /// Files that exist on this machine, but that the builder does not see.
    List<String> notices() {
        var notices = new ArrayList<String>();
        for (Dockerfile.Occurrence path : file.dockerfile().copiedPaths()) {
            folder.findEscapingLink(path.text())
                    .ifPresent(link ->
                            notices.add(
                                    file.describe(
                                            path.line(),
                                            folder.root().resolve(link.path())
                                                    + " is a link to "
                                                    + link.content()
                                                    + ", which is outside the build context")));
        }
        Stream.concat(Stream.of(folder), directories.values().stream())
                .forEach(each -> notices.addAll(omissions(each)));
        return notices;
    }

    /// A directory of nightly dumps gets one line.
    private static List<String> omissions(BuildFolder folder) {
        var lines = new ArrayList<String>();
        var dumps = new ArrayList<Path>();
        folder.omitted()
                .forEach((name, kind) -> {
                    Path path = folder.root().resolve(name);
                    if (kind == Withheld.DUMP) {
                        dumps.add(path);
                    } else if (kind == Withheld.VARIABLES) {
                        lines.add(
                                "%s is %s, and is excluded from the build context. If the build or the application reads it, add the line !%s to .dockerignore"
                                        .formatted(path, kind, name));
                    } else {
                        lines.add(path + " is " + kind + " and is excluded from the build context");
                    }
                });
        if (!dumps.isEmpty()) {
            lines.add(
                    "dumps are excluded from the build context unless Git tracks them: "
                            + Risks.named(dumps.stream().map(Path::toString).toList()));
        }
        return lines;
    }

    /// Those that the file allows, as images name them; empty for any.
    List<String> architectures() {
        return definition.platforms().stream()
                .map(each ->
                        ClusterImage.architecture(
                                each.replaceFirst("^linux/", "").replaceFirst("/.*", "")))
                .toList();
    }

    BuildDefinition definition() {
        return definition;
    }

    BuildFile file() {
        return file;
    }

    BuildFolder folder() {
        return folder;
    }

    Map<String, BuildFolder> directories() {
        return directories;
    }

    Map<String, BuildSource> siblings() {
        return siblings;
    }
}
