package belt.operations.applications.bind;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.core.tar.TarOutput;
import belt.model.ProjectMount;
import belt.model.image.ClusterImage;
import belt.model.image.FileIndex;
import belt.operations.applications.image.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files of a bind as a cluster image: one tar archive, or a {@link FileIndex} and its packs.
/// Its digest depends on names, content, modes and owners, but not on times.
/// Its tag begins with a second digest, which leaves out the owner and umask of the {@link Checkout}, and the paths that are seeded once.
public final class BindImage {
    private static final int PORTABLE_DIGITS = 10;

    private final Bind bind;
    private final Path root;
    private final SourceTree tree;
    private final String stack;
    private final boolean packed;
    private final List<FileIndex.Entry> kept;
    private @Nullable SourcePacks packs;
    private @Nullable Layer layer;
    private @Nullable ClusterImage image;

    private record Layer(String digest, String contentDigest, long sizeBytes) {}

    BindImage(String stack, Bind bind, Path root, SourceTree tree) {
        this(stack, bind, root, tree, false, List.of());
    }

    private BindImage(
            String stack,
            Bind bind,
            Path root,
            SourceTree tree,
            boolean packed,
            List<FileIndex.Entry> kept) {
        this.packed = packed;
        this.kept = kept;
        this.stack = stack;
        this.bind = bind;
        this.root = root;
        this.tree = tree;
    }

    /// The first call reads all files.
    public ClusterImage image() {
        if (image == null) {
            String digest = Sha256.ofBytes(config());
            image =
                    new ClusterImage(
                            (packed ? FileIndex.PACKED : "files/") + sourceId(),
                            portableDigest().substring(0, PORTABLE_DIGITS)
                                    + digest.substring(
                                            PORTABLE_DIGITS, ClusterImage.BUILD_TAG_DIGITS),
                            "sha256:" + digest);
        }
        return image;
    }

