package belt.operations.applications.bind;

import belt.core.ShellWords;
import belt.model.BindStatus;
import belt.model.DatabaseFiles;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.Shipment;
import belt.operations.applications.bind.SourceTree.Treatment;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides what a deployment ships for each source, and reads each source at most once.
final class BindContents {
    private final Shipment shipment;
    private final SourceReader reader;
    private final List<Bind> binds;
    private final VolumeLayout layout;
    private final BindState state;
    private final Consumer<String> notices;
    private final Map<Path, ProjectMount> mounts = new HashMap<>();
    private final List<BindPlan.Source> sources = new ArrayList<>();
    private final Set<Path> missing = new TreeSet<>();
    private final boolean format1 = Format1Binds.find().isPresent();

    BindContents(
            Shipment shipment,
            Map<String, ServiceSpec> services,
            List<Bind> binds,
            VolumeLayout layout,
            BindState state,
            Consumer<String> notices) {
        this.shipment = shipment;
        this.reader = new SourceReader(shipment.project(), services, binds, layout, notices);
        this.binds = binds;
        this.layout = layout;
        this.state = state;
        this.notices = notices;
    }

    List<BindPlan.Source> sources() {
        return List.copyOf(sources);
    }

    /// The missing sources that can be created without changing the version of an enclosing source.
    List<Path> missingDirectories() {
        return missing.stream()
                .filter(path ->
                        mounts.keySet().stream()
                                .filter(outer -> path.startsWith(outer) && !path.equals(outer))
                                .allMatch(outer ->
                                        layout.below(outer).contains(path)
                                                && Files.exists(path.resolveSibling("."))))
                .toList();
    }

    Stream<Path> hiddenIn(Bind bind) {
        return reader.hiddenIn(bind);
    }

    ProjectMount readOnly(Bind bind) {
        return mounts.computeIfAbsent(bind.source(), root -> readOnly(bind, root));
    }

    private ProjectMount readOnly(Bind bind, Path root) {
        String path = bind.relative(root);
        BindImage image = reader.read(bind, root, false);
        ProjectMount mount =
                findUnchanged(path, image)
                        .orElseGet(() -> {
                            List<String> untracked = UntrackedFiles.among(root, image.files());
                            return new ProjectMount(
                                            path,
                                            image.reference(),
                                            false,
                                            bind.project().toString())
                                    .withShipment(
                                            untracked.isEmpty()
                                                    ? null
                                                    : shipment.forReadOnly(untracked));
                        });
        Optional<ProjectMount> kept =
                binds.stream()
                        .flatMap(each -> state.findDeployed(each.service(), path).stream())
                        .filter(each ->
                                lacks(bind, root, each)
                                        && !image.matches(each)
                                        && state.hasImage().test(each.image()))
                        .findFirst();
        if (kept.isPresent()) {
            notices.accept(
                    path + " is missing or empty in this checkout, so the deployed files stay");
            return kept.get();
        }
        if (isMissing(root)) {
            missing.add(root);
        }
        sources.add(
                new BindPlan.Source(
                        path,
                        isMissing(root)
                                ? "does not exist, so an empty directory is mounted"
                                : "files, shipped read-only to the nodes",
                        upload(image, mount.image())));
        return mount;
    }

    /// A service that already has the version keeps its mount, so that it is not updated.
    ProjectMount volume(Bind user, Path root) {
        ProjectMount wanted = mounts.computeIfAbsent(root, _ -> planVolume(user, root));
        return state.findDeployed(user.service(), wanted.source())
                .filter(own ->
                        own.seedOnly() == wanted.seedOnly()
                                && (own.version().equals(wanted.version())
                                        || (wanted.image().isEmpty()
                                                && !own.seedOnly()
                                                && state.hasImage().test(own.image()))))
                .filter(own -> wanted.sequence() == 0 || !isSuperseded(own))
                .orElse(wanted);
    }

    /// Whether another service has since put other files into the volume.
    private boolean isSuperseded(ProjectMount own) {
        return state.findNewest(own.source())
                .filter(newest ->
                        newest.sequence() > own.sequence()
                                && !newest.version().equals(own.version()))
                .isPresent();
    }

