package belt.agent.image;

import belt.core.BeltException;
import belt.core.image.ClusterImage;
import belt.engine.DockerEngine;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts images of the cluster into the engine.
record ImageLoader(DockerEngine engine, ImageStore store, ImageFetcher fetcher) {
    private static final Logger LOG = LoggerFactory.getLogger(ImageLoader.class);

    /// Within {@link ImageStore#using}.
    ///
    /// @param image pinned
    void load(ClusterImage image) throws IOException, InterruptedException {
        if (engine.findImage(image.digest()).isPresent()) { // built here, or known by another name
            engine.images().tag(image.digest(), image.engineName());
            return;
        }
        ImageStore.Stored stored = fetcher.require(image.digest());
        try {
            send(stored, image.engineName(), knownLayers(stored));
        } catch (BeltException.OperationFailed
                | BeltException.InvalidInput
                | BeltException.Unreachable e) {
            LOG.warn(
                    "loading image {} again, verified and with all layers: {}",
                    image.digest(),
                    e.getMessage());
            for (String blob : stored.blobs()) {
                store.verify(blob);
            }
            send(fetcher.require(image.digest()), image.engineName(), 0);
        }
    }

    /// How many of the lowest layers the engine has from other images.
    private int knownLayers(ImageStore.Stored image) throws InterruptedException {
        List<ImageStore.Stored> nearestFirst =
                store.list().stream()
                        .filter(other -> shared(image, other) > 0)
                        .sorted(Comparator.comparingInt(other -> -shared(image, other)))
                        .toList();
        for (ImageStore.Stored other : nearestFirst) {
            if (engine.findImage(other.digest()).isPresent()) {
                return shared(image, other);
            }
        }
        return 0;
    }

    private static int shared(ImageStore.Stored one, ImageStore.Stored other) {
        int first = Arrays.mismatch(one.layers().toArray(), other.layers().toArray());
        return first < 0 ? one.layers().size() : first;
    }

    private void send(ImageStore.Stored image, String name, int known)
            throws IOException, InterruptedException {
        Pipe pipe = Pipe.open();
        try (InputStream archive = Channels.newInputStream(pipe.source())) {
            Thread.ofVirtual()
                    .name("image-archive")
                    .start(() -> {
                        try (var out =
                                new BufferedOutputStream(Channels.newOutputStream(pipe.sink()))) {
                            ImageArchive.write(image, name, known, store.blobs(), out);
                        } catch (
                                IOException
                                        e) { // the engine then refuses the archive, whose manifest
                            // is its last file
                            LOG.warn(
                                    "image {} was not passed to the engine: {}",
                                    image.digest(),
                                    e.toString());
                        }
                    });
            engine.images().load(archive);
        }
    }
}
