package belt.agent.image;

import belt.api.ImageMessage;
import belt.core.BeltException;
import belt.engine.DockerEngine;
import belt.model.image.ClusterImage;
import belt.model.image.RegistryImage;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes unused images that can be fetched again while a disk is nearly full. For one thread.
final class ImageCollector {
    /// The share of a disk from which on images are removed.
    static final double HIGH = 0.85;

    /// The share at which that ends.
    static final double LOW = 0.80;

    /// Below this share, the caches of recent builds are kept.
    static final double CRITICAL = 0.95;

    private static final Duration RECENT = Duration.ofHours(1);

    /// See {@link ImageBuilder#prune}.
    interface BuildCaches {
        void prune(Duration unused) throws IOException, InterruptedException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(ImageCollector.class);

    private final DockerEngine engine;
    private final ImageStore store;
    private final LeaderQuestions leader;
    private final Path folder;
    private final ImageOrigins origins;
    private final ImageSources sources;
    private final BuildCaches caches;
    private @Nullable Path engineFolder;

    /// An image goes when it was unused at two looks in a row: one that was just pulled gets its container meanwhile.
    private Set<String> unusedBefore = Set.of();

    /// @param folder the store's
    ImageCollector(
            DockerEngine engine,
            ImageStore store,
            LeaderQuestions leader,
            ImageOrigins origins,
            Path folder,
            BuildCaches caches) {
        this.caches = caches;
        this.origins = origins;
        this.sources = new ImageSources(origins, engine.images()::isInRegistry);
        this.engine = engine;
        this.store = store;
        this.leader = leader;
        this.folder = folder;
    }

    void look() throws IOException, InterruptedException {
        store.sweep();
        Set<String> before = unusedBefore;
        unusedBefore = Set.of();
        if (fullness() < HIGH) {
            return;
        }
        // without a leader nobody knows what the specs name
        Optional<ImageMessage.UsedImages> used =
                leader.find(ImageMessage.ListUsedImages::new, ImageMessage.UsedImages.class);
        if (used.isEmpty()) {
            return;
        }
        Set<String> needed = needed(engine, used.get().references());
        removeCopies(copy -> !needed.contains(copy.key()), LOW);
        List<UnusedImages.Unused> unused =
                UnusedImages.of(engine.images().list(), store.list(), needed);
        unusedBefore = unused.stream().map(UnusedImages.Unused::id).collect(Collectors.toSet());
        for (UnusedImages.Unused image : unused) {
            if (before.contains(image.id()) && fullness() > LOW) {
                collect(image);
            }
        }
        store.whileUnused(() -> {
            origins.retain(engine.images().list());
            if (fullness() > LOW) {
                caches.prune(fullness() < CRITICAL ? RECENT : Duration.ZERO);
            }
            return true;
        });
        if (before.containsAll(unusedBefore)) {
            removeCopies(_ -> true, CRITICAL);
        }
    }

    /// Removes stored copies of registry images, the oldest first, until the store's disk is no fuller than the limit.
    private void removeCopies(Predicate<ImageStore.Stored> which, double limit)
            throws IOException, InterruptedException {
        store.whileUnused(() -> {
            for (ImageStore.Stored copy :
                    store.copies().stream()
                            .filter(which)
                            .sorted(Comparator.comparing(ImageStore.Stored::added))
                            .toList()) {
                if (fullness(folder) > limit) {
                    LOG.info(
                            "removing the stored copy of image {}: the disk is nearly full",
                            copy.key());
                    store.remove(copy.key());
                    store.sweep();
                }
            }
            return true;
        });
    }

    private void collect(UnusedImages.Unused image) throws IOException, InterruptedException {
        boolean stored = store.find(image.id()).isPresent();
        if (image.inEngine() == null || sources.isReplaceable(image.inEngine(), stored)) {
            store.whileUnused(() -> remove(image));
        } else if (stored) {
            store.whileUnused(
                    () -> remove(new UnusedImages.Unused(image.id(), image.since(), null)));
        }
    }

    static Set<String> needed(DockerEngine engine, List<String> references)
            throws InterruptedException {
        var ids = new HashSet<>(engine.images().ofContainers());
        for (String reference : references) {
            if (ClusterImage.isDigest(reference)) {
                ids.add(reference);
            }
            RegistryImage.find(reference).ifPresent(image -> ids.add(image.digest()));
            engine.findImage(
                            ClusterImage.find(reference)
                                    .map(ClusterImage::engineName)
                                    .orElse(reference))
                    .ifPresent(ids::add);
        }
        return ids;
    }

    private boolean remove(UnusedImages.Unused image) throws IOException, InterruptedException {
        LOG.info(
                "removing image {}: it is unused, and the disk is {}% full",
                image.id(), Math.round(100 * fullness()));
        try {
            if (image.inEngine() != null) {
                engine.images().remove(image.inEngine());
            }
        } catch (BeltException.Conflict e) {
            LOG.info("image {} stays: {}", image.id(), e.getMessage());
            return false;
        }
        if (store.find(image.id()).isPresent()) {
            store.remove(image.id());
            store.sweep();
        }
        return true;
    }

    /// Of the engine's disk or the store's, whichever is fuller, as `df` counts.
    private double fullness() throws IOException, InterruptedException {
        if (engineFolder == null) {
            engineFolder = engine.images().folder();
        }
        return Math.max(fullness(engineFolder), fullness(folder));
    }

    static double fullness(Path path) throws IOException {
        return fullness(path, 0);
    }

    /// @param added bytes that count as used although they are not written yet
    static double fullness(Path path, double added) throws IOException {
        if (!Files.exists(path)) {
            return 0;
        }
        FileStore disk = Files.getFileStore(path);
        double used = (double) (disk.getTotalSpace() - disk.getUnallocatedSpace());
        return (used + added) / Math.max(1, used + (double) disk.getUsableSpace());
    }
}
