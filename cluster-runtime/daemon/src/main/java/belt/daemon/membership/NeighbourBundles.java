package belt.daemon.membership;

import belt.core.BeltException;
import belt.core.ClusterPorts;
import belt.daemon.config.DaemonConfig;
import belt.pki.NodeIdentity;
import belt.transport.CloseCause;
import belt.transport.Downloads;
import belt.transport.EventLoops;
import belt.transport.Stream;
import belt.transport.StreamListener;
import belt.transport.StreamServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the node bundle with which this worker was set up or upgraded to the machines after it. After an hour, or when a volume move needs
/// the port, the file is deleted and the port is closed. No credential is needed: a bundle
/// contains no secrets, and its receiver checks its digest.
final class NeighbourBundles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NeighbourBundles.class);

    /// Firewalls open it between all nodes, but the cluster port on managers only.
    static final int PORT = ClusterPorts.PROBES;

    private static final Duration KEPT = Duration.ofHours(1);

    private final StreamServer server;
    private final Path folder;
    private final CountDownLatch closed = new CountDownLatch(1);

    private NeighbourBundles(StreamServer server, Path folder) {
        this.folder = folder;
        this.server = server;
    }

    /// Empty if this worker has no bundle to pass on, or its port is taken.
    static Optional<NeighbourBundles> open(
            DaemonConfig config,
            Supplier<NodeIdentity> identity,
            EventLoops loops,
            InstantSource clock) {
        Path folder = BundleCache.folder(config);
        if (files(folder).isEmpty()) {
            return Optional.empty();
        }
        try {
            var settings =
                    StreamServer.Settings.of(
                            new InetSocketAddress(config.builtIn().bindAddress(), PORT),
                            identity,
                            clock);
            var neighbours =
                    new NeighbourBundles(
                            StreamServer.bind(
                                    loops,
                                    settings,
                                    new NoStreams(),
                                    request ->
                                            BundleCache.file(folder, request.path())
                                                    .map(Downloads.LocalFile::new)),
                            folder);
            Thread.ofVirtual().name("bundle-expiry").start(neighbours::expire);
            return Optional.of(neighbours);
        } catch (BeltException.OperationFailed e) {
            LOG.warn("cannot serve the node bundle to other nodes: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static List<Path> files(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.toList();
        } catch (IOException e) {
            LOG.warn("cannot read directory {}: {}", folder, e.getMessage());
            return List.of();
        }
    }

    private void expire() {
        try {
            if (!closed.await(KEPT.toSeconds(), TimeUnit.SECONDS)) {
                end();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Frees the port and deletes the bundle. Machines that are still sent here ask a manager again.
    synchronized void end() {
        if (closed.getCount() == 0) {
            return;
        }
        close();
        try {
            for (Path file : files(folder)) {
                Files.delete(file);
            }
        } catch (IOException e) {
            LOG.warn("a node bundle cannot be deleted: {}", e.toString());
        }
    }

    @Override
    public synchronized void close() {
        if (closed.getCount() > 0) {
            closed.countDown();
            server.close();
        }
    }

    /// A node that takes this one for a manager looks for another one.
    private static final class NoStreams implements StreamListener {
        @Override
        public void onOpen(Stream stream) {
            stream.close();
        }

        @Override
        public void onFrame(Stream stream, byte kind, byte[] payload) {}

        @Override
        public void onClose(Stream stream, CloseCause cause) {}
    }
}
