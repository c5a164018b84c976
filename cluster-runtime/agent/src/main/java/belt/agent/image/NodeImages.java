package belt.agent.image;

import belt.agent.bind.ProjectFiles;
import belt.agent.lock.KeyedLocks;
import belt.api.ImageMessage;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Loop;
import belt.core.Secret;
import belt.engine.DockerEngine;
import belt.engine.EngineImages;
import belt.engine.EngineProblem;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.NodeId;
import belt.model.image.BuildStream;
import belt.model.image.BuilderInfo;
import belt.model.image.ClusterImage;
import belt.model.image.CopiedFile;
import belt.model.image.RegistryImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The images on a node with an engine: for its tasks, and for the operator. Thread-safe.
public final class NodeImages {
    private static final Logger LOG = LoggerFactory.getLogger(NodeImages.class);
    private static final Duration COLLECTION_INTERVAL = Duration.ofSeconds(10);

    private final Loop loop = new Loop("image collector", Duration.ofHours(1), LOG::warn);
    private final DockerEngine engine;
    private final Path folder;
    private final ImageOrigins origins;
    private final InstantSource clock;
    private final ImageBuilder builder;
    private final ProjectFiles projectFiles;
    private final CopiedFiles copiedFiles = new CopiedFiles(fileImages());
    private final KeyedLocks loads = new KeyedLocks();
    private volatile @Nullable Member member;

    /// The engine's data directory, which is slow to ask for. Reset when reading from it fails.
    private volatile @Nullable Path engineRoot;

    /// The digests of layers by their names in the engine's archives: most layers of a build are those of the last one.
    private volatile Map<String, String> savedLayers = Map.of();

    private record Member(ImageExchange exchange, RegistryCopies copies, Thread collector) {}

    public NodeImages(DockerEngine engine, Path folder, InstantSource clock) {
        this.engine = engine;
        this.folder = folder;
        this.origins = new ImageOrigins(folder.resolve("origins"));
        this.clock = clock;
        this.projectFiles = new ProjectFiles(engine, folder.resolve("files"), fileImages(), clock);
        var store =
                new ImageBuilder.Store() {
                    @Override
                    public void provide(ClusterImage image) throws InterruptedException {
                        NodeImages.this.provide(image);
                    }

                    @Override
                    public String adopt(String id) throws IOException, InterruptedException {
                        return NodeImages.this.adopt(id);
                    }
                };
        this.builder =
                new ImageBuilder(
                        engine,
                        new Buildx(Buildx.LOCATIONS, engine.socket()),
                        origins,
                        store,
                        folder.resolve("builds"));
    }

    /// The node has become a member.
    public void join(ImageExchange.Membership node) {
        leave();
        var exchange = new ImageExchange(node, folder, clock);
        var collector =
                new ImageCollector(
                        engine,
                        exchange.store(),
                        exchange.leader(),
                        origins,
                        folder,
                        unused -> builder.prune(unused, clock.instant()));
        member =
                new Member(
                        exchange,
                        new RegistryCopies(engine, exchange.store(), exchange.fetcher(), folder),
                        Thread.ofVirtual()
                                .name("image-collector")
                                .start(Loop.vital(() -> collect(exchange, collector))));
    }

    /// The node is no member any more, or stops. Its images stay.
    public void leave() {
        Member former = member;
        member = null;
        if (former != null) {
            former.collector().interrupt();
            former.exchange().close();
        }
    }

    /// Empty while the node is no member.
    public Optional<ImageExchange> findExchange() {
        return Optional.ofNullable(member).map(Member::exchange);
    }

    private ImageExchange exchange() {
        return findExchange()
                .orElseThrow(() ->
                        new BeltException.Unreachable(
                                NodeImageProblem.UNAVAILABLE,
                                "this node is not part of a cluster"));
    }

