package belt.agent.image;

import belt.agent.lock.KeyedLocks;
import belt.core.BeltException;
import belt.engine.DockerEngine;
import belt.model.image.RegistryImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets pinned registry images from other nodes where possible, and stores the ones that this node pulls for the others. Thread-safe.
final class RegistryCopies {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryCopies.class);

    /// Pulls the image into the engine.
    @FunctionalInterface
    interface Pull {
        void run() throws InterruptedException;
    }

    private final DockerEngine engine;
    private final ImageStore store;
    private final ImageFetcher fetcher;
    private final CopyRoom room;
    private final KeyedLocks digests = new KeyedLocks();

    /// @param folder the store's
    RegistryCopies(DockerEngine engine, ImageStore store, ImageFetcher fetcher, Path folder) {
        this.engine = engine;
        this.store = store;
        this.fetcher = fetcher;
        this.room = new CopyRoom(folder, store.blobs());
    }

    /// Returns as soon as the engine has the image, under its reference or {@link RegistryImage#copyName}. Storing it for other nodes
    /// continues in the background.
    void provide(RegistryImage image, Pull pull) throws InterruptedException {
        var inEngine = new CompletableFuture<Boolean>();
        Thread.ofVirtual()
                .name("registry-image")
                .start(() -> {
                    try {
                        exclusively(
                                image,
                                () -> {
                                    boolean share = loadOrPull(image, pull);
                                    inEngine.complete(true);
                                    if (share) {
                                        export(image);
                                    }
                                    return true;
                                });
                    } catch (IOException | InterruptedException | RuntimeException e) {
                        if (!inEngine.completeExceptionally(e)) {
                            LOG.warn(
                                    "cannot share image {} with other nodes: {}",
                                    image.reference(),
                                    e.getMessage());
                        }
                    }
                });
        try {
            inEngine.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BeltException problem
                    ? problem
                    : new BeltException.Bug("getting image " + image.reference() + " failed", e);
        }
    }

    /// @return whether it was pulled, and other nodes may want it
    private boolean loadOrPull(RegistryImage image, Pull pull) throws InterruptedException {
        if (engine.findImage(image.reference()).isPresent()
                || engine.findImage(image.copyName()).isPresent()) {
            return false;
        }
        boolean share = false;
        try {
            share = fetcher.fetchCopy(image.digest(), room);
            if (loadCopy(image)) {
                return false;
            }
        } catch (CopyRoom.Lacking e) {
            LOG.info("image {} is pulled from its registry: {}", image.reference(), e.getMessage());
            fetcher.withdraw(image.digest());
            pullOrLoad(image, pull);
            return false;
        } catch (IOException | BeltException e) {
            LOG.warn("cannot get image {} from other nodes: {}", image.reference(), e.getMessage());
        }
        pull.run();
        return share;
    }

    /// A pull needs less space than a copy, so the copy is the last resort on a nearly full disk.
    private void pullOrLoad(RegistryImage image, Pull pull) throws InterruptedException {
        try {
            pull.run();
        } catch (BeltException refusal) {
            try {
                fetcher.fetchCopy(image.digest(), ImageFetcher.ManifestCheck.NONE);
                if (loadCopy(image)) {
                    return;
                }
            } catch (IOException | BeltException e) {
                LOG.warn(
                        "cannot get image {} from other nodes: {}",
                        image.reference(),
                        e.getMessage());
            }
            throw refusal;
        }
    }

    /// @return false if the store has no copy
    private boolean loadCopy(RegistryImage image) throws IOException, InterruptedException {
        Optional<ImageStore.Stored> copy = store.findCopy(image.digest());
        if (copy.isEmpty()) {
            return false;
        }
        new ImageLoader(engine, store, fetcher)
                .load(
                        copy.get().digest(),
                        image.copyName(),
                        () -> {
                            fetcher.fetchCopy(image.digest(), ImageFetcher.ManifestCheck.NONE);
                            return store.findCopy(image.digest())
                                    .orElseThrow(
                                            () -> new IOException("no node has an intact copy"));
                        });
        return true;
    }

    /// Stores a copy from the engine, another node or the registry, whichever has it first in this order.
    void keep(RegistryImage image, Pull pull) throws IOException, InterruptedException {
        exclusively(
                image,
                () -> {
                    if (store.findCopy(image.digest()).isPresent()) {
                        return true;
                    }
                    room.requireSpare();
                    if (engine.findImage(image.reference()).isEmpty()
                            || findManifests(image).isEmpty()) {
                        fetcher.fetchCopy(image.digest(), room);
                        if (store.findCopy(image.digest()).isPresent()) {
                            return true;
                        }
                        pull.run();
                    }
                    export(image);
                    return true;
                });
    }

    private void exclusively(RegistryImage image, ImageStore.Work<Boolean> work)
            throws IOException, InterruptedException {
        digests.with(
                image.digest(), () -> store.using(() -> fetcher.announcing(image.digest(), work)));
    }

    private Optional<ContainerdLayers> findManifests(RegistryImage image)
            throws IOException, InterruptedException {
        return ContainerdLayers.find(engine.images().folder(), image.digest());
    }

    /// Copies a pulled image from the engine to the store.
    private void export(RegistryImage image) throws IOException, InterruptedException {
        room.requireSpare();
        Blobs blobs = store.blobs();
        String id = engine.findImage(image.reference()).orElse("");
        ContainerdLayers content =
                findManifests(image)
                        .orElseThrow(() ->
                                new IOException(
                                        "its manifest is not in containerd's content store"));
        content.copyDocument(image.digest(), blobs);
        var manifests = RegistryManifests.forThisNode(blobs);
        for (String manifest : manifests.candidates(image.digest())) {
            if (!content.has(manifest)) {
                continue;
            }
            content.copyDocument(manifest, blobs);
            String config = manifests.requireConfig(image.digest(), manifest);
            room.require(manifest);
            if (config.equals(id)) {
                exportClassic(id);
            } else if (content.has(config)) {
                content.copy(manifest, blobs);
            } else {
                continue;
            }
            store.add(config, List.of(image.digest(), manifest));
            LOG.info("stored image {} for other nodes", image.reference());
            return;
        }
        throw new IOException("the engine has no manifest of it for " + manifests.architecture());
    }

    private void exportClassic(String id) throws IOException, InterruptedException {
        try {
            new EngineLayers(engine.images().folder()).copy(id, store.blobs());
        } catch (IOException e) {
            LOG.info("image {} is read through the engine's API: {}", id, e.toString());
            engine.images()
                    .save(id, archive -> ImageArchive.readBlobs(archive, store, new HashMap<>()));
        }
    }
}
