package belt.agent.container;

import belt.agent.image.NodeImages;
import belt.core.BeltException;
import belt.core.Secret;
import belt.engine.DockerEngine;
import belt.model.image.ClusterImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ensures that an image is on the node before a container needs it. A local image is used without asking the registry
/// (docs/adr/0081); tasks that need the same missing image, with the same credentials, share one pull.
final class ImagePulls {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePulls.class);

    private final DockerEngine engine;
    private final @Nullable NodeImages own;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Pull, CompletableFuture<Optional<String>>> running = new HashMap<>();

    private record Pull(String image, @Nullable Secret credentials) {}

    /// @param own null on a node that keeps no images of the cluster
    ImagePulls(DockerEngine engine, @Nullable NodeImages own) {
        this.engine = engine;
        this.own = own;
    }

    /// Pulls the image if it is missing.
    ///
    /// @param credentials for the registry, as a client sent them; null if none
    /// @return why the pull failed; empty if it did not
    Optional<String> ensure(String image, @Nullable Secret credentials)
            throws InterruptedException {
        Optional<ClusterImage> ours = ClusterImage.find(image);
        // the leader knows what a name of the cluster means now, and answers at once
        boolean settled = ours.filter(name -> name.digest().isEmpty()).isEmpty();
        if (settled && engine.findImage(engineName(image)).isPresent()) {
            return Optional.empty();
        }
        CompletableFuture<Optional<String>> pull;
        lock.lock();
        try {
            pull = running.computeIfAbsent(new Pull(image, credentials), this::begin);
        } finally {
            lock.unlock();
        }
        Runnable waited = engine.checks().awaitingImage();
        try {
            return pull.get();
        } catch (ExecutionException e) {
            throw new BeltException.Bug("the pull of image " + image + " ended badly", e);
        } finally {
            waited.run();
        }
    }

    /// The name by which the engine knows an image.
    String engineName(String image) throws InterruptedException {
        return own == null
                ? ClusterImage.find(image).map(ClusterImage::engineName).orElse(image)
                : own.engineName(image);
    }

    /// The pull has its own thread, so that stopping one task does not cancel it for the others.
    private CompletableFuture<Optional<String>> begin(Pull spec) {
        var done = new CompletableFuture<Optional<String>>();
        Thread.ofVirtual().name("pull " + spec.image()).start(() -> pull(spec, done));
        return done;
    }

    private void pull(Pull spec, CompletableFuture<Optional<String>> done) {
        Optional<String> failure = Optional.empty();
        try {
            LOG.info("pulling image {}", spec.image());
            if (own != null) {
                own.provide(spec.image(), spec.credentials());
            } else {
                engine.pull(spec.image(), spec.credentials());
            }
        } catch (BeltException e) {
            LOG.warn("image {} is not on this node: {}", spec.image(), e.getMessage());
            failure = Optional.ofNullable(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.lock();
            try {
                running.remove(spec);
            } finally {
                lock.unlock();
            }
            done.complete(failure);
        }
    }
}
