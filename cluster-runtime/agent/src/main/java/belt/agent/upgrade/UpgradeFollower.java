package belt.agent.upgrade;

import belt.agent.upgrade.BundleArchives.Source;
import belt.api.Message;
import belt.api.UpgradeMessage;
import belt.api.UpgradeMessage.Install;
import belt.api.UpgradeMessage.Orders;
import belt.core.Backoff;
import belt.core.BeltException;
import belt.core.ClusterPorts;
import belt.core.Deadline;
import belt.core.Loop;
import belt.model.NodeBuild;
import belt.model.NodeBuild.Phase;
import belt.model.upgrade.Bundle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the leader's upgrade orders, and reports how far the node is. One thread does the work; the monitor keeps reports in order.
public final class UpgradeFollower implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(UpgradeFollower.class);

    /// A daemon that ends when it receives its tasks and networks does not pass its trial.
    private static final Duration SETTLING = Duration.ofSeconds(1);

    private static final Duration IDLE = Duration.ofHours(1);
    private static final Duration PEER_PATIENCE = Duration.ofMinutes(1);
    private static final Duration MANAGER_PATIENCE = Duration.ofHours(1);

    /// A worker fails when all sources have failed this many times.
    private static final int MAX_ATTEMPTS = 6;

    private final Loop loop = new Loop("upgrades", Duration.ofHours(12), LOG::warn);
    private final Optional<Installation> installation;
    private final BundleArchives archives;
    private final Supplier<List<InetSocketAddress>> managers;
    private final Predicate<Message> leader;
    private final InstantSource clock;
    private final Semaphore signals = new Semaphore(0);
    private final Thread thread =
            Thread.ofVirtual().name("upgrades").unstarted(Loop.vital(this::run));

    /// The latest orders, from any session.
    private volatile Orders orders = new Orders(null, List.of());

    /// Whether the present session has brought them.
    private volatile boolean current;

    private volatile NodeBuild build;
    private boolean changed;

    // of the thread
    private final Backoff retries = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15));
    private int attempts;
    private boolean unfinished;
    private boolean ending;

    /// @param installation empty if the node cannot replace its beltd
    /// @param managers the cluster ports of the other managers
    /// @param leader sends a message; false if there is no session
    public UpgradeFollower(
            Optional<Installation> installation,
            BundleArchives archives,
            Supplier<List<InetSocketAddress>> managers,
            Predicate<Message> leader,
            InstantSource clock) {
        this.installation = installation;
        this.archives = archives;
        this.managers = managers;
        this.leader = leader;
        this.clock = clock;
        this.build = installation.map(Installation::read).orElse(NodeBuild.NONE);
    }

    public void start() {
        thread.start();
    }

    /// For the node's description.
    public NodeBuild build() {
        return build;
    }

    /// Does not block.
    public void received(Orders next) {
        orders = next;
        current = true;
        signals.release();
    }

    public synchronized void connected() {
        if (changed) { // perhaps after the greeting
            report(build);
        }
    }

    public void disconnected() {
        current = false;
    }

    private synchronized void report(NodeBuild next) {
        build = next;
        changed = true;
        var _ = leader.test(new UpgradeMessage.Report(next));
    }

    private void update(NodeBuild next) {
        if (!next.equals(build)) {
            report(next);
        }
    }

    private void run() {
        try {
            for (Duration pause = IDLE; !ending; pause = unfinished ? retries.next() : IDLE) {
                var _ = signals.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
                signals.drainPermits();
                unfinished = false;
                if (!loop.attempt(this::follow)) {
                    unfinished = true;
                }
                if (!unfinished) {
                    retries.reset();
                    attempts = 0;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow() throws IOException, InterruptedException {
        if (!current) {
            return;
        }
        Orders given = orders;
        Install order = given.install();
        if (installation.isPresent()) {
            if (build.phase() == Phase.TRIAL) {
                endTrial(installation.get());
            } else if (order != null) {
                install(installation.get(), order);
            } else if (build.phase() == Phase.STAGED) {
                update(build.at("", Phase.IDLE));
            }
        }
        if (!ending) {
            keep(given);
        }
    }

    private boolean isOrdered(String upgrade) {
        Install order = orders.install();
        return order != null && order.upgrade().equals(upgrade);
    }

    private void endTrial(Installation machine) throws IOException, InterruptedException {
        if (isOrdered(build.upgrade())) {
            Deadline.in(SETTLING).pause(SETTLING);
        }
        if (!current) {
            return;
        }
        if (isOrdered(build.upgrade())) {
            machine.confirm();
            LOG.info("upgrade {} is complete on this node", build.upgrade());
            update(build.at(build.upgrade(), Phase.DONE));
        } else {
            LOG.warn("returning to the previous beltd: upgrade {} has stopped", build.upgrade());
            machine.revert();
            ending = true;
        }
    }

    private void install(Installation machine, Install order)
            throws IOException, InterruptedException {
        String upgrade = order.upgrade();
        Bundle bundle = order.bundle();
        Phase phase = build.phaseIn(upgrade);
        if (phase == Phase.DONE
                || phase == Phase.FAILED
                || bundle.digest().equals(build.digest())) {
            return;
        }
        try {
            requireValid(bundle);
            machine.stage(
                    bundle,
                    () -> archives.fetch(bundle, sources(order.peers()), () -> isOrdered(upgrade)));
            update(build.at(upgrade, Phase.STAGED));
            if (order.restart() && current && isOrdered(upgrade)) {
                LOG.info("restarting with beltd {} for upgrade {}", bundle.version(), upgrade);
                archives.share(bundle);
                machine.beginTrial(upgrade, bundle, order.timeout());
                ending = true;
            }
        } catch (Unavailable e) {
            unfinished = true;
            if (!e.busy && current && isOrdered(upgrade) && ++attempts >= MAX_ATTEMPTS) {
                fail(upgrade, "cannot download the bundle: " + e.getMessage());
            }
        } catch (IOException | BeltException e) {
            fail(upgrade, "cannot install the bundle: " + e.getMessage());
            if (bundle.findFault().isEmpty()) { // otherwise its digest may be any path
                archives.discard(bundle); // the disk may be full
            }
        }
    }

    private static void requireValid(Bundle bundle) throws IOException {
        Optional<String> fault = bundle.findFault();
        if (fault.isPresent()) {
            throw new IOException(fault.get());
        }
    }

    private void fail(String upgrade, String why) {
        LOG.warn("upgrade {} failed: {}", upgrade, why);
        update(build.failed(upgrade, why));
    }

    private List<Source> sources(List<String> peers) {
        var others = new ArrayList<>(managers.get());
        Collections.shuffle(others);
        return Stream.concat(
                        peers.stream()
                                .map(host ->
                                        new Source(
                                                InetSocketAddress.createUnresolved(
                                                        host, ClusterPorts.PROBES),
                                                PEER_PATIENCE)),
                        others.stream().map(address -> new Source(address, MANAGER_PATIENCE)))
                .toList();
    }

    /// A manager copies the bundles from the others, so that an upgrade survives the loss of the one that received them.
    private void keep(Orders given) throws IOException {
        var needed = new ArrayList<>(given.keep().stream().map(Bundle::digest).toList());
        Optional.ofNullable(given.install())
                .ifPresent(order -> needed.add(order.bundle().digest()));
        archives.retain(needed, clock.instant());
        for (Bundle bundle : given.keep()) {
            try {
                requireValid(bundle);
                if (!archives.has(bundle)) {
                    archives.fetch(
                            bundle, sources(List.of()), () -> orders.keep().contains(bundle));
                }
            } catch (IOException e) {
                LOG.info("cannot copy bundle {} yet: {}", bundle.version(), e.getMessage());
                unfinished = true;
            }
        }
        update(
                build.keeping(
                        given.keep().stream().filter(archives::has).map(Bundle::digest).toList()));
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
