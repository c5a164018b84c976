package belt.agent.image;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.model.ImageSummary;
import belt.model.image.ClusterImage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The whole images of this node, in `images/` of its state. The monitor guards the table and its files; {@link #use} is taken before it.
final class ImageStore {
    private static final Logger LOG = LoggerFactory.getLogger(ImageStore.class);
    private static final RecordCodec<Stored> CODEC = RecordCodec.of(Stored.class);

    /// Sources that differ in unused files give one image under many names.
    private static final int MAX_TAGS = 32;

    /// An image as its file has it.
    ///
    /// @param layers their digests, the lowest first
    /// @param added when it came to this node
    /// @param manifests for a copy of a registry image, the pinned digest and that of this platform's manifest; otherwise empty
    public record Stored(
            ImageSummary summary, List<String> layers, Instant added, List<String> manifests) {
        Stored(ImageSummary summary, List<String> layers, Instant added) {
            this(summary, layers, added, List.of());
        }

        boolean isCopy() {
            return !manifests.isEmpty();
        }

        /// The digest by which specs refer to it.
        String key() {
            return isCopy() ? manifests.getFirst() : digest();
        }

        String digest() {
            return summary.digest();
        }

        List<String> blobs() {
            return Stream.of(manifests, List.of(digest()), layers)
                    .flatMap(List::stream)
                    .distinct()
                    .toList();
        }
    }

    /// Work with images.
    @FunctionalInterface
    interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    private final Path folder;
    private final Blobs blobs;
    private final InstantSource clock;
    private final Runnable changed;
    private final Map<String, Stored> images = new ConcurrentHashMap<>();
    private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();

    /// Whether there may be blobs of no image: after a crash, or a failure.
    private volatile boolean littered = true;

    /// Creates nothing until there is an image.
    ///
    /// @param changed called after each change of the table
    ImageStore(Path root, InstantSource clock, Runnable changed) {
        this.folder = root.resolve("index");
        this.blobs = new Blobs(root.resolve("blobs"));
        this.clock = clock;
        this.changed = changed;
        for (File file : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
            try {
                Stored image = CODEC.decode(Files.readAllBytes(file.toPath()));
                if (file.toPath().equals(file(image.key()))
                        && image.blobs().stream().allMatch(blobs::has)) {
                    images.put(image.key(), image);
                }
            } catch (IOException | MalformedException | BeltException e) {
                LOG.warn("skipping image {}: {}", file, e.getMessage());
            }
        }
    }

    Blobs blobs() {
        return blobs;
    }

    /// Cluster images and copies of registry images.
    List<Stored> all() {
        return List.copyOf(images.values());
    }

    /// The cluster images.
    List<Stored> list() {
        return images.values().stream().filter(each -> !each.isCopy()).toList();
    }

    List<Stored> copies() {
        return images.values().stream().filter(Stored::isCopy).toList();
    }

    Optional<Stored> find(String digest) {
        return Optional.ofNullable(images.get(digest)).filter(each -> !each.isCopy());
    }

    Optional<Stored> findCopy(String pinned) {
        return Optional.ofNullable(images.get(pinned)).filter(Stored::isCopy);
    }

    /// Runs work during which no image and no blob is collected.
    <T> T using(Work<T> work) throws IOException, InterruptedException {
        use.readLock().lockInterruptibly();
        try {
            return work.run();
        } finally {
            littered = true;
            use.readLock().unlock();
        }
    }

    /// Runs a removal, unless images are being added or loaded.
    ///
    /// @return false if it did not run
    boolean whileUnused(Work<Boolean> removal) throws IOException, InterruptedException {
        Lock alone = use.writeLock();
        if (!alone.tryLock()) {
            return false;
        }
        try {
            return removal.run();
        } finally {
            alone.unlock();
        }
    }

    /// Makes an image of blobs that are here.
    ///
    /// @throws IOException if one is missing
    Stored add(String digest) throws IOException {
        return add(digest, List.of());
    }

    /// @param manifests see {@link Stored}
    synchronized Stored add(String digest, List<String> manifests) throws IOException {
        ImageConfig config = ImageConfig.parse(blobs.document(digest));
        long size = 0;
        for (String layer : Set.copyOf(config.layers())) {
            if (!blobs.has(layer)) {
                throw new IOException(
                        "its layer "
                                + ClusterImage.shortId(layer)
                                + " is missing or uses a compression format other than gzip");
            }
            size += Files.size(blobs.file(layer));
        }
        List<ImageSummary.Tag> tags =
                find(digest).map(known -> known.summary().tags()).orElse(List.of());
        var image =
                new Stored(
                        new ImageSummary(digest, tags, config.architecture(), size),
                        config.layers(),
                        clock.instant(),
                        manifests);
        write(image);
        changed.run();
        return image;
    }

    /// Gives names to an image, and takes them from others.
    synchronized void tag(String digest, List<ImageSummary.Tag> given) throws IOException {
        Set<String> names = given.stream().map(ImageSummary.Tag::name).collect(Collectors.toSet());
        for (Stored image : list()) {
            List<ImageSummary.Tag> before = image.summary().tags();
            var tags = new ArrayList<>(before);
            // a name that was given here meanwhile stays
            tags.removeIf(own ->
                    names.contains(own.name())
                            && given.stream()
                                    .anyMatch(each ->
                                            each.name().equals(own.name())
                                                    && !each.given().isBefore(own.given())));
            if (image.digest().equals(digest)) {
                tags.addAll(given);
            }
            tags.sort(Comparator.comparing(ImageSummary.Tag::given));
            if (!tags.equals(before)) {
                write(
                        new Stored(
                                image.summary()
                                        .withTags(
                                                tags.subList(
                                                        Math.max(0, tags.size() - MAX_TAGS),
                                                        tags.size())),
                                image.layers(),
                                image.added()));
            }
        }
        changed.run();
    }

    synchronized void untag(String name) throws IOException {
        for (Stored image : list()) {
            var tags = new ArrayList<>(image.summary().tags());
            if (tags.removeIf(tag -> tag.name().equals(name))) {
                write(new Stored(image.summary().withTags(tags), image.layers(), image.added()));
            }
        }
        changed.run();
    }

    private void write(Stored image) throws IOException {
        Files.createDirectories(folder);
        AtomicFile.of(file(image.key())).write(CODEC.encode(image));
        images.put(image.key(), image);
    }

    private Path file(String digest) {
        return folder.resolve(ClusterImage.hex(digest));
    }

    /// Forgets an image; its blobs go with the next {@link #sweep}.
    synchronized void remove(String digest) throws IOException {
        Files.deleteIfExists(file(digest));
        images.remove(digest);
        littered = true;
        changed.run();
    }

    /// Deletes the blobs of no image, unless some are on their way.
    void sweep() throws IOException, InterruptedException {
        if (littered) {
            whileUnused(() -> {
                littered = false;
                blobs.retain(
                        all().stream()
                                .flatMap(image -> image.blobs().stream())
                                .collect(Collectors.toSet()));
                return true;
            });
        }
    }

    /// Reads a blob, and if it is damaged deletes it and forgets its images, so that they are fetched again.
    ///
    /// @return whether it is whole
    boolean verify(String blob) throws IOException {
        if (blobs.isWhole(blob)) {
            return true;
        }
        Files.deleteIfExists(blobs.file(blob));
        for (Stored image : all()) {
            if (image.blobs().contains(blob)) {
                LOG.warn("dropping image {}: {} is damaged on this node", image.digest(), blob);
                remove(image.key());
            }
        }
        return false;
    }
}
