package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.swarm.node.ClientRole;
import belt.model.FileKind;
import belt.model.ResourceAccess.Level;
import belt.model.ServiceSpec;
import belt.model.route.ProxyLabels;
import belt.model.state.ResourceTypes;
import belt.store.Store;
import java.util.Map;
import java.util.regex.Pattern;

/// Restricts the names and labels of belt's own services, secrets and configs to admins.
final class ReservedObjects {
    private static final Pattern FILE_NAME =
            Pattern.compile(
                    "belt-acme-account|belt-(autoscale|(cert|order|proxy)-.*)-[0-9a-f]{12}",
                    Pattern.CASE_INSENSITIVE);

    private ReservedObjects() {}

    static boolean isReserved(ServiceSpec spec) {
        return ResourceTypes.isSystemService(spec.name()) || ProxyLabels.isProxy(spec.labels());
    }

    static void checkService(Exchange exchange, Store store, ServiceSpec spec) {
        if (isReserved(spec)) {
            requireAdmin(exchange, store, "service " + spec.name());
        }
    }

    static void checkFile(
            Exchange exchange,
            Store store,
            FileKind kind,
            String name,
            Map<String, String> labels) {
        if (FILE_NAME.matcher(name).matches() || labels.containsKey(ProxyLabels.PART)) {
            requireAdmin(exchange, store, kind + " " + name);
        }
    }

    private static void requireAdmin(Exchange exchange, Store store, String object) {
        ClientRole.of(exchange, store)
                .require(
                        Level.ADMIN,
                        object + " has a name or label that is reserved for belt: this request");
    }
}
