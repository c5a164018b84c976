package belt.control.dns;

import belt.control.ops.ResourceOps;
import belt.core.Deadline;
import belt.core.Loop;
import belt.core.Secret;
import belt.model.ClusterRestore;
import belt.model.NodeId;
import belt.model.ResourceChange;
import belt.model.StoredResource;
import belt.model.TypedResource;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.model.dns.DnsStatus.Address;
import belt.model.dns.DnsStatus.Challenge;
import belt.model.dns.DnsStatus.Host;
import belt.model.route.Route;
import belt.model.state.AcmeOrder;
import belt.model.state.ProjectPreview;
import belt.store.Change;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes DNS follow the cluster. A pass stores what it intends to publish, writes the records, and stores the result. It runs on the leader,
/// on a thread of its own, which is the only one that waits for the DNS service. One instance per term.
public final class DnsKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DnsKeeper.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /// How long records outlive their route. Resolvers would otherwise cache the absence of a name while its stack is redeployed.
    static final Duration UNROUTED = Duration.ofMinutes(10);

    /// How long a withdrawn address is still recognized as belt's, in case a delayed request publishes it again.
    private static final Duration REMEMBERED = Duration.ofDays(1);

    /// A withdrawal waits for this many attempts.
    private static final int ATTEMPTS = 3;

    private final Loop loop = new Loop("dns", Duration.ofMinutes(15), LOG::warn);
    private final Store store;
    private final ResourceOps resources;
    private final Supplier<Map<NodeId, Boolean>> managers;
    private final Supplier<Set<NodeId>> suspected;
    private final InstantSource clock;
    private final Instant started;
    private final AddressSelector selector = new AddressSelector();
    private final Thread thread = Thread.ofVirtual().name("dns").unstarted(Loop.vital(this::run));
    private @Nullable RecordWriter writer;
    private long settingsVersion;
    private DnsStatus status = DnsStatus.EMPTY;
    private long statusVersion;
    private Set<Address> committedSelection = Set.of();

    /// @param managers the members of the Raft group, each with whether it is reachable
    /// @param suspected the nodes that have missed their heartbeats, but are not down yet
    /// @param started when this manager started
    public DnsKeeper(
            Store store,
            Proposer proposer,
            Supplier<Map<NodeId, Boolean>> managers,
            Supplier<Set<NodeId>> suspected,
            InstantSource clock,
            Instant started) {
        this.store = store;
        this.resources = new ResourceOps(store, proposer);
        this.managers = managers;
        this.suspected = suspected;
        this.clock = clock;
        this.started = started;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        try (Watch watch = store.watch(_ -> {}, Change.OfResource.class)) {
            do {
                if (!loop.attempt(this::pass)) {
                    Deadline.in(INTERVAL).pause(INTERVAL);
                }
            } while (!Thread.currentThread().isInterrupted()
                    && watch.next(writer == null ? Withdrawals.HOLD : INTERVAL) != null);
        } catch (InterruptedException _) {
            LOG.debug("stopped updating DNS");
        } finally {
            disconnect();
        }
    }

    /// Does what is due. Tests call it instead of {@link #start}.
    public void pass() {
        Optional<TypedResource<DnsStatus>> stored = resources.find(DnsStatus.KIND, DnsStatus.NAME);
        status = stored.map(TypedResource::value).orElse(DnsStatus.EMPTY);
        statusVersion = stored.map(each -> each.meta().version()).orElse(0L);
        var withdrawals = new Withdrawals(store, resources);
        RecordWriter records = connect();
        if (records == null) {
            // The addresses identify belt's records if DNS is enabled again.
            save(
                    new DnsStatus(
                            status.owner(),
                            status.addresses(),
                            List.of(),
                            status.challenges(),
                            status.cachedUntil()));
            withdrawals.update(status, List.of(), "", clock.instant());
            return;
        }
        DnsSettings settings = records.settings();
        Map<NodeId, Boolean> reachable = managers.get();
        Set<NodeId> releasing = withdrawals.releasing(started);
        List<Address> selected =
                store.read(view ->
                        selector.select(
                                view,
                                settings,
                                status,
                                reachable,
                                suspected.get(),
                                withdrawals.leaving(),
                                releasing,
                                clock.instant()));
        DnsStatus intent = store.read(view -> intent(view, settings, selected));
        if (Set.copyOf(selected).equals(committedSelection)) {
            save(intent);
        } else {
            commit(intent);
            committedSelection = Set.copyOf(selected);
        }
        String failure = writeHosts(records, selected, findRemaining(settings, releasing));
        // A cluster that is being removed could not delete its challenges later.
        writeChallenges(records, !selected.isEmpty() || releasing.isEmpty());
        withdrawals.update(status, selected, failure, clock.instant());
    }

    /// Null without settings, and in a trial restore, whose credentials lead to the records of the original cluster.
    private @Nullable RecordWriter connect() {
        Optional<StoredResource> stored =
                store.read(view ->
                        view.resource(DnsSettings.KIND, DnsSettings.NAME)
                                .filter(_ ->
                                        view.restore().filter(ClusterRestore::trial).isEmpty()));
        long version = stored.map(each -> each.meta().version()).orElse(0L);
        if (version != settingsVersion) {
            disconnect();
            if (stored.isPresent()) {
                DnsSettings settings = DnsSettings.KIND.decode(stored.get());
                var secret =
                        Secret.of(
                                new String(
                                        resources.secret(stored.get()).toArray(),
                                        StandardCharsets.UTF_8));
                writer =
                        new RecordWriter(
                                settings, DnsBackend.of(settings.provider(), secret), clock);
            }
            settingsVersion = version;
        }
        return writer;
    }

    private DnsStatus intent(View view, DnsSettings settings, List<Address> selected) {
        String owner = HostPlan.owner(view);
        Set<String> routed =
                view.services().stream()
                        .flatMap(service -> service.spec().routes().stream())
                        .map(Route::host)
                        .collect(Collectors.toSet());
        var hosts = new TreeMap<String, Host>();
        if (!AddressSelector.proxyNodes(view).isEmpty()) {
            routed.forEach(name -> hosts.put(name, new Host(name, false, "", null)));
        }
        if (owner.equals(status.owner())) {
            status.hosts().forEach(host -> hosts.put(host.name(), host));
        }
        hosts.keySet().removeIf(name -> settings.findZone(name).isEmpty());
        Instant now = clock.instant();
        // The host of a preview that has ended does not return.
        Set<String> ended =
                view.previews().stream()
                        .filter(ProjectPreview::isEnding)
                        .flatMap(preview -> preview.holdings().hosts().stream())
                        .collect(Collectors.toSet());
        hosts.replaceAll((name, host) ->
                new Host(
                        name,
                        host.claimed(),
                        host.problem(),
                        routed.contains(name)
                                ? null
                                : ended.contains(name)
                                        ? Instant.EPOCH
                                        : Objects.requireNonNullElse(host.unroutedSince(), now),
                        host.claimed()
                                ? Objects.requireNonNullElse(
                                        host.visibleAt(), now.plus(settings.challengeDelay()))
                                : null,
                        !host.claimed()
                                && settings.takeOver().contains(name)
                                && !ServedHosts.isServed(view, name, now),
                        host.proxied()));
        List<Address> addresses =
                Stream.concat(
                                selected.stream(),
                                status.addresses().stream()
                                        .filter(each ->
                                                !selected.contains(
                                                        new Address(
                                                                each.node(),
                                                                each.address(),
                                                                null))))
                        .sorted(Comparator.comparing(Address::address).thenComparing(Address::node))
                        .toList();
        return new DnsStatus(
                owner,
                addresses,
                List.copyOf(hosts.values()),
                status.challenges(),
                status.cachedUntil());
    }

    /// The published addresses that the cluster keeps; absent unless it gives up one of them.
    private Optional<List<Address>> findRemaining(DnsSettings settings, Set<NodeId> releasing) {
        List<Address> published = status.addresses().stream().filter(Address::isPublished).toList();
        List<Address> kept =
                store.read(view ->
                        published.stream()
                                .filter(each ->
                                        !releasing.contains(each.node())
                                                && AddressSelector.isHeld(view, settings, each))
                                .toList());
        return Optional.of(kept).filter(_ -> kept.size() < published.size());
    }

    /// Without a healthy node the records stay as they are, except for addresses that the cluster gives up.
    ///
    /// @param remaining as {@link #findRemaining}
    /// @return why published records cannot be updated, once that has failed repeatedly
    private String writeHosts(
            RecordWriter records, List<Address> selected, Optional<List<Address>> remaining) {
        List<Address> target = selected.isEmpty() ? remaining.orElse(selected) : selected;
        Set<String> addresses = target.stream().map(Address::address).collect(Collectors.toSet());
        var wanted = new HashMap<Host, Set<String>>();
        for (Host host : status.hosts()) {
            if (isExpired(host)) {
                wanted.put(host, Set.of());
            } else if (!selected.isEmpty() || (remaining.isPresent() && host.claimed())) {
                wanted.put(host, addresses);
            }
        }
        Map<Host, RecordWriter.Attempt> attempts = records.writeHosts(wanted, status);

        var hosts = new ArrayList<Host>();
        Instant cachedUntil = status.cachedUntil();
        boolean complete = !selected.isEmpty() || remaining.isPresent();
        String failure = "";
        for (Host host : status.hosts()) {
            RecordWriter.Attempt attempt = attempts.get(host);
            if (attempt == null) {
                hosts.add(
                        host.withProblem(
                                "no healthy node has a public address; to specify one, set the node label "
                                        + AddressSelector.LABEL));
            } else if (attempt.failed() && host.claimed()) {
                complete = false;
                failure = attempt.failures() >= ATTEMPTS ? attempt.problem() : failure;
                hosts.add(host.withProblem(attempt.problem()));
            } else if (!attempt.wanted().isEmpty()) {
                cachedUntil = Collections.max(List.of(cachedUntil, attempt.cachedUntil()));
                hosts.add(
                        (attempt.owned() ? host.asClaimed() : host).withProblem(attempt.problem()));
            } else if (!isExpired(host)) {
                hosts.add(host.withProxied(attempt.wasProxied()));
            }
        }
        Instant expiry =
                Collections.max(
                        List.of(cachedUntil, clock.instant().plus(records.settings().ttl())));
        save(
                new DnsStatus(
                        status.owner(),
                        complete ? withdrawOthers(target, expiry) : status.addresses(),
                        hosts,
                        status.challenges(),
                        cachedUntil));
        return failure;
    }

    private boolean isExpired(Host host) {
        Instant unrouted = host.unroutedSince();
        return unrouted != null
                && (!host.claimed() || clock.instant().isAfter(unrouted.plus(UNROUTED)));
    }

    private List<Address> withdrawOthers(List<Address> selected, Instant cachedUntil) {
        Instant forgotten = clock.instant().minus(REMEMBERED);
        return status.addresses().stream()
                .filter(each ->
                        Objects.requireNonNullElse(each.cachedUntil(), Instant.MAX)
                                .isAfter(forgotten))
                .map(each ->
                        each.isPublished() && !selected.contains(each)
                                ? new Address(each.node(), each.address(), cachedUntil)
                                : each)
                .toList();
    }

    private void writeChallenges(RecordWriter records, boolean needed) {
        var wanted = new HashSet<String>();
        var known = new ArrayList<>(status.challenges());
        for (TypedResource<AcmeOrder> order : resources.list(AcmeOrder.KIND)) {
            String proof = order.value().dnsProof();
            if (needed
                    && !proof.isEmpty()
                    && wanted.add(proof)
                    && status.findChallenge(proof).isEmpty()) {
                known.add(new Challenge(order.value().host(), proof, null, ""));
            }
        }
        known.removeIf(each -> records.settings().findZone(each.host()).isEmpty());
        save(status.withChallenges(known));

        var remaining = new ArrayList<Challenge>();
        for (Challenge each : known) {
            RecordWriter.Attempt attempt =
                    records.writeChallenge(each, wanted.contains(each.proof()), status);
            if (attempt.failed()) {
                remaining.add(
                        new Challenge(
                                each.host(), each.proof(), each.visibleAt(), attempt.problem()));
            } else if (attempt.owned()) {
                remaining.add(
                        new Challenge(
                                each.host(),
                                each.proof(),
                                Objects.requireNonNullElse(
                                        each.visibleAt(),
                                        clock.instant().plus(records.settings().challengeDelay())),
                                ""));
            }
        }
        save(status.withChallenges(remaining));
    }

    private void save(DnsStatus next) {
        if (!next.equals(status)) {
            commit(next);
        }
    }

    /// Precedes every change of addresses. It fails on an isolated leader, to which all other nodes appear dead.
    private void commit(DnsStatus next) {
        statusVersion =
                resources
                        .tryApply(
                                List.of(
                                        ResourceChange.put(
                                                DnsStatus.KIND,
                                                DnsStatus.NAME,
                                                statusVersion,
                                                next)))
                        .orElseThrow(() ->
                                new IllegalStateException(
                                        "another leader has changed the DNS status"));
        status = next;
    }

    private void disconnect() {
        if (writer != null) {
            writer.close();
            writer = null;
        }
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