    private ProjectMount planVolume(Bind user, Path root) {
        List<Bind> same = binds.stream().filter(each -> each.source().equals(root)).toList();
        Bind bind =
                same.stream()
                        .min(Comparator.comparing(each -> each.mount().readOnly()))
                        .orElse(user);
        String volume = layout.at(root).name();
        if (bind.declared() == null
                && state.findStatus(volume).filter(BindStatus::unchanged).isPresent()
                && binds.stream()
                        .filter(each -> each.overlaps(root))
                        .allMatch(each -> each.mount().readOnly())) {
            notices.accept(
                    "%s is now read-only, but stays in its volume. To let it run on any node, remove its services and run: belt volume rm %s"
                            .formatted(bind.relative(root), volume));
        }
        if (!exists(volume)) {
            checkJournal(bind, root);
        }
        boolean once =
                VolumeLayout.findDeclared(same)
                        .map(kind -> kind == BindKind.DATA)
                        .orElseGet(() ->
                                exists(volume)
                                        ? wasSeededOnce(volume)
                                        : startsAsData(root, volume));
        ProjectMount mount = once ? seed(bind, root, volume) : merge(bind, root, volume);
        warnAboutOtherOrigin(bind, root, volume);
        return mount;
    }

    /// A journal that is mounted beside its database belongs to it, even while both are empty.
    private boolean startsAsData(Path root, String volume) {
        if (format1) {
            return ProjectMount.isDataVolume(volume);
        }
        Path main = Path.of(DatabaseFiles.mainFile(root.toString()));
        return LocalFiles.isDatabase(root) || (!main.equals(root) && Files.isRegularFile(main));
    }

    /// Version 0.3.0 kept the origin of a version that another checkout had shipped.
    private String origin(Bind bind, Optional<ProjectMount> same) {
        return same.filter(_ -> format1)
                .map(ProjectMount::origin)
                .orElse(bind.project().toString());
    }

    /// Newer nodes report a status for each volume that they have filled.
    private boolean isOnOlderNode(String volume) {
        return state.populated().contains(volume) && state.findStatus(volume).isEmpty();
    }

    /// An older node removes whatever a version lacks. Version 0.3.0 never asked it to update a data volume.
    private void requireSafeMerge(Bind bind, Path root, String volume) {
        if (isOnOlderNode(volume)
                && ProjectMount.isDataVolume(volume)
                && bind.declared() == null
                && Files.isDirectory(root)
                && state.deployed(volume)
                        .anyMatch(each -> !each.image().isEmpty() && !isFromHere(bind, each))) {
            throw bind.invalid(
                            BindProblem.OLD_NODE,
                            root,
                            "was deployed from another checkout, and its node would remove the files that this one lacks")
                    .withRemedy("belt upgrade");
        }
    }

    private boolean isFromHere(Bind bind, ProjectMount deployed) {
        return deployed.shipment() == null
                ? deployed.origin().equals(bind.project().toString())
                : deployed.shipment().checkout().equals(shipment.checkout());
    }

    private boolean exists(String volume) {
        return state.populated().contains(volume) || state.findDeployed(volume).isPresent();
    }

    /// The local copy of such a volume was ignored for an unknown time, so its differences are not edits.
    private boolean wasSeededOnce(String volume) {
        return ProjectMount.isDataVolume(volume)
                && state.deployed(volume).allMatch(ProjectMount::seedOnly)
                && state.findStatus(volume).map(BindStatus::seedOnly).orElse(true);
    }

    private boolean isMissing(Path root) {
        return Files.notExists(root, LinkOption.NOFOLLOW_LINKS) && layout.below(root).isEmpty();
    }

    /// An empty directory is a change only in the checkout that shipped files from it.
    private boolean lacks(Bind bind, Path root, ProjectMount deployed) {

        return isMissing(root)
                || (!isFromHere(bind, deployed) && LocalFiles.isEmptyInGit(root))
                || (deployed.image().isEmpty() && LocalFiles.isPlaceholder(root));
    }

