package belt.operations.applications.stack.planner;

import belt.model.ServiceSpec;
import belt.model.route.Acme;
import belt.model.route.Route;
import belt.model.state.PreviewRequest;
import belt.operations.applications.stack.PreviewNames;
import java.util.HashMap;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Gives the routes of a preview host names of their own.
///
/// @param hosts those of all routes in the files
/// @param login the secret that protects every route; empty to keep the protection of the files
record PreviewRoutes(PreviewRequest preview, Set<String> hosts, String login) {
    /// A rehearsal has no routes: nobody visits it, and each would cost a certificate and a reload of the proxy.
    ServiceSpec applyTo(ServiceSpec spec, Consumer<String> dropped) {
        var labels = new HashMap<>(spec.labels());
        if (preview.release()) {
            spec.routes().forEach(route -> dropped.accept("the route " + route.place()));
            labels.keySet()
                    .removeIf(label ->
                            label.startsWith(Route.PREFIX) || label.startsWith(Acme.PREFIX));
            return spec.withLabels(labels);
        }
        for (String label : new TreeSet<>(labels.keySet())) {
            if (label.startsWith(Route.PREFIX) && label.endsWith(".host")) {
                String route = label.substring(0, label.length() - "host".length());
                String host = Route.hostPattern(labels.getOrDefault(label, ""));
                labels.put(label, own(host));
                labels.computeIfPresent(route + "redirect", (_, target) -> redirect(target));
                labels.remove(route + "key");
                if (labels.remove(route + "certificate") != null) {
                    dropped.accept("the certificate of " + host);
                }
                if (!login.isEmpty() && labels.put(route + "basic_auth", login) != null) {
                    dropped.accept("the passwords of " + host);
                }
            }
        }
        return spec.withLabels(labels);
    }

    private String redirect(String target) {
        String host = target.toLowerCase(Locale.ROOT);
        return hosts.contains(host) ? own(host) : target;
    }

    /// A subdomain is the only derived name that is certain to belong to the host's owner.
    private String own(String host) {
        if (host.startsWith("*.")) {
            return "*." + own(host.substring(2));
        }
        String prefix = PreviewNames.hostPrefix(preview);
        return host.startsWith(prefix) ? host : prefix + host;
    }
}
