package belt.control.https;

import belt.core.Sha256;
import belt.model.route.RoutePrefix;
import belt.model.state.Maintenance;
import belt.model.state.Maintenance.Coverage;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The parts of HAProxy's configuration that serve maintenance pages.
///
/// @param projects those that have routes and are in maintenance, by name
record MaintenancePages(SortedMap<String, Maintenance> projects) {
    private static final String DEFAULT_PAGE = ProxyConfig.resource("maintenance.html");

    /// No group is repeated and adjacent classes are disjoint, so that a long path is cheap to match.
    private static final String SEPARATOR = "(/?;[^/\\\\]*)?[/\\\\]+";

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

    /// The pages and the lists of allowed clients by their paths. HAProxy interprets nothing in a page's file, and a list in the
    /// configuration would be repeated for each route.
    SortedMap<String, String> files() {
        var files = new TreeMap<String, String>();
        for (Maintenance each : projects.values()) {
            files.put(path(page(each)), page(each));
            findAllowed(each).ifPresent(list -> files.put(path(list), list));
        }
        return files;
    }

    private static String page(Maintenance maintenance) {
        String own = maintenance.response().page();
        return own.isEmpty() ? DEFAULT_PAGE : own;
    }

    private static Optional<String> findAllowed(Maintenance maintenance) {
        List<String> ranges = maintenance.response().allow();
        return ranges.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", ranges) + "\n");
    }

    private static String path(String content) {
        return "/maintenance-" + Sha256.ofText(content).substring(0, 16);
    }

    private static String file(String content) {
        return "\"${BELT_FILES}" + path(content) + "\"";
    }

    /// For a route's backend, after its protection. Probes are exempt, so that deployments still test the application.
    ///
    /// @param client the expression for the client's address
    List<String> backendRules(RouteTable.Entry entry, String client) {
        Maintenance maintenance = projects.getOrDefault(entry.spec().project(), Maintenance.OFF);
        RoutePrefix route = RoutePrefix.of(entry.route());
        Coverage coverage = maintenance.coverage(route);
        boolean divided = isDivided(maintenance, route.host());
        if (coverage == Coverage.NONE && !divided) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("acl exempt fe_name probe"));
        findAllowed(maintenance)
                .ifPresent(list -> lines.add("acl exempt " + client + " -m ip -f " + file(list)));
        if (coverage != Coverage.ALL) {
            lines.addAll(selection(maintenance, route));
            if (divided) {
                // A dot segment could lead from an open path to a closed one.
                lines.addAll(ProtectedPaths.malformedAcl());
                lines.add(setting(true) + " if malformed || !{ path,url_dec -m beg / }");
            }
            lines.add("acl exempt var(txn.maintenance) -m str off");
        }
        lines.add(
                ("http-request return status 503 content-type 'text/html; charset=utf-8' file %s"
                                + " hdr Retry-After %d hdr Cache-Control no-store unless exempt")
                        .formatted(
                                file(page(maintenance)),
                                maintenance.response().retryAfter().toSeconds()));
        return lines;
    }

    /// Whether the path can decide if a request for this host gets the page.
    private static boolean isDivided(Maintenance maintenance, String host) {
        var all = new RoutePrefix(host, "/");
        return maintenance.rules().stream()
                .map(Maintenance.Rule::prefix)
                .anyMatch(each -> !each.path().equals("/") && each.overlaps(all));
    }

    /// Decides for each request. A route also gets addresses with another state: those of a removed route, and other spellings.
    private static List<String> selection(Maintenance maintenance, RoutePrefix route) {
        var lines = new ArrayList<>(List.of(setting(maintenance.wholeProject())));
        for (Maintenance.Rule rule : maintenance.rules()) {
            RoutePrefix prefix = rule.prefix();
            if (prefix.contains(route)) {
                lines.add(setting(rule.on()));
            } else if (prefix.overlaps(route)) {
                lines.add(
                        "%s if { %s }%s"
                                .formatted(
                                        setting(rule.on()),
                                        ProxyConfig.hostTest(prefix),
                                        pathTest(prefix.path(), rule.on())));
            }
        }
        return lines;
    }

    /// An open path counts only as it is written. A closed one also counts with escapes, another letter case, repeated separators,
    /// parameters, a suffix, or PHP's front controller.
    private static String pathTest(String path, boolean closed) {
        if (path.equals("/")) {
            return "";
        }
        String quoted = path.replace(".", "[.]");
        return closed
                ? " { path,url_dec -m reg -i '^(//[^/\\\\]*)?(/index[.]php)?%s([^a-z0-9_~-]|$)' }"
                        .formatted(quoted.replace("/", SEPARATOR))
                : " { path_reg '^%s(/|$)' }".formatted(quoted);
    }

    private static String setting(boolean on) {
        return "http-request set-var(txn.maintenance) str(" + (on ? "on" : "off") + ")";
    }
}
