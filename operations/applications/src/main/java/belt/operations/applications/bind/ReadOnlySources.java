package belt.operations.applications.bind;

import belt.model.ProjectMount;
import belt.model.Shipment;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Plans the sources that are only mounted read-only, and therefore need no volume.
final class ReadOnlySources {
    private final SourceVersions versions;
    private final SourceReader reader;
    private final List<BindPlan.Source> sources;
    private final Set<Path> missing;
    private final Shipment shipment;
    private final List<Bind> binds;
    private final BindState state;
    private final Consumer<String> notices;

    /// @param sources receives the lines of the plan
    /// @param missing receives the sources to create
    ReadOnlySources(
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
        this.state = versions.state();
        this.notices = versions.notices();
    }

    ProjectMount plan(Bind bind, Path root) {
        String path = bind.relative(root);
        BindImage image = versions.complete(bind, path, reader.read(bind, root, false));
        ProjectMount mount =
                versions.findUnchanged(path, image)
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
                                versions.lacks(bind, root, each)
                                        && !image.matches(each)
                                        && state.hasImage().test(each.image()))
                        .findFirst();
        if (kept.isPresent()) {
            notices.accept(
                    path + " is missing or empty in this checkout, so the deployed files stay");
            return kept.get();
        }
        if (versions.isMissing(root)) {
            missing.add(root);
        }
        sources.add(
                new BindPlan.Source(
                        path,
                        versions.isMissing(root)
                                ? "does not exist, so an empty directory is mounted"
                                : "files, shipped read-only to the nodes",
                        SourceVersions.upload(image, mount.image())));
        return mount;
    }
}