    /// A file that is mounted alone is shipped without its journal, and containers keep their journal outside the volume.
    private void checkJournal(Bind bind, Path root) {
        Path log = Path.of(root + "-wal");
        if (!DatabaseFiles.usesWal(LocalFiles.head(root))
                || binds.stream().anyMatch(each -> each.source().equals(log))) {
            return;
        }
        if (LocalFiles.head(log).length > 0) {
            throw bind.invalid(
                            BindProblem.OPEN_DATABASE,
                            root,
                            "has commits in " + bind.relative(log) + ", which is not mounted")
                    .withDetail(
                            "to move them into the file, run: "
                                    + ShellWords.join(
                                            List.of(
                                                    "sqlite3",
                                                    root.toString(),
                                                    "PRAGMA wal_checkpoint(TRUNCATE)")));
        }
    }

    private ProjectMount merge(Bind bind, Path root, String volume) {
        String path = bind.relative(root);
        Optional<ProjectMount> deployed = state.findDeployed(volume);
        String description = "data in volume " + volume;
        if (isMissing(root)
                || (deployed.isPresent()
                        && state.deployed(volume).allMatch(each -> lacks(bind, root, each)))) {
            // Recreating a directory that had files would make the next deployment remove them.
            if (isMissing(root)
                    && deployed.map(each -> each.image().isEmpty()).orElse(!exists(volume))) {
                missing.add(root);
            }
            sources.add(
                    new BindPlan.Source(
                            path, description + (exists(volume) ? "" : ", starts empty"), null));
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
        List<Path> declared = declaredIn(root, BindKind.DATA);
        List<Path> replacing = declaredIn(root, BindKind.FILES);
        List<String> files = inVolume(root, replacing);
        BindImage image =
                reader.read(
                        bind,
                        root,
                        false,
                        each ->
                                format1
                                                || replacing.stream()
                                                        .anyMatch(inner -> inner.startsWith(each))
                                        ? Treatment.INCLUDE
                                        : treatment(root, each, volume, declared.contains(each)));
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
        Optional<ProjectMount> untouched =
                findUntouched(volume, image).filter(each -> each.dataPaths().containsAll(data));
        Optional<ProjectMount> unchanged =
                untouched
                        .or(() -> findUnchanged(volume, image))
                        .filter(each -> each.dataPaths().containsAll(data))
                        .or(() ->
                                findOlderVersion(bind, root, volume, image)
                                        .filter(each ->
                                                each.dataPaths().equals(inVolume(root, declared))));
        if (unchanged.isEmpty()) {
            requireSafeMerge(bind, root, volume);
        }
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
                        untouched.isPresent() ? null : upload(image, version)));
        seeds.forEach(each ->
                sources.add(
                        new BindPlan.Source(
                                bind.relative(each), description + ", never overwritten", null)));
        return new ProjectMount(
                volume,
                version,
                false,
                origin(bind, unchanged),
                unchanged.map(ProjectMount::dataPaths).orElse(data),
                files,
                format1
                        ? null
                        : shipment.forVolume(
                                image.fingerprint(),
                                state.findNewest(volume).map(ProjectMount::sequence).orElse(0L)
                                        + 1));
    }

    /// A mount that leaves the volume's content as it is.
    private ProjectMount withoutFiles(Bind bind, String volume) {
        // Version 0.3.0 marked this case as a seed, and older nodes still need that for a volume
        // with files.
        return state.findDeployed(volume)
                .filter(each -> each.seedOnly() || format1 || isOnOlderNode(volume))
                .orElse(
                        new ProjectMount(
                                        volume,
                                        "",
                                        exists(volume)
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

    /// In version 0.3.0, the paths that are seeded once were part of the version.
    private Optional<ProjectMount> findOlderVersion(
            Bind bind, Path root, String volume, BindImage image) {
        return !image.seeds().isEmpty()
                        && image.seeds().stream().allMatch(Files::isReadable)
                        && state.deployed(volume).anyMatch(each -> each.shipment() == null)
                ? findUnchanged(volume, reader.read(bind, root, false))
                        .filter(each -> state.hasImage().test(each.image()))
                : Optional.empty();
    }

    /// The deployed version, if no file has been touched since. This avoids reading a large source.
    private Optional<ProjectMount> findUntouched(String volume, BindImage image) {
        String fingerprint = image.fingerprint();
        return state.deployed(volume)
                .filter(each ->
                        !fingerprint.isEmpty()
                                && each.shipment() != null
                                && each.shipment().fingerprint().equals(fingerprint))
                .filter(each -> state.hasImage().test(each.image()))
                .findFirst();
    }

    /// The deployed version that has these files, preferably with the same owners and modes.
    private Optional<ProjectMount> findUnchanged(String source, BindImage image) {
        return state.deployed(source)
                .filter(image::matches)
                .filter(each ->
                        each.image().equals(image.reference())
                                || state.hasImage().test(each.image()))
                .max(Comparator.comparing(each -> each.image().equals(image.reference())));
    }

    /// Nothing is uploaded while the services keep the version of another checkout.
    private static @Nullable BindImage upload(BindImage image, String version) {
        return version.equals(image.reference()) ? image : null;
    }

    /// The sources in a volume whose mounts declare this kind.
    private List<Path> declaredIn(Path root, BindKind kind) {
        return binds.stream().collect(Collectors.groupingBy(Bind::source)).entrySet().stream()
                .filter(each ->
                        VolumeLayout.findDeclared(each.getValue()).equals(Optional.of(kind)))
                .map(Map.Entry::getKey)
                .filter(source -> layout.findEnclosing(source).equals(Optional.of(root)))
                .sorted()
                .toList();
    }

    private static List<String> inVolume(Path root, List<Path> paths) {
        return paths.stream()
                .map(path ->
                        Path.of(ProjectMount.CONTENT).resolve(root.relativize(path)).toString())
                .toList();
    }

    /// Two unrelated directories can have the same name, and therefore the same project name.
    private void warnAboutOtherOrigin(Bind bind, Path root, String volume) {
        List<BindStatus.User> users = state.users(volume);
        List<String> origins =
                Stream.concat(
                                users.stream().map(BindStatus.User::origin),
                                state.deployed(volume).map(ProjectMount::origin))
                        .toList();
        if (exists(volume)
                && !origins.contains(bind.project().toString())
                && users.stream().noneMatch(each -> each.checkout().equals(shipment.checkout()))) {
            notices.accept(
                    "%s uses the data that an earlier deployment%s left in volume %s. If that is a different project, give this one its own name"
                            .formatted(
                                    bind.relative(root),
                                    origins.isEmpty() || origins.getLast().isEmpty()
                                            ? ""
                                            : " from " + origins.getLast(),
                                    volume));
        }
    }

    private ProjectMount seed(Bind bind, Path root, String volume) {
        String path = bind.relative(root);
        String description = "data in volume " + volume;
        for (Path files : declaredIn(root, BindKind.FILES)) {
            notices.accept(
                    "%s is not shipped despite x-belt: {bind: files}, because it is part of the data in volume %s. To ship it, move it out of %s and change the mount's source"
                            .formatted(bind.relative(files), volume, path));
        }
        Optional<String> deployed = state.findDeployed(volume).map(ProjectMount::image);
        String image;
        if (state.populated().contains(volume)
                || deployed.filter(each -> each.isEmpty() || state.hasImage().test(each))
                        .isPresent()) {
            if (bind.declared() == null
                    && Files.exists(root)
                    && !LocalFiles.isEmptyDirectory(root)) {
                notices.accept(
                        path
                                + " was seeded once, so local changes are not shipped. Set x-belt: {bind: data} on the mount to confirm this, or {bind: files} to ship them");
            }
            sources.add(new BindPlan.Source(path, description + ", never overwritten", null));
            image = deployed.orElse("");
        } else if (isMissing(root)) {
            missing.add(root);
            sources.add(new BindPlan.Source(path, description + ", starts empty", null));
            image = "";
        } else {
            BindImage seed = reader.read(bind, root, true);
            sources.add(new BindPlan.Source(path, description + ", seeded once", seed));
            image = seed.reference();
        }
        return new ProjectMount(volume, image, true, origin(bind, state.findDeployed(volume)))
                .withShipment(shipment);
    }
}
