package belt.agent.image;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.engine.DockerEngine;
import belt.linux.BootId;
import belt.model.image.BuildOptions;
import belt.model.image.BuildRequest;
import belt.model.image.BuildStream;
import belt.model.image.BuilderInfo;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs this node's builds and owns their directory, which has the context cache and a {@link BuildDirectory} for each running build.
/// Thread-safe; the monitor guards the cleanup after a restart.
final class ImageBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(ImageBuilder.class);
    private static final long MAX_CACHE_BYTES = 2L << 30;

    /// The cache takes at most one twentieth of its disk.
    private static final int DISK_SHARE = 20;

    /// The cluster's images on this node.
    interface Store {
        /// Puts an image into the engine.
        void provide(ClusterImage image) throws InterruptedException;

        /// Stores an image of the engine, and returns its digest.
        String adopt(String id) throws IOException, InterruptedException;
    }

    private final DockerEngine engine;
    private final Buildx buildx;
    private final ClassicBuilder classic;
    private final Store store;
    private final Path root;
    private final Path cacheDirectory;
    private final ContextCache cache;
    private boolean recovered;

    ImageBuilder(DockerEngine engine, Buildx buildx, ImageOrigins origins, Store store, Path root) {
        this.engine = engine;
        this.buildx = buildx;
        this.classic = new ClassicBuilder(engine.images(), origins);
        this.store = store;
        this.root = root;
        this.cacheDirectory = root.resolve("cache-" + BootId.current());
        this.cache = new ContextCache(cacheDirectory);
    }

    BuilderInfo info() throws InterruptedException {
        return new BuilderInfo(engine.version(), buildx.version());
    }

    List<String> missing(List<String> digests) {
        return digests.stream().filter(digest -> !cache.has(digest)).toList();
    }

    /// Removes the builds of an earlier process and the cache of an earlier boot. Only the first call has an effect.
    synchronized void recover() throws IOException {
        if (!recovered && Files.isDirectory(root)) {
            try (DirectoryStream<Path> stale =
                    Files.newDirectoryStream(root, path -> !path.equals(cacheDirectory))) {
                for (Path path : stale) {
                    new BuildDirectory(path).close();
                }
            }
        }
        recovered = true;
    }

    private BuildDirectory newDirectory() throws IOException {
        recover();
        Files.createDirectories(cacheDirectory);
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        return BuildDirectory.create(root);
    }

    /// Builds a {@link BuildStream}.
    ///
    /// @return the digest of the stored image
    String build(InputStream body, Consumer<String> output)
            throws IOException, InterruptedException {
        var in = new BufferedInputStream(body, 64 << 10);
        BuildRequest request = BuildStream.readRequest(in);
        try (BuildDirectory directory = newDirectory()) {
            for (int i = 0; i <= request.directories().size(); i++) {
                new ContextReceiver(cache, directory.context(request, i)).receive(in);
            }
            boolean pull = prepareBases(request);
            if (!request.classicDockerfile().isEmpty()) {
                return store.adopt(classic.build(request, directory, pull, output));
            }
            // The collector recognizes a name of this form if a crash leaves it behind.
            String tag = new ClusterImage("belt/build", Sha256.ofText(RandomId.next()), "").name();
            buildx.build(request, directory, pull, tag, output);
            String id = engine.findImage(tag).orElse(tag);
            String digest = store.adopt(id);
            // With the containerd store, the ids differ and adopting has added this name.
            if (digest.equals(id)) {
                engine.images().tag(tag, ImageLoader.localName(digest));
            }
            Thread.ofVirtual().name("build-untag").start(() -> untag(tag));
            return digest;
        } finally {
            cache.trim(Math.min(MAX_CACHE_BYTES, root.toFile().getTotalSpace() / DISK_SHARE));
        }
    }

    private void untag(String tag) {
        try {
            engine.images().untag(tag);
        } catch (BeltException e) {
            LOG.debug("the temporary name {} stays: {}", tag, e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Loads the base images that the cluster keeps. No registry has them, so if the build wants newer images, the others are pulled here.
    ///
    /// @return whether the builder has to pull
    private boolean prepareBases(BuildRequest request) throws InterruptedException {
        BuildOptions options = request.options();
        if (!provide(request.images().values()) || !options.pull()) {
            return options.pull();
        }
        for (String name : request.parseDockerfile().images(options.args(), options.target())) {
            String image = request.images().getOrDefault(name, name);
            if (ClusterImage.find(image).isEmpty() && !request.directories().contains(name)) {
                engine.pull(image, request.logins().get(ImageName.registry(image)));
            }
        }
        return false;
    }

    /// @return whether any of them is an image of the cluster
    private boolean provide(Collection<String> references) throws InterruptedException {
        List<ClusterImage> images =
                references.stream().flatMap(name -> ClusterImage.find(name).stream()).toList();
        for (ClusterImage image : images) {
            store.provide(image);
        }
        return !images.isEmpty();
    }

    /// Removes cached files and BuildKit's cache entries that have not been used for some time, if belt has built on this node.
    void prune(Duration unused, Instant now) throws IOException, InterruptedException {
        if (Files.isDirectory(root)) {
            cache.expire(now.minus(unused));
            if (!buildx.version().isEmpty()) {
                engine.images().pruneBuildCache(unused);
            }
        }
    }
}
