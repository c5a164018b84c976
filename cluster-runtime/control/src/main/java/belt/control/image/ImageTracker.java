package belt.control.image;

import belt.api.ImageMessage;
import belt.control.dispatcher.NodeLink;
import belt.control.slot.ImagePreparer;
import belt.core.Deadline;
import belt.core.Loop;
import belt.model.ImageSummary;
import belt.model.NodeId;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.state.ProjectPreview;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's end of the messages about images. It writes nothing to the store: nodes report again to the next leader. One thread
/// owns the state.
public final class ImageTracker implements ImagePreparer, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ImageTracker.class);
    private static final Duration REPLICATION_INTERVAL = Duration.ofSeconds(2);
    private static final int QUERY_SECONDS = 5;

    private final Loop loop = new Loop("image tracker", LOG::error);
    private final Store store;
    private final ImageRouting routing;
    private final BlockingQueue<Consumer<View>> inbox = new LinkedBlockingQueue<>();
    private final Thread thread =
            Thread.ofVirtual().name("image-tracker").unstarted(Loop.vital(this::run));

    public ImageTracker(Store store, InstantSource clock) {
        this.store = store;
        this.routing = new ImageRouting(clock);
    }

    public void start() {
        thread.start();
    }

    /// Does not block.
    public void received(NodeLink link, ImageMessage.ToLeader message) {
        inbox.add(view -> routing.received(view, link, message));
    }

    /// Does not block.
    public void disconnected(NodeLink link) {
        inbox.add(_ -> routing.disconnected(link));
    }

    /// Empty if no node has reported the image, or the leadership has ended.
    public Optional<String> findArchitecture(ClusterImage image) {
        var result = new CompletableFuture<Optional<String>>();
        inbox.add(
                view -> result.complete(routing.find(view, image).map(ImageSummary::architecture)));
        return result.completeOnTimeout(Optional.empty(), QUERY_SECONDS, TimeUnit.SECONDS).join();
    }

    /// Tells the managers that keep a pinned image to give it this name, and returns whether it has the name already.
    public boolean name(ClusterImage image) {
        var result = new CompletableFuture<Boolean>();
        inbox.add(view -> result.complete(routing.name(view, image)));
        return result.completeOnTimeout(false, QUERY_SECONDS, TimeUnit.SECONDS).join();
    }

    /// Tells the nodes to delete the images that only a preview has used, and returns whether none of them has one left.
    public boolean drop(ProjectPreview preview) {
        var result = new CompletableFuture<Boolean>();
        inbox.add(view -> result.complete(routing.drop(view, preview)));
        return result.completeOnTimeout(false, QUERY_SECONDS, TimeUnit.SECONDS).join();
    }

    /// Lets a node fetch the images of a service of which it has no task yet. Does not block.
    public void lend(NodeId node, ServiceSpec spec) {
        inbox.add(_ -> routing.lend(node, spec));
    }

    @Override
    public CompletionStage<Result> prepare(NodeId node, ServiceSpec spec, long slot) {
        var result = new CompletableFuture<Result>();
        inbox.add(_ -> routing.prepare(node, spec, result::complete));
        return result;
    }

    private void run() {
        try {
            while (true) {
                Deadline next = Deadline.in(REPLICATION_INTERVAL);
                while (!next.passed()) {
                    Consumer<View> work = inbox.poll(next.left().toNanos(), TimeUnit.NANOSECONDS);
                    if (work != null) {
                        withView(work);
                    }
                }
                withView(routing::replicate);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void withView(Consumer<View> work) throws InterruptedException {
        loop.attempt(() ->
                store.read(view -> {
                    work.accept(view);
                    return true;
                }));
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
