package belt.operations.applications.bind;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.model.BindStatus;
import belt.model.DatabaseFiles;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.Shipment;
import java.nio.file.Files;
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
import java.util.stream.Stream;

/// Decides what a deployment ships for each source, and reads each source at most once.
final class BindContents {
    private final Shipment shipment;
    private final SourceReader reader;
    private final SourceVersions versions;
    private final ReadOnlySources readOnly;
    private final MergedSources merged;
    private final List<Bind> binds;
    private final VolumeLayout layout;
    private final BindState state;
    private final Consumer<String> notices;
    private final Map<Path, ProjectMount> mounts = new HashMap<>();
    private final List<BindPlan.Source> sources = new ArrayList<>();
    private final Set<Path> missing = new TreeSet<>();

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
        versions = new SourceVersions(shipment, binds, layout, state, notices);
        readOnly = new ReadOnlySources(versions, reader, sources, missing);
        merged = new MergedSources(versions, reader, sources, missing);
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
        return mounts.computeIfAbsent(bind.source(), root -> readOnly.plan(bind, root));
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
                .filter(own -> wanted.sequence() == 0 || !merged.isSuperseded(own))
                .orElse(wanted);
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
        if (!state.exists(volume)) {
            checkJournal(bind, root);
        }
        boolean once =
                VolumeLayout.findDeclared(same)
                        .map(kind -> kind == BindKind.DATA)
                        .orElseGet(() ->
                                state.exists(volume) ? wasSeededOnce(volume) : startsAsData(root));
        ProjectMount mount = once ? seed(bind, root, volume) : merged.plan(bind, root, volume);
        warnAboutOtherOrigin(bind, root, volume);
        return mount;
    }

    /// A journal that is mounted beside its database belongs to it, even while both are empty.
    private boolean startsAsData(Path root) {

        Path main = Path.of(DatabaseFiles.mainFile(root.toString()));
        return LocalFiles.isDatabase(root) || (!main.equals(root) && Files.isRegularFile(main));
    }

    /// The local copy of such a volume was ignored for an unknown time, so its differences are not edits.
    private boolean wasSeededOnce(String volume) {
        return ProjectMount.isDataVolume(volume)
                && state.deployed(volume).allMatch(ProjectMount::seedOnly)
                && state.findStatus(volume).map(BindStatus::seedOnly).orElse(true);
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

    /// Two unrelated directories can have the same name, and therefore the same project name.
    private void warnAboutOtherOrigin(Bind bind, Path root, String volume) {
        List<BindStatus.User> users = state.users(volume);
        List<String> origins =
                Stream.concat(
                                users.stream().map(BindStatus.User::origin),
                                state.deployed(volume).map(ProjectMount::origin))
                        .toList();
        if (state.exists(volume)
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
        for (Path files : layout.declaredIn(binds, root, BindKind.FILES)) {
            throw new BeltException.InvalidInput(
                            BindProblem.EXCLUDED,
                            "%s has x-belt: {bind: files}, but is part of the data in volume %s and cannot be shipped"
                                    .formatted(bind.relative(files), volume))
                    .withDetail(
                            "move it out of "
                                    + path
                                    + " and change the mount's source, or remove x-belt.bind from the mount");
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
        } else if (versions.isMissing(root)) {
            missing.add(root);
            sources.add(new BindPlan.Source(path, description + ", starts empty", null));
            image = "";
        } else {
            BindImage seed = versions.format(reader.read(bind, root, true));
            sources.add(new BindPlan.Source(path, description + ", seeded once", seed));
            image = seed.reference();
        }
        return new ProjectMount(volume, image, true, bind.project().toString())
                .withShipment(shipment);
    }
}
