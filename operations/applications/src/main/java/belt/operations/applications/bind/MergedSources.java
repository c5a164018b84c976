package belt.operations.applications.bind;

import belt.model.BindStatus;
import belt.model.ProjectMount;
import belt.model.Shipment;
import belt.operations.applications.bind.SourceTree.Treatment;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plans the writable sources that each deployment merges into their volumes.
final class MergedSources {
    private final SourceVersions versions;
    private final SourceReader reader;
    private final List<BindPlan.Source> sources;
    private final Set<Path> missing;
    private final Shipment shipment;
    private final List<Bind> binds;
    private final VolumeLayout layout;
    private final BindState state;
    private final Consumer<String> notices;
    private final Set<String> edited = new HashSet<>();

    /// @param sources receives the lines of the plan
    /// @param missing receives the sources to create
    MergedSources(
            SourceVersions versions,
            SourceReader reader,
            List<BindPlan.Source> sources,
            Set<Path> missing) {
        this.versions = versions;
        this.reader = reader;
        this.sources = sources;
        this.missing = missing;
        this.shipment = versions.shipment();
        this.binds = versions.binds();
        this.layout = versions.layout();
        this.state = versions.state();
        this.notices = versions.notices();
    }

    ProjectMount plan(Bind bind, Path root, String volume) {
        String path = bind.relative(root);
        Optional<ProjectMount> deployed = state.findDeployed(volume);
        String description = "data in volume " + volume;
        if (versions.isMissing(root)
                || (deployed.isPresent()
                        && state.deployed(volume)
                                .allMatch(each -> versions.lacks(bind, root, each)))) {
            // Recreating a directory that had files would make the next deployment remove them.
            if (versions.isMissing(root)
                    && deployed.map(each -> each.image().isEmpty()).orElse(!state.exists(volume))) {
                missing.add(root);
            }
            sources.add(
                    new BindPlan.Source(
                            path,
                            description + (state.exists(volume) ? "" : ", starts empty"),
                            null));
            return withoutFiles(bind, volume);
        }
        boolean written =
                state.populated().contains(volume)
                        && state.findStatus(volume).filter(BindStatus::unchanged).isEmpty();
        if (written
                && bind.declared() == null
                && (LocalFiles.isDatabase(root) || !Files.isReadable(root))) {
            notices.accept(
                    "%s is a database or cannot be read, so volume %s keeps its own data"
                            .formatted(path, volume));
            sources.add(new BindPlan.Source(path, description, null));
            return withoutFiles(bind, volume);
        }
        List<Path> declared = layout.declaredIn(binds, root, BindKind.DATA);
        List<Path> replacing = layout.declaredIn(binds, root, BindKind.FILES);
        List<String> files = inVolume(root, replacing);
        Set<Path> dumps = versions.copiedDumps(bind, root, volume);
        BindImage local =
                reader.read(
                        bind,
                        root,
                        false,
                        each ->
                                dumps.contains(each)
                                        ? Treatment.EXCLUDE
                                        : replacing.stream()
                                                        .anyMatch(inner -> inner.startsWith(each))
                                                ? Treatment.INCLUDE
                                                : treatment(
                                                        root,
                                                        each,
                                                        volume,
                                                        declared.contains(each)));
        BindImage image = versions.complete(bind, volume, local);
        List<Path> seeds =
                Stream.concat(declared.stream(), image.seeds().stream())
                        .distinct()
                        .sorted()
                        .toList();
        // Excluding a path does not delete it, so the node must leave its files alone.
        Stream<Path> excluded =
                binds.stream()
                        .flatMap(each -> each.excluded().stream())
                        .filter(each -> each.startsWith(root) && !each.equals(root));
        List<String> data =
                inVolume(
                        root, Stream.concat(seeds.stream(), excluded).distinct().sorted().toList());
        if (versions.hasEditedCopy(volume, image)) {
            edited.add(volume);
        }
        Optional<ProjectMount> unchanged =
                versions.findUnchanged(volume, image)
                        .filter(each -> each.dataPaths().containsAll(data))
                        .or(() ->
                                findVersionWithSeeds(bind, root, volume, image)
                                        .filter(each ->
                                                each.dataPaths().equals(inVolume(root, declared))));

        String version = unchanged.map(ProjectMount::image).orElseGet(image::reference);
        sources.add(
                new BindPlan.Source(
                        path,
                        "files, shipped to volume "
                                + volume
                                + ", which keeps what containers write"
                                + (files.isEmpty()
                                        ? ""
                                        : " unless the same file changes in "
                                                + replacing.stream()
                                                        .map(bind::relative)
                                                        .collect(Collectors.joining(", "))),
                        SourceVersions.upload(image, version)));
        seeds.forEach(each ->
                sources.add(
                        new BindPlan.Source(
                                bind.relative(each), description + ", never overwritten", null)));
        return new ProjectMount(
                volume,
                version,
                false,
                bind.project().toString(),
                unchanged.map(ProjectMount::dataPaths).orElse(data),
                files,
                shipment.forVolume(
                        state.findNewest(volume).map(ProjectMount::sequence).orElse(0L) + 1));
    }

    /// A mount that leaves the volume's content as it is.
    private ProjectMount withoutFiles(Bind bind, String volume) {
        // A deployed seed already leaves it alone, and another form would update the service.
        return state.findDeployed(volume)
                .filter(ProjectMount::seedOnly)
                .orElse(
                        new ProjectMount(
                                        volume,
                                        "",
                                        state.exists(volume)
                                                && state.findDeployed(volume).isEmpty()
                                                && state.findStatus(volume).isEmpty(),
                                        bind.project().toString())
                                .withShipment(shipment));
    }

    /// A local Compose run leaves files that only the container's user can read. They are no obstacle once the volume has its own.
    private Treatment treatment(Path root, Path path, String volume, boolean declaredData) {
        boolean populated = state.populated().contains(volume);
        if (populated && !Files.isSymbolicLink(path) && !Files.isReadable(path)) {
            notices.accept(binds.getFirst().relative(path) + " cannot be read, and is not shipped");
            return Treatment.SEEDED;
        }
        if (!declaredData
                && !(Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                        && LocalFiles.isDatabase(path))) {
            return Treatment.INCLUDE;
        }
        List<String> name = inVolume(root, List.of(path));
        return populated
                        && state.deployed(volume)
                                .anyMatch(each -> each.dataPaths().containsAll(name))
                ? Treatment.SEEDED
                : Treatment.SEED;
    }

    /// The image of a deployed mount without a shipment includes the paths that are seeded once.
    private Optional<ProjectMount> findVersionWithSeeds(
            Bind bind, Path root, String volume, BindImage image) {
        return !image.seeds().isEmpty()
                        && image.seeds().stream().allMatch(Files::isReadable)
                        && state.deployed(volume).anyMatch(each -> each.shipment() == null)
                ? versions.findUnchanged(volume, reader.read(bind, root, false))
                        .filter(each -> state.hasImage().test(each.image()))
                : Optional.empty();
    }

    private static List<String> inVolume(Path root, List<Path> paths) {
        return paths.stream()
                .map(path ->
                        Path.of(ProjectMount.CONTENT).resolve(root.relativize(path)).toString())
                .toList();
    }

    /// Whether another service or a command has since put other files into the volume.
    boolean isSuperseded(ProjectMount own) {
        return edited.contains(own.source())
                || state.findNewest(own.source())
                        .filter(newest ->
                                newest.sequence() > own.sequence()
                                        && !newest.version().equals(own.version()))
                        .isPresent();
    }
}
