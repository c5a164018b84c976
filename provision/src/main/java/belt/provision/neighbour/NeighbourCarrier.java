package belt.provision.neighbour;

import belt.core.BeltException;
import belt.provision.neighbour.Neighbours.Neighbour;
import belt.provision.neighbour.PassingScripts.Source;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.BundleCarrier;
import belt.provision.step.LineTail;
import belt.provision.step.NodeBundle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings node bundles to many machines. The first copies are sent from here; the other machines get theirs from one
/// that has it, and from here if they reach none. Closing it ends what it started on machines.
public final class NeighbourCarrier implements BundleCarrier, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NeighbourCarrier.class);

    /// Fewer bytes for all machines together are sent faster than a machine is prepared to pass them on.
    private static final long SMALL = 2 << 20;

    private static final int OWN_COPIES = 4;
    private static final int TRIES = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final SshClient client;
    private final int machines;
    private final int together;
    private final int ownCopies;
    private final Source source;
    private final List<SshTarget> candidates;

    /// By digest, the machines that may have kept the archive and have not been found to lack it.
    private final Map<String, Deque<SshTarget>> holders = new ConcurrentHashMap<>();

    private final ReentrantLock search = new ReentrantLock();
    private final Map<String, Neighbours> byDigest = new ConcurrentHashMap<>();
    private final Map<String, String> addresses = new ConcurrentHashMap<>();
    private final Queue<Station> stations = new ConcurrentLinkedQueue<>();
    private final AtomicInteger passedOn = new AtomicInteger();

    /// @param client opens the connections that keep neighbours at work
    /// @param machines how many machines may need a bundle
    /// @param together how many of them are worked on at a time
    public NeighbourCarrier(SshClient client, int machines, int together) {
        this(client, machines, together, OWN_COPIES);
    }

    /// @param ownCopies copies that are sent from here before a machine waits for a neighbour
    NeighbourCarrier(SshClient client, int machines, int together, int ownCopies) {
        this(client, machines, together, ownCopies, Source.INCOMING, List.of());
    }

    /// A carrier that sends a copy only if no machine has one. The machines that serve an archive keep it for later commands.
    ///
    /// @param candidates the machines that may have kept an archive
    static NeighbourCarrier keeping(
            SshClient client, int machines, int together, List<SshTarget> candidates) {
        return new NeighbourCarrier(client, machines, together, 0, Source.KEEP, candidates);
    }

    private NeighbourCarrier(
            SshClient client,
            int machines,
            int together,
            int ownCopies,
            Source source,
            List<SshTarget> candidates) {
        this.source = source;
        this.candidates = List.copyOf(candidates);
        this.client = client;
        this.machines = machines;
        this.together = together;
        this.ownCopies = ownCopies;
    }

    @Override
    public void bring(SshSession session, NodeBundle bundle, String path, LongConsumer progress)
            throws InterruptedException {
        if (machines <= Math.max(1, ownCopies) || size(bundle) * machines < SMALL) {
            BundleCarrier.upload().bring(session, bundle, path, progress);
            return;
        }
        Neighbours neighbours =
                byDigest.computeIfAbsent(
                        bundle.sha256(),
                        _ -> new Neighbours(machines, together, ownCopies, TIMEOUT));
        LongConsumer moved =
                bytes -> {
                    neighbours.moved();
                    progress.accept(bytes);
                };
        boolean arrived = false;
        for (int i = 0; i < TRIES && !arrived; i++) {
            openHolder(bundle, neighbours);
            Optional<Neighbour> from = neighbours.next();
            try {
                if (from.isPresent()) {
                    arrived = fetch(session, bundle, path, from.get(), moved);
                    passedOn.addAndGet(arrived ? 1 : 0);
                } else {
                    BundleCarrier.upload().bring(session, bundle, path, moved);
                    arrived = true;
                }
                // before the transfer ends, so that waiting machines see that a source is coming
                if (arrived) {
                    passOn(session, bundle, neighbours);
                }
            } finally {
                neighbours.ended(from, arrived);
            }
        }
        if (!arrived) {
            BundleCarrier.upload().bring(session, bundle, path, moved);
            passOn(session, bundle, neighbours);
        }
    }

    /// Says where the others reach a machine, if not where the operator does.
    void locate(String machine, String address) {
        addresses.put(machine, address);
    }

    /// How many machines have got a bundle from another machine.
    int passedOn() {
        return passedOn.get();
    }

    private static long size(NodeBundle bundle) {
        try {
            return Files.size(bundle.archive());
        } catch (IOException e) {
            return 0; // the upload reports it
        }
    }

    /// @return whether the file is in place
    private static boolean fetch(
            SshSession session,
            NodeBundle bundle,
            String path,
            Neighbour from,
            LongConsumer progress)
            throws InterruptedException {
        String input = from.host() + "\n" + from.token() + "\n";
        var errors = new LineTail(1, _ -> {});
        ExecResult result =
                session.run(
                        RemoteCommand.of(PassingScripts.fetch(path, bundle.sha256()))
                                .root()
                                .to("get the node bundle from a neighbor")
                                .reading(
                                        new ByteArrayInputStream(
                                                input.getBytes(StandardCharsets.US_ASCII)))
                                .writing(sizes(progress), errors));
        if (!result.ok()) {
            LOG.info(
                    "{} cannot get the node bundle from {}: {}",
                    session.target().node(),
                    from.host(),
                    errors.lines());
        }
        return result.ok();
    }

    private static OutputStream sizes(LongConsumer progress) {
        var last = new long[1];
        return new LineTail(
                1,
                line -> {
                    if (line.matches("\\d{1,12}") && Long.parseLong(line) > last[0]) {
                        last[0] = Long.parseLong(line);
                        progress.accept(last[0]);
                    }
                });
    }

    private void passOn(SshSession session, NodeBundle bundle, Neighbours neighbours)
            throws InterruptedException {
        if (neighbours.wantsAnother()
                && open(session.target(), bundle, source, neighbours)
                && source == Source.KEEP) {
            holdersOf(bundle).addFirst(session.target());
        }
    }

    private Deque<SshTarget> holdersOf(NodeBundle bundle) {
        return holders.computeIfAbsent(
                bundle.sha256(), _ -> new ConcurrentLinkedDeque<>(candidates));
    }

    /// Finds a source after an earlier command, or after the stations have ended during a long pause.
    private void openHolder(NodeBundle bundle, Neighbours neighbours) throws InterruptedException {
        search.lockInterruptibly();
        try {
            Deque<SshTarget> left = holdersOf(bundle);
            while (neighbours.lacksSource() && !left.isEmpty()) {
                neighbours.expectHolder();
                open(left.removeFirst(), bundle, Source.KEPT, neighbours);
            }
        } finally {
            search.unlock();
        }
    }

    /// @return whether the machine has the archive
    private boolean open(SshTarget machine, NodeBundle bundle, Source from, Neighbours neighbours)
            throws InterruptedException {
        try {
            String address = addresses.getOrDefault(machine.node(), machine.host());
            Station station =
                    Station.open(
                            client,
                            machine,
                            address,
                            PassingScripts.serve(bundle, from),
                            neighbours);
            stations.removeIf(Station::isOver);
            stations.add(station);
            return !station.isOver();
        } catch (BeltException e) {
            neighbours.withdraw();
            LOG.info("{} passes no bundle on: {}", machine.node(), e.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            stations.forEach(station -> threads.execute(station::close));
        }
    }
}