    private void collect(ImageExchange exchange, ImageCollector collector) {
        try {
            while (Deadline.in(COLLECTION_INTERVAL).pause(COLLECTION_INTERVAL)) {
                loop.attempt(() -> {
                    try {
                        exchange.removeForeign(this::removeFromEngine);
                        builder.recover();
                        projectFiles.collect();
                        collector.look();
                    } catch (BeltException.Unreachable e) {
                        LOG.debug("no images are removed: {}", e.getMessage());
                    }
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return false while a container or another image needs it, or the engine fails to remove it
    private boolean removeFromEngine(String digest) throws InterruptedException {
        try {
            for (EngineImages.Listed image : engine.images().list()) {
                for (String tag : image.tags()) {
                    if (ClusterImage.findDigest(tag).filter(digest::equals).isPresent()) {
                        engine.images().untag(tag);
                    }
                }
            }
        } catch (BeltException.Conflict e) {
            LOG.debug("image {} stays: {}", digest, e.getMessage());
            return false;
        } catch (BeltException.OperationFailed e) {
            // The collection of other images, which frees a full disk, must still follow.
            LOG.warn("cannot remove image {}: {}", digest, e.getMessage());
            return false;
        }
        return true;
    }

    /// Puts an image into the engine, under {@link ClusterImage#engineName}.
    ///
    /// @throws BeltException.NotFound if the cluster does not have it
    public void provide(ClusterImage image) throws InterruptedException {
        if (image.digest().isEmpty()) {
            ClusterImage pinned = image.pinned(require(image.name()).digest());
            provide(pinned);
            engine.images().tag(pinned.engineName(), image.engineName());
            return;
        }
        ImageExchange exchange = exchange();
        using(
                NodeImageProblem.UNAVAILABLE,
                () ->
                        loads.with(
                                image.digest(),
                                () -> {
                                    if (engine.findImage(image.engineName()).isEmpty()) {
                                        new ImageLoader(
                                                        engine,
                                                        exchange.store(),
                                                        exchange.fetcher())
                                                .load(image);
                                    }
                                    return true;
                                }));
    }

    /// Puts the image of a spec into the engine, under {@link #engineName}, unless it is there.
    ///
    /// @param login for its registry; null if none
    public void provide(String reference, @Nullable Secret login) throws InterruptedException {
        Optional<ClusterImage> own = ClusterImage.find(reference);
        if (own.isPresent()) {
            provide(own.get());
            return;
        }
        origins.rememberLogin(reference, login);
        if (engine.findImage(engineName(reference)).isPresent()) {
            return;
        }
        Optional<RegistryImage> pinned = RegistryImage.find(reference);
        Member current = member;
        if (pinned.isPresent() && current != null) {
            current.copies().provide(pinned.get(), () -> pullFromRegistry(reference, login));
        } else {
            pullFromRegistry(reference, login);
        }
    }

    /// The name by which the engine knows the image of a spec.
    public String engineName(String reference) throws InterruptedException {
        Optional<String> copy = RegistryImage.find(reference).map(RegistryImage::copyName);
        return copy.isPresent() && engine.findImage(copy.get()).isPresent()
                ? copy.get()
                : ClusterImage.find(reference).map(ClusterImage::engineName).orElse(reference);
    }

    /// Carries out an order of the leader and answers it. Does not block.
    public void received(ImageMessage.Order order) {
        Member current = member;
        if (current != null) {
            Thread.ofVirtual()
                    .name("image-order")
                    .start(() -> current.exchange().answer(carryOut(order, current)));
        }
    }

    private ImageMessage.OrderResult carryOut(ImageMessage.Order order, Member current) {
        try {
            switch (order) {
                case ImageMessage.PrepareImages images -> prepare(images);
                case ImageMessage.DropImage drop -> drop(drop, current.exchange().store());
                case ImageMessage.KeepCopy copy ->
                        current.copies()
                                .keep(
                                        RegistryImage.find(copy.image()).orElseThrow(),
                                        () -> pullFromRegistry(copy.image(), copy.login()));
            }
            return new ImageMessage.OrderResult(order.number(), "", false);
        } catch (IOException | InterruptedException | RuntimeException e) {
            String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
            return new ImageMessage.OrderResult(
                    order.number(), reason, e instanceof BeltException.Unreachable);
        }
    }

    /// @throws BeltException.Unreachable while the image, or the store, is in use
    private void drop(ImageMessage.DropImage order, ImageStore store)
            throws IOException, InterruptedException {
        for (String name : order.names()) {
            store.untag(name);
        }
        Instant before = order.addedBefore();
        boolean done =
                before == null
                        || store.whileUnused(() -> {
                            if (store.find(order.digest())
                                    .filter(image ->
                                            image.summary().tags().isEmpty()
                                                    && !image.added().isAfter(before))
                                    .isEmpty()) {
                                return true;
                            }
                            if (!removeFromEngine(order.digest())) {
                                return false;
                            }
                            store.remove(order.digest());
                            store.sweep();
                            return true;
                        });
        if (!done) {
            throw new BeltException.Unreachable(
                    NodeImageProblem.UNAVAILABLE, "image " + order.digest() + " is in use");
        }
    }

    private void prepare(ImageMessage.PrepareImages order) throws InterruptedException {
        try {
            provide(order.image(), order.login());
        } catch (BeltException.Unreachable e) {
            throw e;
        } catch (BeltException e) {
            // A task would start with whatever the engine has under this name.
            if (engine.findImage(engineName(order.image())).isEmpty()) {
                throw new BeltException.NotFound(
                        EngineProblem.PULL,
                        "No such image: " + order.image() + ": " + e.getMessage());
            }
        }
        for (String files : order.files()) {
            String digest = ClusterImage.find(files).map(ClusterImage::digest).orElse("");
            if (!digest.isEmpty()) {
                using(NodeImageProblem.UNAVAILABLE, () -> exchange().fetcher().require(digest));
            }
        }
    }

    /// The IDs of the engine's images that containers, services or saved releases use.
    ///
    /// @throws BeltException.Unreachable without a leader
    public Set<String> needed() throws InterruptedException {
        List<String> references =
                exchange()
                        .leader()
                        .require(
                                ImageMessage.ListUsedImages::new,
                                ImageMessage.UsedImages.class,
                                _ -> true)
                        .references();
        Set<String> ids = ImageCollector.needed(engine, references);
        for (String reference : references) {
            engine.findImage(engineName(reference)).ifPresent(ids::add);
        }
        return ids;
    }

    public ProjectFiles projectFiles() {
        return projectFiles;
    }

    public FileImages fileImages() {
        return new FileImages(this::exchange);
    }

    public BuilderInfo builder() throws InterruptedException {
        return builder.info();
    }

    /// The digests of those context files that a build has to upload.
    public List<String> missingFiles(List<String> digests) {
        return builder.missing(digests);
    }

    /// Builds an image from a {@link BuildStream}, and keeps it.
    ///
    /// @return its digest
    public String build(InputStream request, Consumer<String> output) throws InterruptedException {
        return using(NodeImageProblem.BAD_CONTEXT, () -> builder.build(request, output));
    }

    /// Pulls an image from its registry, and keeps it.
    ///
    /// @param login as a client sent it; null if none
    /// @return its digest
    public String pull(String reference, @Nullable Secret login) throws InterruptedException {
        return using(
                NodeImageProblem.BAD_ARCHIVE,
                () -> {
                    pullFromRegistry(reference, login);
                    return adopt(engine.findImage(reference).orElse(reference));
                });
    }

    /// Keeps an image that the engine has, and returns its digest.
    public String store(String id) throws InterruptedException {
        return using(NodeImageProblem.BAD_ARCHIVE, () -> adopt(id));
    }

    /// The paths of an image's `VOLUME` instructions.
    ///
    /// @param pull whether to pull the image from its registry if the node lacks it
    public List<String> volumes(String reference, boolean pull, @Nullable Secret login)
            throws InterruptedException {
        ClusterImage own = ClusterImage.find(reference).orElse(null);
        if (own != null) {
            String digest = own.digest().isEmpty() ? require(own.name()).digest() : own.digest();
            return using(
                    NodeImageProblem.UNAVAILABLE,
                    () -> {
                        exchange().fetcher().require(digest);
                        return ImageConfig.volumes(exchange().store().blobs().document(digest));
                    });
        }
        if (pull) {
            provide(reference, login);
        }
        return engine.images().volumes(engineName(reference));
    }

    /// The files of variables in a pinned image, and at least its other copied files that have one of these sizes in bytes.
    public List<CopiedFile> copiedFiles(ClusterImage image, Set<Long> sizes)
            throws InterruptedException {
        return using(
                NodeImageProblem.UNAVAILABLE, () -> copiedFiles.list(exchange(), image, sizes));
    }

    /// Also records the pull, so that the collector may remove the image later.
    private void pullFromRegistry(String reference, @Nullable Secret login)
            throws InterruptedException {
        engine.pull(reference, login);
        engine.findImage(reference)
                .filter(ClusterImage::isDigest)
                .ifPresent(id -> origins.pulled(id, reference, login));
    }

    /// On a manager: lets a node fetch an image that none of its tasks uses.
    public void lend(NodeId node, String digest) {
        if (!exchange().lend(node, digest)) {
            throw new BeltException.Unreachable(
                    NodeImageProblem.UNAVAILABLE, "this manager is not connected to the leader");
        }
    }

    /// Removes a name on this manager. The collector may then remove the image.
    public void untag(String name) throws InterruptedException {
        using(
                NodeImageProblem.UNAVAILABLE,
                () -> {
                    exchange().store().untag(name);
                    return true;
                });
    }

    private String adopt(String id) throws IOException, InterruptedException {
        ImageStore store = exchange().store();
        if (store.find(id).isPresent()) {
            // dates it again, so that it does not go with a preview that has built the same
            return store.add(id).digest();
        }
        try {
            Path known = engineRoot;
            Path root = known == null ? engine.images().folder() : known;
            engineRoot = root;
            Optional<ContainerdLayers> containerd = ContainerdLayers.find(root, id);
            if (containerd.isPresent()) {
                String digest = store.add(containerd.get().copy(id, store.blobs())).digest();
                engine.images().tag(id, ImageLoader.localName(digest));
                return digest;
            }
            new EngineLayers(root).copy(id, store.blobs());
            return store.add(id).summary().digest();
        } catch (IOException e) {
            engineRoot = null;
            LOG.info("image {} is read through the engine's API: {}", id, e.toString());
        }
        try {
            String digest = export(id, store);
            if (!digest.equals(id)) {
                engine.images().tag(id, ImageLoader.localName(digest));
            }
            return digest;
        } catch (ImageArchive.Incomplete e) {
            LOG.info("completing image {} with layers from the store", id);
            return export(new ImageLoader(engine, store, exchange().fetcher()).complete(e), store);
        }
    }

    private String export(String id, ImageStore store) throws IOException, InterruptedException {
        var files = new HashMap<>(savedLayers);
        String digest =
                engine.images()
                        .save(id, archive -> ImageArchive.read(archive, store, files))
                        .digest();
        files.entrySet()
                .removeIf(file ->
                        !ImageArchive.LAYER.matcher(file.getKey()).matches()
                                || !store.blobs().has(file.getValue()));
        savedLayers = Map.copyOf(files);
        return digest;
    }

    /// Keeps the image of an archive. The engine does not see it until a task needs it.
    ///
    /// @return its digest
    public String add(InputStream archive) throws InterruptedException {
        return using(
                NodeImageProblem.BAD_ARCHIVE,
                () -> ImageArchive.read(archive, exchange().store(), new HashMap<>()).digest());
    }

    /// Gives a pinned image its name, on a manager, which fetches it if another node has it.
    public void tag(ClusterImage image) throws InterruptedException {
        ImageExchange exchange = exchange();
        // later than the name's present use, whatever the clock of the manager that gave it
        Instant given =
                list(image.name()).stream()
                        .flatMap(each -> each.image().tags().stream())
                        .map(tag -> tag.given().plusMillis(1))
                        .reduce(clock.instant(), (one, other) -> one.isAfter(other) ? one : other);
        using(
                NodeImageProblem.UNAVAILABLE,
                () -> {
                    exchange.keep(
                            image.digest(), List.of(new ImageSummary.Tag(image.name(), given)));
                    return true;
                });
        Thread.ofVirtual().name("image-tag").start(() -> provideIfLocal(image));
    }

    /// Tags an image that was built on this node in the engine, so that its first task does not have to wait for that.
    private void provideIfLocal(ClusterImage image) {
        try {
            if (engine.findImage(ImageLoader.localName(image.digest())).isPresent()) {
                provide(image);
            }
        } catch (BeltException e) {
            LOG.debug("image {} is tagged when a task needs it: {}", image.name(), e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// The cluster's images, as the leader knows them.
    ///
    /// @param name with host and tag; empty for all
    public List<ImageStatus> list(String name) throws InterruptedException {
        return exchange()
                .leader()
                .require(
                        number -> new ImageMessage.ListImages(number, name),
                        ImageMessage.ImageList.class,
                        list -> list.complete() || !name.isEmpty() && !list.images().isEmpty())
                .images();
    }

    /// @throws BeltException.NotFound if no image has the name
    public ImageSummary require(String name) throws InterruptedException {
        return list(name).stream()
                .findFirst()
                .map(ImageStatus::image)
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                NodeImageProblem.UNAVAILABLE, "the cluster has no image " + name));
    }

    private <T> T using(NodeImageProblem problem, ImageStore.Work<T> work)
            throws InterruptedException {
        try {
            return exchange().store().using(work);
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("work on an image");
            }
            throw new BeltException.OperationFailed(
                    problem,
                    "the image cannot be stored: "
                            + Objects.requireNonNullElse(e.getMessage(), "unexpected end of data"),
                    e);
        }
    }

    public Loop loop() {
        return loop;
    }
}
