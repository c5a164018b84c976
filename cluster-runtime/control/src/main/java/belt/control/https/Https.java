package belt.control.https;

import belt.core.Backoff;
import belt.core.Deadline;
import belt.core.Loop;
import belt.model.Service;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.model.route.ProxyLabels;
import belt.model.state.AcmeAccount;
import belt.model.state.AcmeOrder;
import belt.model.state.HostCertificate;
import belt.model.state.HttpsKeyRotation;
import belt.model.state.Maintenance;
import belt.model.state.ProxySettings;
import belt.store.Change;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.SystemState;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the cluster's routes. Runs on the leader only. The proxy and the orders have a thread each, so that a slow CA delays no route.
public final class Https implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Https.class);

    /// The clock may be set meanwhile.
    private static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    private final Loop proxy = new Loop("proxy", Duration.ofMinutes(15), LOG::warn);
    private final Loop certificates = new Loop("certificates", Duration.ofHours(1), LOG::warn);
    private final Store store;
    private final Proposer proposer;
    private final InstantSource clock;
    private final List<Thread> threads = new ArrayList<>();

    public Https(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.proposer = proposer;
        this.clock = clock;
    }

    public void start() {
        threads.add(
                Thread.ofVirtual()
                        .name("proxy")
                        .start(
                                Loop.vital(() ->
                                        work(
                                                proxy,
                                                () -> new ProxyKeeper(store, proposer, clock)))));
        threads.add(
                Thread.ofVirtual()
                        .name("certificates")
                        .start(
                                Loop.vital(() ->
                                        work(
                                                certificates,
                                                () ->
                                                        new Orders(
                                                                store,
                                                                proposer,
                                                                clock,
                                                                this::checkName)))));
    }

    private Optional<String> checkName(String host, String thumbprint) {
        return NameCheck.findProblem(
                host, thumbprint, store.read(view -> NameCheck.describeTarget(view.nodes())));
    }

    private void work(Loop loop, Supplier<Duty> make) {
        try (Watch watch =
                store.watch(
                        _ -> {},
                        Change.OfService.class,
                        Change.OfFile.class,
                        Change.OfResource.class,
                        Change.OfNode.class)) {
            while (!isNeeded()) {
                if (!awaitChange(watch, clock.instant().plus(MAX_PAUSE), false)) {
                    return;
                }
            }
            repeat(loop, make.get(), watch);
        } catch (InterruptedException _) {
            LOG.debug("stopped serving routes");
        }
    }

    private boolean isNeeded() {
        return store.read(view ->
                view.services().stream().anyMatch(Https::matters)
                        || !view.resources(HttpsKeyRotation.KIND).isEmpty()
                        || SystemState.files(view).stream().anyMatch(Https::matters));
    }

    private void repeat(Loop loop, Duty duty, Watch watch) throws InterruptedException {
        var backoff = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
        var due = new AtomicReference<>(Instant.MAX);
        do {
            if (loop.attempt(() -> due.set(duty.run().orElse(Instant.MAX)))) {
                backoff.reset();
            } else {
                // its own writes must not make it try again at once
                Duration pause = backoff.next();
                Deadline.in(pause).pause(pause);
                due.set(clock.instant());
            }
        } while (awaitChange(watch, Objects.requireNonNull(due.get()), true));
    }

    /// @return false once the watch is closed
    private boolean awaitChange(Watch watch, Instant due, boolean nodes)
            throws InterruptedException {
        Instant latest = clock.instant().plus(MAX_PAUSE);
        Deadline deadline =
                Deadline.in(Duration.between(clock.instant(), due.isBefore(latest) ? due : latest));
        while (true) {
            List<Change> changes = watch.next(deadline.left());
            if (changes == null
                    || deadline.passed()
                    || changes.stream().anyMatch(change -> matters(change, nodes))) {
                return changes != null;
            }
        }
    }

    private static boolean matters(Change change, boolean nodes) {
        return switch (change) {
            case Change.OfService(var before, var after) -> matters(before) || matters(after);
            case Change.OfFile(var before, var after) -> matters(before) || matters(after);
            case Change.OfResource(var before, var after) -> matters(before) || matters(after);
            case Change.OfNode(var before, var after) ->
                    nodes && ProxyPlacement.dependsOn(before, after);
            default -> true;
        };
    }

    private static boolean matters(@Nullable Service service) {
        return service != null
                && (service.spec().hasRoutes() || ProxyLabels.isProxy(service.spec().labels()));
    }

    private static boolean matters(@Nullable StoredFile file) {
        return file != null && file.labels().containsKey(ProxyLabels.PART);
    }

    private static boolean matters(@Nullable StoredResource resource) {
        return resource != null
                && Stream.of(
                                AcmeAccount.KIND,
                                AcmeOrder.KIND,
                                DnsSettings.KIND,
                                DnsStatus.KIND,
                                HostCertificate.KIND,
                                Maintenance.KIND,
                                ProxySettings.KIND,
                                HttpsKeyRotation.KIND)
                        .anyMatch(type -> type.name().equals(resource.kind()));
    }

    public List<Loop> loops() {
        return List.of(proxy, certificates);
    }

    /// Ends the work. What a thread still proposes is conditional on what it has read.
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