    private Layer layer() {
        if (layer == null) {
            try {
                layer = packed ? indexLayer() : writeLayer(OutputStream.nullOutputStream(), true);
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
        return layer;
    }

    private Layer indexLayer() {
        FileIndex index = index();
        byte[] bytes = index.encode();
        String contents =
                index.entries().stream()
                        .filter(each -> !tree.isInSeed(tree.locate(each.name())))
                        .map(each -> each.name() + "\0" + each.digest())
                        .collect(Collectors.joining("\0"));
        return new Layer(Sha256.ofBytes(bytes), Sha256.ofText(contents), bytes.length);
    }

    private SourcePacks packs() {
        if (packs == null) {
            try {
                packs = new SourcePacks(tree, tree.isLarge() ? bind.digests() : null);
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
        return packs;
    }

    private BeltException unreadable(IOException cause) {
        return bind.invalid(
                BindProblem.UNREADABLE, root, "cannot be read: " + FileFailure.reason(cause));
    }

    FileIndex index() {
        return new FileIndex(
                Stream.concat(packs().entries().stream(), kept.stream())
                        .sorted(Comparator.comparing(FileIndex.Entry::name))
                        .toList());
    }

    /// The same source as a packed image.
    ///
    /// @param others entries of a deployed image to include
    BindImage packed(List<FileIndex.Entry> others) {
        var other = new BindImage(stack, bind, root, tree, true, others);
        other.packs = packs;
        return other;
    }

    boolean isPacked() {
        return packed;
    }

    SourceTree tree() {
        return tree;
    }

    private String sourceId() {
        return Sha256.ofText(stack + bind.relative(root)).substring(0, 12);
    }

    /// Whether a mount has a version of the same source of the same project.
    boolean hasSourceOf(ProjectMount mount) {
        return mount.image().contains("/" + sourceId() + ":");
    }

    /// The local paths of the files and links inside the source.
    List<Path> files() {
        return tree.entries().entrySet().stream()
                .filter(each -> each.getValue().type() != TarEntry.Type.DIRECTORY)
                .map(Map.Entry::getKey)
                .filter(path -> !path.equals(root) && !tree.isMountPoint(path))
                .toList();
    }

    Set<Path> seeds() {
        return tree.seeds();
    }

    String reference() {
        return image().name() + "@" + image().digest();
    }

    /// Whether a deployed version has these files. In the directory that shipped it, any new owner or mode is deliberate.
    boolean matches(ProjectMount deployed) {
        boolean portable = ignoresOwners(deployed);
        return ClusterImage.find(deployed.image())
                .filter(other -> other.repository().equals(image().repository()))
                .filter(other ->
                        other.digest().equals(image().digest())
                                || (portable
                                        && other.tag()
                                                .regionMatches(
                                                        0, image().tag(), 0, PORTABLE_DIGITS)))
                .isPresent();
    }

    boolean ignoresOwners(ProjectMount deployed) {
        return !deployed.origin().equals(bind.project().toString())
                || !deployed.dataPaths().isEmpty()
                || (bind.mount().readOnly() && LocalFiles.isPlaceholder(root));
    }

    private String portableDigest() {
        Checkout checkout = Checkout.of(bind.project());
        var text = new StringJoiner("\0").add(layer().contentDigest());
        tree.entries()
                .forEach((path, entry) -> {
                    if (!tree.isInSeed(path)) {
                        text.add(entry.name())
                                .add(entry.type() + " " + entry.sizeBytes())
                                .add(entry.linkTarget())
                                .add(
                                        (tree.isMountPoint(path) ? Checkout.STANDARD : checkout)
                                                .describe(entry));
                    }
                });
        return Sha256.ofText(text.toString());
    }

    /// The layers that other versions may share.
    public List<String> packDigests() {
        return packed ? index().packs() : List.of();
    }

    /// Writes the image in the format of `docker save`.
    ///
    /// @param missing those of {@link #packDigests} that the receiver lacks
    /// @throws BeltException.InvalidInput if the files have changed since they were first read
    public void writeTo(OutputStream out, Set<String> missing) throws IOException {
        var tar = new TarOutput(out);
        tar.file("config.json", config());
        if (packed) {
            tar.file("layer.tar", index().encode());
            packs().write(tar, missing);
        } else {
            tar.file(
                    "layer.tar",
                    layer().sizeBytes(),
                    content -> {
                        if (!writeLayer(content, false).digest().equals(layer().digest())) {
                            throw tree.changed(root);
                        }
                    });
        }
        tar.file(
                "manifest.json",
                "[{\"Config\":\"config.json\",\"Layers\":[\"layer.tar\"]}]"
                        .getBytes(StandardCharsets.UTF_8));
        tar.finish();
    }

    private byte[] config() {
        return "{\"architecture\":\"any\",\"os\":\"linux\",\"rootfs\":{\"type\":\"layers\",\"diff_ids\":[\"sha256:%s\"%s]}}"
                .formatted(
                        layer().digest(),
                        packDigests().stream()
                                .map(pack -> ",\"" + pack + "\"")
                                .collect(Collectors.joining()))
                .getBytes(StandardCharsets.UTF_8);
    }

    /// @param withContentDigest false to save the time for it
    private Layer writeLayer(OutputStream out, boolean withContentDigest) throws IOException {
        var measured =
                new DigestOutputStream(out, Sha256.algorithm()) {
                    private long count;

                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        super.write(bytes, offset, length);
                        count += length;
                    }
                };
        var tar = new TarOutput(measured);
        MessageDigest contents = Sha256.algorithm();
        for (Map.Entry<Path, TarEntry> each : tree.entries().entrySet()) {
            try (InputStream content = tree.open(each.getKey())) {
                tar.copyWithOwner(
                        each.getValue(),
                        !withContentDigest || tree.isInSeed(each.getKey())
                                ? content
                                : new DigestInputStream(content, contents));
            }
        }
        tar.finish();
        return new Layer(
                HexFormat.of().formatHex(measured.getMessageDigest().digest()),
                HexFormat.of().formatHex(contents.digest()),
                measured.count);
    }
}
