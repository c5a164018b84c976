package belt.agent.image;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.core.tar.TarInput;
import belt.engine.DockerEngine;
import belt.model.image.ClusterImage;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts images of the cluster into the engine.
record ImageLoader(DockerEngine engine, ImageStore store, ImageFetcher fetcher) {
    private static final Logger LOG = LoggerFactory.getLogger(ImageLoader.class);

    /// Within {@link ImageStore#using}.
    ///
    /// @param image pinned
    void load(ClusterImage image) throws IOException, InterruptedException {
        load(image.digest(), image.engineName(), () -> fetcher.require(image.digest()));
    }

    /// @param digest of the image's configuration
    /// @param source returns the image from the store, after fetching it if necessary
    void load(String digest, String name, ImageStore.Work<ImageStore.Stored> source)
            throws IOException, InterruptedException {
        for (String present : List.of(digest, localName(digest))) {
            if (engine.findImage(present).isPresent()) { // built here, or known by another name
                engine.images().tag(present, name);
                return;
            }
        }
        boolean containerd = engine.images().usesContainerd();
        ImageStore.Stored stored = source.run();
        try {
            int known = knownLayers(stored, containerd);
            send(
                    name,
                    containerd && known > 0
                            ? out -> new OciArchive(out, store.blobs()).write(stored, name, known)
                            : out -> ImageArchive.write(stored, name, known, store.blobs(), out));
        } catch (BeltException.OperationFailed
                | BeltException.InvalidInput
                | BeltException.Unreachable e) {
            LOG.warn(
                    "loading image {} again, verified and with all layers: {}",
                    digest,
                    e.getMessage());
            for (String blob : stored.blobs()) {
                store.verify(blob);
            }
            ImageStore.Stored verified = source.run();
            send(name, out -> ImageArchive.write(verified, name, 0, store.blobs(), out));
        }
    }

    /// The name of an image that was built or pulled on this node, in an engine that does not know it by the cluster's digest.
    static String localName(String digest) {
        return new ClusterImage("belt/local", "latest", digest).engineName();
    }

    /// Gives the engine the layers that it needs to export an image.
    ///
    /// @return the name under which it can be exported
    String complete(ImageArchive.Incomplete image) throws IOException, InterruptedException {
        String name = localName(String.valueOf(image.config().get("digest")));
        List<String> layers = readConfig(image).layers();
        send(name, out -> new OciArchive(out, store.blobs()).complete(image, layers, name));
        return name;
    }

    /// The engine neither exports nor shows the configuration of an incomplete image, but does so for one that has no layers to miss.
    private ImageConfig readConfig(ImageArchive.Incomplete image)
            throws IOException, InterruptedException {
        String digest = String.valueOf(image.config().get("digest"));
        String name = new ClusterImage("belt/config", RandomId.next(), "").name();
        send(
                name,
                out -> new OciArchive(out, store.blobs()).finish(name, image.config(), List.of()));
        try {
            return engine.images()
                    .save(
                            name,
                            archive -> {
                                var tar = new TarInput(archive);
                                for (Optional<String> file = tar.nextFile();
                                        file.isPresent();
                                        file = tar.nextFile()) {
                                    if (file.get().endsWith(ClusterImage.hex(digest))) {
                                        return ImageConfig.parse(tar.readAllBytes());
                                    }
                                }
                                throw image;
                            });
        } finally {
            engine.images().untag(name);
        }
    }

    /// The digests of the images that were loaded from the store. Those built or pulled here have differently compressed layers.
    private Set<String> loaded() throws InterruptedException {
        return engine.images().list().stream()
                .flatMap(image ->
                        image.tags().stream()
                                .flatMap(tag -> ClusterImage.findDigest(tag).stream())
                                .filter(digest -> !image.tags().contains(localName(digest))))
                .collect(Collectors.toSet());
    }

    /// How many of the lowest layers the engine has from other images.
    private int knownLayers(ImageStore.Stored image, boolean containerd)
            throws InterruptedException {
        List<ImageStore.Stored> nearestFirst =
                store.all().stream()
                        .filter(other -> shared(image, other) > 0)
                        .sorted(Comparator.comparingInt(other -> -shared(image, other)))
                        .toList();
        Set<String> loaded = containerd && !nearestFirst.isEmpty() ? loaded() : Set.of();
        for (ImageStore.Stored other : nearestFirst) {
            if (containerd
                    ? loaded.contains(other.key())
                    : engine.findImage(other.digest()).isPresent()) {
                return shared(image, other);
            }
        }
        return 0;
    }

    private static int shared(ImageStore.Stored one, ImageStore.Stored other) {
        int first = Arrays.mismatch(one.layers().toArray(), other.layers().toArray());
        return first < 0 ? one.layers().size() : first;
    }

    private interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private void send(String name, Content content) throws IOException, InterruptedException {
        Pipe pipe = Pipe.open();
        try (InputStream archive = Channels.newInputStream(pipe.source())) {
            Thread.ofVirtual()
                    .name("image-archive")
                    .start(() -> {
                        try (var out =
                                new BufferedOutputStream(Channels.newOutputStream(pipe.sink()))) {
                            content.writeTo(out);
                        } catch (
                                IOException
                                        e) { // the engine then refuses the archive, whose manifest
                            // is its last file
                            LOG.warn(
                                    "image {} was not passed to the engine: {}",
                                    name,
                                    e.toString());
                        }
                    });
            engine.images().load(archive);
        } catch (BeltException.OperationFailed e) {
            // An image that was not unpacked must not count as present.
            engine.images().untag(name);
            throw e;
        }
    }
}
