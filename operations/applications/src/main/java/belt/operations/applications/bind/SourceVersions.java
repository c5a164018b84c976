package belt.operations.applications.bind;

import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.model.BindStatus;
import belt.model.ProjectMount;
import belt.model.Shipment;
import belt.model.image.FileIndex;
import belt.operations.applications.image.Withheld;
import belt.operations.workspace.invocation.Risks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Relates the sources of a checkout to the versions that are deployed.
record SourceVersions(
        Shipment shipment,
        List<Bind> binds,
        VolumeLayout layout,
        BindState state,
        Consumer<String> notices) {
    /// Packs a large source.
    BindImage format(BindImage image) {
        return image.tree().isLarge() ? image.packed(List.of()) : image;
    }

    /// Like {@link #format}, and adds the {@link KeptFiles} of the previous version.
    ///
    /// @param source see {@link ProjectMount#source}
    BindImage complete(Bind bind, String source, BindImage local) {
        BindImage image = format(local);
        Path root = local.tree().locate(ProjectMount.CONTENT);
        ProjectMount previous =
                Files.isDirectory(root) ? findPrevious(bind, source, image).orElse(null) : null;
        if (previous == null || image.matches(previous)) {
            return image;
        }
        var exempt = new ArrayList<>(layout.below(root));
        for (Bind each : binds) {
            exempt.addAll(each.excluded());
            if (each.declared() == BindKind.FILES) {
                exempt.add(each.source());
            }
        }
        Stream.concat(previous.dataPaths().stream(), copies(source).keySet().stream())
                .map(local.tree()::locate)
                .forEach(exempt::add);
        exempt.removeIf(path -> !path.startsWith(root));
        var selection =
                new KeptFiles(
                        bind.project(), local.tree(), previous, isFromHere(bind, previous), exempt);
        List<FileIndex.Entry> kept = findIndex(previous).map(selection::among).orElse(List.of());
        if (kept.isEmpty()) {
            return image;
        }
        List<String> names =
                kept.stream()
                        .filter(each -> each.header().isFile())
                        .map(each -> bind.relative(local.tree().locate(each.name())))
                        .toList();
        if (!names.isEmpty()) {
            notices.accept(
                    "deployed files that are neither in Git nor in this checkout stay: "
                            + Risks.named(names)
                            + ". To remove them, set x-belt: {bind: files} on the mount");
        }
        return image.packed(kept);
    }

    private Optional<ProjectMount> findPrevious(Bind bind, String source, BindImage image) {
        boolean readOnly = source.startsWith(".");
        if (!readOnly && !state.exists(source)) {
            return Optional.empty();
        }
        return Stream.concat(
                        state.findDeployed(bind.service(), source).stream(), state.deployed(source))
                .filter(each -> !each.image().isEmpty() && (!readOnly || image.hasSourceOf(each)))
                .max(Comparator.comparingLong(ProjectMount::sequence))
                .or(() ->
                        state.stored().released(shipment.project()).stream()
                                .filter(each ->
                                        each.source().equals(source) && !each.image().isEmpty())
                                .findFirst())
                .filter(each -> !each.seedOnly());
    }

    private Optional<FileIndex> findIndex(ProjectMount mount) {
        return state.hasImage().test(mount.image())
                ? state.stored().findIndex(mount.image())
                : Optional.empty();
    }

    /// The digests of the files that `compose run` has copied from a volume to this checkout, by path.
    private Map<String, String> copies(String volume) {
        return state.findStatus(volume).stream()
                .flatMap(status -> status.copies().stream())
                .filter(copy -> copy.checkout().equals(shipment.checkout()))
                .collect(Collectors.toMap(BindStatus.Copy::path, BindStatus.Copy::digest));
    }

    /// The dumps that were copied from a volume and not edited. The volume has them, so they need no place in an image.
    Set<Path> copiedDumps(Bind bind, Path root, String volume) {
        var dumps = new HashSet<Path>();
        copies(volume)
                .forEach((name, digest) -> {
                    Path file =
                            root.resolve(Path.of(ProjectMount.CONTENT).relativize(Path.of(name)));
                    if (isDump(bind, file, digest)) {
                        dumps.add(file);
                    }
                });
        return dumps;
    }

    private static boolean isDump(Bind bind, Path file, String digest) {
        try {
            return bind.withheld().find(file.toRealPath()).equals(Optional.of(Withheld.DUMP))
                    && digest.equals(Sha256.ofFile(file));
        } catch (IOException _) {
            return false; // It was deleted, or reading the source reports it.
        }
    }

    /// Whether a copy was edited. That is a change even if it restores the content of the deployed version.
    boolean hasEditedCopy(String volume, BindImage image) {
        Map<String, String> copies = copies(volume);
        return !copies.isEmpty()
                && image.index().entries().stream()
                        .anyMatch(each -> copies.containsKey(each.name()) && !isCopy(each, copies));
    }

    private static boolean isCopy(FileIndex.Entry entry, Map<String, String> copies) {
        return (entry.digest().isEmpty() ? Sha256.ofText("") : entry.digest())
                .equals(copies.get(entry.name()));
    }

    /// Compares file by file where digests cannot tell: between the two formats, and with kept files or copies.
    private boolean hasSameFiles(BindImage image, ProjectMount deployed) {
        Map<String, String> copies = copies(deployed.source());
        boolean empty = deployed.image().isEmpty();
        if ((!empty && !image.hasSourceOf(deployed))
                || (copies.isEmpty()
                        && !image.isPacked()
                        && !FileIndex.isPacked(deployed.image()))) {
            return false;
        }
        FileIndex index = empty ? new FileIndex(List.of()) : findIndex(deployed).orElse(null);
        if (index == null) {
            return false;
        }
        Map<String, FileIndex.Entry> others =
                index.entries().stream()
                        .collect(Collectors.toMap(FileIndex.Entry::name, each -> each));
        Predicate<String> seeded = name -> image.tree().isInSeed(image.tree().locate(name));
        boolean portable = image.ignoresOwners(deployed) && !isFromHere(binds.getFirst(), deployed);
        for (FileIndex.Entry entry : image.index().entries()) {
            FileIndex.Entry other = others.remove(entry.name());
            boolean same =
                    other == null
                            ? isCopy(entry, copies)
                                    || copies.keySet().stream()
                                            .anyMatch(path -> path.startsWith(entry.name() + "/"))
                            : entry.digest().equals(other.digest())
                                    ? isSame(entry.header(), other.header(), portable)
                                    : isCopy(entry, copies);
            if (!same && !seeded.test(entry.name())) {
                return false;
            }
        }
        return others.keySet().stream().allMatch(seeded.or(copies::containsKey));
    }

    /// @param portable whether to compare only the owner's permissions, which do not depend on a checkout's umask
    private static boolean isSame(TarEntry one, TarEntry other, boolean portable) {
        int mask = portable ? 0700 : 07777;
        return one.type() == other.type()
                && one.linkTarget().equals(other.linkTarget())
                && (one.type() == TarEntry.Type.SYMBOLIC_LINK
                        || (one.mode() & mask) == (other.mode() & mask))
                && (portable || (one.uid() == other.uid() && one.gid() == other.gid()));
    }

    boolean isFromHere(Bind bind, ProjectMount deployed) {
        return deployed.shipment() == null
                ? deployed.origin().equals(bind.project().toString())
                : deployed.shipment().checkout().equals(shipment.checkout());
    }

    boolean isMissing(Path root) {
        return Files.notExists(root, LinkOption.NOFOLLOW_LINKS) && layout.below(root).isEmpty();
    }

    /// An empty directory is a change only in the checkout that shipped files from it.
    boolean lacks(Bind bind, Path root, ProjectMount deployed) {

        return isMissing(root)
                || (!isFromHere(bind, deployed) && LocalFiles.isEmptyInGit(root))
                || (deployed.image().isEmpty() && LocalFiles.isPlaceholder(root));
    }

    /// The deployed version that has these files, preferably with the same owners and modes.
    Optional<ProjectMount> findUnchanged(String source, BindImage image) {
        return state.deployed(source)
                .filter(each -> image.matches(each) || hasSameFiles(image, each))
                .filter(each ->
                        each.image().equals(image.reference())
                                || state.hasImage().test(each.image()))
                .max(Comparator.comparing(each -> each.image().equals(image.reference())));
    }

    /// Nothing is uploaded while the services keep the version of another checkout.
    static @Nullable BindImage upload(BindImage image, String version) {
        return version.equals(image.reference()) ? image : null;
    }
}
