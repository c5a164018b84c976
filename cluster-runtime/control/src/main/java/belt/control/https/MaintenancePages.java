package belt.control.https;

import belt.core.Sha256;
import belt.model.route.RoutePrefix;
import belt.model.state.Maintenance;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The parts of HAProxy's configuration that serve maintenance pages.
///
/// @param projects those that have routes and are in maintenance, by name
record MaintenancePages(SortedMap<String, Maintenance> projects) {
    private static final String DEFAULT_PAGE = ProxyConfig.resource("maintenance.html");

    static MaintenancePages of(View view, RouteTable table) {
        var projects = new TreeMap<String, Maintenance>();
        table.entries().stream()
                .map(entry -> entry.spec().project())
                .distinct()
                .forEach(project ->
                        view.find(Maintenance.KIND, project)
                                .filter(Maintenance::isOn)
                                .ifPresent(found -> projects.put(project, found)));
        return new MaintenancePages(projects);
    }

    /// The pages by their paths. HAProxy interprets nothing in a file, unlike in a string of its configuration.
    SortedMap<String, String> files() {
        var files = new TreeMap<String, String>();
        projects.values().forEach(each -> files.put(path(each), page(each)));
        return files;
    }

    private static String page(Maintenance maintenance) {
        String own = maintenance.response().page();
        return own.isEmpty() ? DEFAULT_PAGE : own;
    }

    private static String path(Maintenance maintenance) {
        return "/maintenance-" + Sha256.ofText(page(maintenance)).substring(0, 16) + ".html";
    }

    /// For a route's backend, after its protection. Probes are exempt, so that deployments still test the application.
    ///
    /// @param client the expression for the client's address
    List<String> backendRules(RouteTable.Entry entry, String client) {
        Maintenance maintenance = projects.getOrDefault(entry.spec().project(), Maintenance.OFF);
        Maintenance.Coverage coverage = maintenance.coverage(entry.route());
        if (coverage == Maintenance.Coverage.NONE) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("acl exempt fe_name probe"));
        maintenance
                .response()
                .allow()
                .forEach(range -> lines.add("acl exempt " + client + " -m ip " + range));
        if (coverage == Maintenance.Coverage.SOME) {
            lines.addAll(selection(maintenance, RoutePrefix.of(entry.route())));
            lines.add("acl exempt var(txn.maintenance) -m str off");
        }
        lines.add(
                ("http-request return status 503 content-type 'text/html; charset=utf-8' file \"${BELT_FILES}%s\""
                                + " hdr Retry-After %d hdr Cache-Control no-store unless exempt")
                        .formatted(
                                path(maintenance),
                                maintenance.response().retryAfter().toSeconds()));
        return lines;
    }

    /// Decides for each request. A route gets addresses with another state when a more specific route is removed.
    private static List<String> selection(Maintenance maintenance, RoutePrefix route) {
        var lines = new ArrayList<>(List.of(setting(maintenance.wholeProject())));
        for (Maintenance.Rule rule : maintenance.rules()) {
            RoutePrefix prefix = rule.prefix();
            if (prefix.contains(route)) {
                lines.add(setting(rule.on()));
            } else if (prefix.overlaps(route)) {
                String line = setting(rule.on()) + " if { " + ProxyConfig.hostTest(prefix) + " }";
                if (prefix.path().equals("/")) {
                    lines.add(line);
                } else {
                    lines.add(line + " { path " + prefix.path() + " }");
                    lines.add(line + " { path_beg " + prefix.path() + "/ }");
                }
            }
        }
        return lines;
    }

    private static String setting(boolean on) {
        return "http-request set-var(txn.maintenance) str(" + (on ? "on" : "off") + ")";
    }
}
