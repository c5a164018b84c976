package belt.control.https;

import belt.model.NetworkAttachment;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.route.Acme;
import belt.model.route.Route;
import belt.model.route.Routing;
import belt.model.state.HostCertificate;
import belt.store.SpecNetworks;
import belt.store.View;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The routes of all services at one moment.
///
/// @param entries by host name with wildcards last, the longest path first
record RouteTable(List<Entry> entries) {
    /// @param network the id of the network on which the proxy reaches the service
    /// @param address the service's virtual address there
    record Entry(
            Route route,
            ServiceId service,
            ServiceSpec spec,
            Acme acme,
            String network,
            String address) {
        /// Whether the operator brings the certificate.
        boolean isOwn() {
            return !route.certificate().isEmpty();
        }

        /// Where its certificate comes from: a CA's directory, or secrets.
        HostCertificate.Source source() {
            return isOwn()
                    ? new HostCertificate.Supplied(route.certificate(), route.key())
                    : new HostCertificate.Issued(acme.directory());
        }
    }

    RouteTable {
        entries = List.copyOf(entries);
    }

    /// Where an older manager has let two services have one place, the older service keeps it.
    static RouteTable of(View view) {
        var places = new HashMap<String, Entry>();
        view.services().stream()
                .filter(service -> service.spec().hasRoutes())
                .sorted(
                        Comparator.comparing((Service service) -> service.meta().createdAt())
                                .thenComparing(Service::id))
                .flatMap(service -> entries(view, service).stream())
                .forEach(entry -> places.putIfAbsent(entry.route().place(), entry));
        return new RouteTable(
                places.values().stream()
                        .sorted(
                                Comparator.comparing((Entry entry) -> entry.route().isWildcard())
                                        .thenComparing(entry -> entry.route().host())
                                        // protected paths match in any case
                                        .thenComparing(
                                                entry -> entry.route().path(),
                                                String.CASE_INSENSITIVE_ORDER.reversed())
                                        .thenComparing(
                                                entry -> entry.route().path(),
                                                Comparator.reverseOrder()))
                        .toList());
    }

    private static List<Entry> entries(View view, Service service) {
        ServiceSpec spec = service.spec();
        // requests must not travel in the clear where the service has a network that encrypts
        Optional<NetworkAttachment> way =
                SpecNetworks.named(view, spec).stream()
                        .filter(network -> !network.spec().ingress())
                        .sorted(Comparator.comparing(network -> !network.spec().encrypted()))
                        .flatMap(network ->
                                service.virtualAddresses().stream()
                                        .filter(each -> each.network().equals(network.id())))
                        .findFirst();
        if (way.isEmpty()) {
            return List.of();
        }
        String address = way.get().addresses().getFirst().replaceFirst("/.*", "");
        return spec.routing().stream()
                .flatMap(routing ->
                        routing.routes().stream()
                                .map(route ->
                                        new Entry(
                                                route,
                                                service.id(),
                                                spec,
                                                routing.acme(),
                                                way.get().network(),
                                                address)))
                .toList();
    }

    /// For each host name with HTTPS, the route that says where its certificate comes from: one with a certificate of its own, else one
    /// that names a CA; among equals the one nearest to the root.
    SortedMap<String, Entry> secured() {
        var hosts = new TreeMap<String, Entry>();
        entries.stream()
                .filter(entry -> entry.route().https())
                .sorted(
                        Comparator.comparing((Entry entry) -> !entry.isOwn())
                                .thenComparing(entry ->
                                        entry.spec().routing().filter(Routing::namesCa).isEmpty())
                                .thenComparing(entry -> entry.route().path()))
                .forEach(entry -> hosts.putIfAbsent(entry.route().host(), entry));
        return hosts;
    }
}
