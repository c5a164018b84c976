package belt.model.state;

import belt.core.Sha256;
import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import belt.model.route.Protection;
import belt.model.route.Route;
import belt.model.route.RoutePrefix;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Which addresses of a project get a maintenance page instead of the application. The resource has the project's name, and applies only
/// to the routes of that project's services. It names addresses rather than services, so that deployments cannot end it.
///
/// @param wholeProject the state of an address that no rule contains
/// @param rules the last one that contains an address decides
public record Maintenance(boolean wholeProject, List<Rule> rules, Response response) {
    public static final ResourceType<Maintenance> KIND =
            new ResourceType<>(
                    "maintenance", Maintenance.class, ResourceAccess.of(Level.READ, Level.DEPLOY));

    /// Of a node that applies this resource as the leader.
    public static final String FEATURE = "maintenance";

    /// Stands for a project without the resource.
    public static final Maintenance OFF = new Maintenance(false, List.of(), Response.DEFAULT);

    /// Each rule can add lines to the proxy's configuration for each route.
    private static final int MAX_RULES = 200;

    /// @param place the text of a {@link RoutePrefix}
    public record Rule(String place, boolean on) {
        public RoutePrefix prefix() {
            return RoutePrefix.parse(place);
        }
    }

    /// @param page HTML; empty for the default page
    /// @param allow the client addresses and ranges that still reach the application
    public record Response(String page, Duration retryAfter, List<String> allow) {
        /// HAProxy must hold the whole response in one buffer.
        public static final int MAX_PAGE_BYTES = 64 << 10;

        public static final Response DEFAULT = new Response("", Duration.ofMinutes(5), List.of());

        private static final int MAX_RANGES = 100;

        public Response {
            allow = new Protection("", allow).allow();
            if (allow.size() > MAX_RANGES) {
                throw new IllegalArgumentException(
                        "at most " + MAX_RANGES + " ranges can be allowed, not " + allow.size());
            }
            if (page.getBytes(StandardCharsets.UTF_8).length > MAX_PAGE_BYTES) {
                throw new IllegalArgumentException(
                        "the page is larger than " + MAX_PAGE_BYTES + " bytes");
            }
            if (retryAfter.isNegative()) {
                throw new IllegalArgumentException("Retry-After cannot be negative");
            }
        }
    }

    /// How many of the addresses below a prefix get the page.
    public enum Coverage {
        NONE,
        SOME,
        ALL
    }

    public Maintenance {
        rules = rules.stream().map(each -> new Rule(each.prefix().toString(), each.on())).toList();
        if (rules.size() > MAX_RULES) {
            throw new IllegalArgumentException(
                    "at most " + MAX_RULES + " routes of a project can be switched one by one");
        }
    }

    public boolean isOn() {
        return wholeProject || rules.stream().anyMatch(Rule::on);
    }

    /// Whether the route's own address gets the page. Those below it may differ.
    public boolean closes(Route route) {
        RoutePrefix prefix = RoutePrefix.of(route);
        return rules.reversed().stream()
                .filter(rule -> rule.prefix().contains(prefix))
                .findFirst()
                .map(Rule::on)
                .orElse(wholeProject);
    }

    public Coverage coverage(RoutePrefix prefix) {
        boolean on = wholeProject;
        boolean mixed = false;
        for (Rule rule : rules) {
            RoutePrefix named = rule.prefix();
            if (named.contains(prefix)) {
                on = rule.on();
                mixed = false;
            } else if (named.overlaps(prefix)) {
                mixed |= rule.on() != on;
            }
        }
        return mixed ? Coverage.SOME : on ? Coverage.ALL : Coverage.NONE;
    }

    /// Has no effect if it is repeated.
    ///
    /// @param prefixes empty for the whole project
    public Maintenance switched(boolean on, List<RoutePrefix> prefixes) {
        Maintenance result = prefixes.isEmpty() ? new Maintenance(on, List.of(), response) : this;
        for (RoutePrefix prefix : prefixes) {
            result = result.with(new Rule(prefix.toString(), on));
        }
        return result.isOn() ? result : OFF;
    }

    private Maintenance with(Rule rule) {
        Coverage wanted = rule.on() ? Coverage.ALL : Coverage.NONE;
        if (coverage(rule.prefix()) == wanted) {
            return this;
        }
        var kept = new ArrayList<>(rules);
        kept.removeIf(each -> rule.prefix().contains(each.prefix()));
        if (new Maintenance(wholeProject, kept, response).coverage(rule.prefix()) != wanted) {
            kept.add(rule);
        }
        return new Maintenance(wholeProject, kept, response);
    }

    public Maintenance withResponse(Response other) {
        return new Maintenance(wholeProject, rules, other);
    }

    /// Changes whenever a component does. Empty if it is off.
    public String digest() {
        return isOn()
                ? Sha256.ofBytes(KIND.encode("", this).payload().toArray()).substring(0, 12)
                : "";
    }
}
