package belt.control.https;

import belt.control.allocator.PortAllocator;
import belt.control.ops.RouteChecks;
import belt.control.ops.ServiceOps;
import belt.core.BeltException;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.Placement;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.TypedResource;
import belt.model.state.HostCertificate;
import belt.store.Proposer;
import belt.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the proxy's service as the routes and certificates ask for it: there is one while there is a route.
final class ProxyKeeper implements Duty {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyKeeper.class);

    /// Each change replaces the proxy's processes, so those that come in a row are taken together.
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    private final Store store;
    private final HttpsState state;
    private final ServiceOps services;
    private final InstantSource clock;
    private Instant changed = Instant.EPOCH;

    ProxyKeeper(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.state = new HttpsState(store, proposer);
        this.services = new ServiceOps(store, proposer, PortAllocator::choose, clock);
        this.clock = clock;
    }

    @Override
    public Optional<Instant> run() {
        if (Duration.between(changed, clock.instant()).abs().compareTo(MIN_INTERVAL) < 0) {
            return Optional.of(changed.plus(MIN_INTERVAL));
        }
        RouteTable table = store.read(RouteTable::of);
        SortedMap<String, RouteTable.Entry> secured = table.secured();
        if (state.findAccount().isEmpty()
                && secured.values().stream()
                        .anyMatch(each ->
                                !each.isOwn() && !each.acme().refuses(each.route().host()))) {
            state.createAccount();
        }
        copyOwnCertificates(secured.values());
        List<TypedResource<HostCertificate>> all = state.list(HostCertificate.KIND);
        var shown = new TreeMap<String, TypedResource<HostCertificate>>();
        secured.forEach((host, entry) ->
                HttpsState.best(all, entry).ifPresent(stored -> shown.put(host, stored)));
        Optional<Service> proxy = store.read(ProxySpec::find);
        ProxyPlacement nodes = store.read(view -> ProxyPlacement.of(view, clock.instant()));
        ReplacedProxies replaced = store.read(view -> ReplacedProxies.of(view, clock.instant()));
        if (!replaced.expired().isEmpty()) {
            LOG.info("closing the connections of {} replaced proxies", replaced.expired().size());
            services.deleteTasks(replaced.expired());
        }
        Set<String> full =
                store.read(view -> FullNetworks.find(view, table, nodes.size(), clock.instant()));
        if (!table.entries().isEmpty()) {
            apply(spec(table, shown, nodes.placement(), full), proxy);
        } else if (proxy.isPresent()) {
            LOG.info("removing the proxy: no service has a route");
            services.remove(proxy.get().id());
        }
        state.removeUnusedFiles();
        all.stream()
                .filter(stored ->
                        !isKept(stored.value(), secured.keySet()) || state.isRetired(stored))
                .forEach(stored -> state.removeUnused(HostCertificate.KIND, stored));
        return nodes.handingOver()
                        || replaced.draining()
                        || !full.isEmpty()
                        || clock.instant().isBefore(changed.plus(FullNetworks.GRACE))
                        || store.read(view -> !FullNetworks.waitingTasks(view).isEmpty())
                ? Optional.of(clock.instant().plus(MIN_INTERVAL))
                : Optional.empty();
    }

    /// The proxy gets a copy that has been checked, and the operator's secret can go with its stack.
    private void copyOwnCertificates(Collection<RouteTable.Entry> secured) {
        List<TypedResource<HostCertificate>> all = state.list(HostCertificate.KIND);
        for (RouteTable.Entry entry : secured) {
            if (entry.isOwn()
                    && HttpsState.best(all, entry)
                            .filter(stored -> HttpsState.isFrom(stored, entry))
                            .isEmpty()) {
                try {
                    state.putCertificate(
                            entry,
                            store.read(view -> RouteChecks.ownCertificate(view, entry.route())));
                } catch (BeltException.InvalidInput e) {
                    LOG.warn(
                            "cannot use the certificate of {}: {}",
                            entry.route().host(),
                            e.getMessage());
                }
            }
        }
    }

    /// A CA limits how often it issues the same certificate, so one outlives its route.
    private boolean isKept(HostCertificate certificate, Set<String> hosts) {
        return !hosts.contains(certificate.host())
                && certificate.source() instanceof HostCertificate.Issued
                && certificate.expiresAt().isAfter(clock.instant());
    }

    private ServiceSpec spec(
            RouteTable table,
            SortedMap<String, TypedResource<HostCertificate>> certificates,
            Placement placement,
            Set<String> fullNetworks) {
        var names = new TreeMap<String, String>();
        certificates.forEach((host, stored) -> names.put(host, stored.name()));
        RouteAccess access = store.read(view -> RouteAccess.of(view, table));
        var config =
                new ProxyConfig(
                        table,
                        names,
                        state.findAccount().map(account -> account.value().thumbprint()).orElse(""),
                        access,
                        store.read(view -> MaintenancePages.of(view, table)),
                        fullNetworks,
                        state.settings());
        var secrets = new ArrayList<FileReference>();
        certificates
                .values()
                .forEach(stored ->
                        secrets.add(reference(stored.secretId(), stored.name(), stored.name())));
        access.files()
                .forEach((id, text) ->
                        secrets.add(file(FileKind.SECRET, ProxyConfig.USERS + id + ".cfg", text)));
        var configs =
                new ArrayList<>(
                        List.of(
                                file(FileKind.CONFIG, ProxyConfig.FILE, config.text()),
                                file(FileKind.CONFIG, ProxyConfig.LIST, config.list()),
                                file(
                                        FileKind.CONFIG,
                                        ProxyConfig.ADMISSION,
                                        ProxyConfig.admission())));
        config.maintenance()
                .files()
                .forEach((path, text) -> configs.add(file(FileKind.CONFIG, path, text)));
        return ProxySpec.of(config, secrets, configs, placement);
    }

    private FileReference file(FileKind kind, String target, String text) {
        String name = HttpsState.name("proxy", target.substring(1).replace('/', '-'), text);
        return reference(state.ensureFile(kind, name, text), name, target);
    }

    private static FileReference reference(String id, String name, String target) {
        return new FileReference(id, name, target, "0", "0", 0400);
    }

    private void apply(ServiceSpec wanted, Optional<Service> proxy) {
        if (proxy.isEmpty()) {
            LOG.info("starting the proxy: a service has a route");
            services.create(wanted);
            changed = clock.instant();
        } else if (!ProxySpec.isMet(wanted, proxy.get().spec())) {
            LOG.info("changing the proxy: routes, certificates or nodes have changed");
            services.update(proxy.get().id(), proxy.get().meta().version(), wanted);
            changed = clock.instant();
        }
    }
}
