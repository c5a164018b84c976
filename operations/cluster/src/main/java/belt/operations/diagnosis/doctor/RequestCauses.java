package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts;
import belt.client.NetworkFacts.Address;
import belt.core.ShellWords;
import belt.core.probe.Header;
import belt.core.probe.RequestProbe.Evidence;
import belt.core.probe.RequestProbe.RouteQuery;
import belt.core.probe.Sighting;
import belt.core.probe.Sighting.Layer;
import belt.core.probe.TestRequest.Kind;
import belt.operations.diagnosis.doctor.CapturedRequest.Point;
import belt.operations.diagnosis.doctor.FirewallTrace.Match;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains one failed request. A cause needs evidence about the request's own packets; the mere presence of a rule or route is none.
/// Pure functions.
///
/// @param nodes by name
/// @param evidence by the nodes' names
/// @param owners the names of the nodes by the addresses of their listeners
record RequestCauses(
        CapturedRequest request,
        Map<String, ExaminedNode> nodes,
        Map<String, Evidence> evidence,
        Map<String, String> owners) {
    private static final int MAX_COUNTERS = 3;

    /// The node on which the packet was last seen.
    String node() {
        return request.lastSeen().map(Point::node).orElse(request.path().from());
    }

    private ExaminedNode examined(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private boolean last(Predicate<Point> test) {
        return request.lastSeen().filter(test).isPresent();
    }

    private boolean isReply() {
        return last(each -> each.seen().reply());
    }

    private boolean isTunnelled() {
        return last(each -> each.entersTunnel() || each.seen().header().udp());
    }

    /// The machine at the end of the leg on which the packet was lost.
    private String next() {
        RequestPath path = request.path();
        if (isReply()) {
            return isTunnelled() ? path.entry() : path.from();
        }
        return request.backend().filter(_ -> isTunnelled()).map(owners::get).orElse(path.to());
    }

    private FirewallTrace trace(String name) {
        return FirewallTrace.of(name, Objects.requireNonNull(evidence.get(name)), request.id());
    }

    /// The lost packet as {@link #node} routes it; empty if it did not get as far as that.
    Optional<RouteQuery> query() {
        if (!nodes.containsKey(node())
                || last(each -> each.seen().layer() != Layer.NODE && !each.entersTunnel())) {
            return Optional.empty();
        }
        NetworkFacts own = examined(node()).facts();
        return trace(node())
                .routed(isReply(), isTunnelled())
                .or(() ->
                        Optional.ofNullable(nodes.get(next()))
                                .filter(_ ->
                                        request.lastSeen().isEmpty()
                                                ? request.path().source().isEmpty()
                                                : last(each ->
                                                        each.entersTunnel()
                                                                || (isTunnelled()
                                                                        && each.leavesNode())))
                                .map(each -> each.facts().dataPath())
                                .filter(each ->
                                        RequestPlan.isIpv4(each)
                                                && RequestPlan.isIpv4(own.dataPath()))
                                .map(to ->
                                        new RouteQuery(
                                                new Header(
                                                        isTunnelled(),
                                                        own.dataPath(),
                                                        request.id(),
                                                        to,
                                                        isTunnelled()
                                                                ? own.port()
                                                                : request.path().port()),
                                                "",
                                                0)));
    }

    /// @param route the answer to {@link #query}
    RequestFailure explain(Optional<RouteLookup> route) {
        return new RequestFailure(
                request,
                rewritten()
                        .or(this::untracked)
                        .or(() -> route.flatMap(this::misrouted))
                        .or(this::dropped)
                        .or(() ->
                                route.flatMap(each ->
                                        ipsec(each)
                                                .or(() -> unroutable(each))
                                                .or(() -> wrongNeighbour(each))))
                        .or(() -> trafficControl(route))
                        .orElseGet(() -> unproven(route)));
    }

    private Stream<Match> matches() {
        return evidence.keySet().stream().flatMap(each -> trace(each).matches());
    }

    private Optional<Finding> rewritten() {
        // Source NAT is normal, unless it gives a packet an address that the other nodes do not
        // know.
        Optional<Point> changed =
                request.points().stream()
                        .filter(each ->
                                each.leavesNode()
                                        && !request.result().connected()
                                        && (each.seen().header().udp() || !each.seen().reply())
                                        && !each.seen()
                                                .header()
                                                .source()
                                                .equals(examined(each.node()).facts().dataPath()))
                        .findFirst();
        return matches()
                .filter(each ->
                        each.does("dnat|redirect|tproxy|fwd to|(daddr|dport) set")
                                || (each.does("snat|saddr set")
                                        && changed.filter(point -> point.node().equals(each.node()))
                                                .isPresent()))
                .findFirst()
                .map(each -> byRule(Cause.ADDRESS_REWRITTEN, each));
    }

    /// Only requests that a node must translate need connection tracking.
    private Optional<Finding> untracked() {
        Kind kind = request.path().kind();
        String entry = request.path().entry();
        boolean translated =
                request.direction(true).stream()
                        .anyMatch(each ->
                                each.node().equals(entry)
                                        && each.seen().layer() == Layer.NODE
                                        && each.seen().outgoing()
                                        && each.seen().progress() > 0
                                        && each.seen()
                                                .header()
                                                .source()
                                                .equals(request.path().address())
                                        && (kind == Kind.OUTSIDE || request.backend().isPresent()));
        return matches()
                .filter(each ->
                        (kind == Kind.PUBLISHED || kind == Kind.OUTSIDE)
                                && !translated
                                && !isTunnelled()
                                && each.node().equals(entry)
                                && each.does("notrack")
                                && !each.does("udp"))
                .findFirst()
                .map(each -> byRule(Cause.UNTRACKED, each));
    }

    private Optional<Finding> dropped() {
        return matches()
                .filter(each -> each.verdict().matches("drop|queue"))
                // Elsewhere, a stateful firewall may drop the remains of a connection that has
                // already failed.
                .filter(each ->
                        (each.node().equals(node()) && !last(Point::leavesNode))
                                || (!each.handle().isEmpty() && !each.text().contains("invalid")))
                .findFirst()
                .map(each -> byRule(Cause.RULE_DROPS, each));
    }

    private Finding byRule(Cause cause, Match rule) {
        // Deleting a firewall's catch-all rule or a VPN's kill switch would admit everything.
        boolean catchAll =
                cause == Cause.RULE_DROPS
                        && (rule.text().contains("!=")
                                || !rule.does("[sd]port|[sd]addr|length|numgen|statistic"));
        return Finding.mended(
                cause,
                rule.node(),
                lines(rule.description()),
                catchAll ? List.of() : rule.deletion());
    }

    private Optional<Finding> misrouted(RouteLookup route) {
        if (route.device().isEmpty()
                || route.isLocal()
                || route.device().startsWith("belt")
                || request.result().connected()) {
            return Optional.empty();
        }
        String destination = route.query().header().destination();
        List<Address> attached =
                examined(node()).facts().addresses().stream()
                        .filter(each -> RouteLookup.covers(each.address(), destination))
                        .toList();
        // The right interface is the one on which the other direction arrives, or else the one with
        // the node's cluster address.
        List<String> arrivals =
                request.direction(!isReply()).stream()
                        .filter(each -> each.node().equals(node()))
                        .map(Point::seen)
                        .filter(each ->
                                each.layer() == Layer.NODE
                                        && !each.outgoing()
                                        && each.header().source().equals(destination))
                        .map(Sighting::device)
                        .toList();
        List<String> expected =
                !arrivals.isEmpty()
                        ? arrivals
                        : !isTunnelled() && !isReply() && node().equals(request.path().to())
                                ? List.of("belt0")
                                : examined(node())
                                        .advertised()
                                        .map(Address::device)
                                        .filter(each -> !each.equals("lo"))
                                        .stream()
                                        .toList();
        boolean otherDevice = !expected.isEmpty() && !expected.contains(route.device());
        boolean deadGateway =
                !route.gateway().isEmpty()
                        && !attached.isEmpty()
                        && route.neighbour().matches(".*(FAILED|INCOMPLETE)");
        if (!otherDevice && !deadGateway) {
            return Optional.empty();
        }
        String how =
                otherDevice
                        ? route.device() + " instead of " + expected.getLast()
                        : "gateway " + route.gateway() + ", which is not responding";
        return Optional.of(
                finding(
                        Cause.MISROUTED,
                        node()
                                + " routes "
                                + destination
                                + " through "
                                + how
                                + ": "
                                + route.description()));
    }

    private Optional<Finding> unroutable(RouteLookup route) {
        String error = route.first("error");
        if (!error.startsWith("RTNETLINK")
                || last(each -> each.seen().layer() == Layer.NODE && each.seen().outgoing())) {
            return Optional.empty();
        }
        var lines =
                new ArrayList<>(
                        lines(
                                node()
                                        + " refuses to route "
                                        + route.query().header().text()
                                        + ":"
                                        + error.replaceFirst("^[^:]*:", "")));
        List<String> discarding = route.discarding();
        discarding.forEach(each -> lines.add(node() + " has the " + each));
        risen("kernel")
                .filter(each -> each.contains("ReversePath"))
                .forEach(_ ->
                        lines.add(
                                "the reverse path filter (rp_filter) of "
                                        + node()
                                        + " dropped packets during the test"));
        return Optional.of(
                discarding.size() == 1 && discarding.getFirst().startsWith("route ")
                        ? Finding.mended(
                                Cause.UNREACHABLE,
                                node(),
                                lines,
                                List.of(
                                        "ip route del"
                                                + discarding
                                                        .getFirst()
                                                        .substring("route".length())))
                        : new Finding(
                                Cause.UNREACHABLE,
                                List.of(node()),
                                lines,
                                Cause.MISROUTED.command()));
    }

    private Optional<Finding> wrongNeighbour(RouteLookup route) {
        String entry = route.neighbour();
        String mac = RouteLookup.after("lladdr", entry);
        return Optional.ofNullable(nodes.get(next()))
                .map(each -> each.ways().report().macs())
                .filter(macs ->
                        last(Point::leavesNode)
                                && !request.result().connected()
                                && route.gateway().isEmpty()
                                && entry.matches(".*(PERMANENT|NOARP).*")
                                && !mac.isEmpty()
                                && !macs.isEmpty()
                                && !macs.contains(mac))
                .map(_ ->
                        Finding.mended(
                                Cause.WRONG_NEIGHBOUR,
                                node(),
                                lines(
                                        node()
                                                + " sends it to a MAC address that "
                                                + next()
                                                + " does not have: "
                                                + entry),
                                List.of(
                                        ShellWords.join(
                                                List.of(
                                                        "ip",
                                                        "neigh",
                                                        "del",
                                                        route.query().header().destination(),
                                                        "dev",
                                                        route.device())))));
    }

    private Optional<Finding> ipsec(RouteLookup route) {
        return risen("xfrm")
                .filter(_ -> !last(Point::leavesNode))
                .findFirst()
                .flatMap(counter ->
                        route.policies().stream()
                                .findFirst()
                                .map(policy ->
                                        finding(
                                                Cause.IPSEC_DROPS,
                                                node()
                                                        + " counted "
                                                        + counter
                                                        + ", and this policy matches the packet: "
                                                        + policy)));
    }

    /// Ingress filters come directly after the capture, and egress filters and queues directly before it.
    private Optional<Finding> trafficControl(Optional<RouteLookup> route) {
        var places = new ArrayList<String>();
        request.direction(isReply()).stream()
                .filter(each ->
                        each.node().equals(node())
                                && last(point ->
                                        point.seen().layer() == Layer.NODE
                                                && point.seen().progress()
                                                        == each.seen().progress()))
                .map(Point::seen)
                .filter(each -> each.layer() == Layer.NODE && !each.outgoing())
                .forEach(each ->
                        places.addAll(
                                List.of(each.device() + " ingress ", each.device() + " both ")));
        route.filter(each ->
                        !last(point ->
                                point.leavesNode() && point.seen().device().equals(each.device())))
                .ifPresent(each ->
                        places.addAll(
                                List.of(each.device() + " egress ", each.device() + " both ")));
        return risen("tc")
                .filter(each -> places.stream().anyMatch(each::startsWith))
                .reduce((_, filter) -> filter)
                .map(each -> {
                    List<String> words = List.of(each.split(" "));
                    String show =
                            words.get(2).equals("filter")
                                    ? "filter show dev %s " + words.get(1)
                                    : "qdisc show dev %s";
                    return new Finding(
                            Cause.TRAFFIC_CONTROL_DROPS,
                            List.of(node()),
                            lines(
                                    "tc on "
                                            + node()
                                            + " intercepted packets at that point: "
                                            + each.replace(" both ", " ")),
                            "belt ssh "
                                    + node()
                                    + " -- sudo tc -s "
                                    + show.formatted(ShellWords.quote(words.getFirst())));
                });
    }

    private Finding unproven(Optional<RouteLookup> route) {
        var lines = new ArrayList<>(lines());
        var suspects = new LinkedHashSet<>(List.of(node()));
        if (last(Point::leavesNode)) {
            suspects.add(next());
            lines.add(
                    nodes.containsKey(next())
                            ? "it was not seen on " + next()
                            : "the rest of its path is outside the cluster");
        } else {
            Stream.of("iptables-legacy", "xfrm", "kernel")
                    .flatMap(this::risen)
                    .limit(MAX_COUNTERS)
                    .forEach(each ->
                            lines.add(
                                    "a counter on "
                                            + node()
                                            + " rose during the test, possibly for other traffic: "
                                            + each));
        }
        route.filter(each -> !each.isLocal() && !each.device().isEmpty())
                .ifPresent(each ->
                        lines.add(
                                "its route on "
                                        + node()
                                        + ": "
                                        + each.description()
                                        + (each.neighbour().isEmpty()
                                                ? ""
                                                : "; neighbor " + each.neighbour())));
        suspects.retainAll(nodes.keySet());
        return new Finding(
                Cause.REQUESTS_FAIL,
                suspects.isEmpty() ? List.of(request.path().to()) : List.copyOf(suspects),
                lines,
                Cause.REQUESTS_FAIL.command());
    }

    /// The counters of a subsystem that rose on {@link #node}.
    private Stream<String> risen(String subsystem) {
        return Optional.ofNullable(evidence.get(node())).stream()
                .flatMap(own -> {
                    Set<String> before = own.before().lines().collect(Collectors.toSet());
                    return own.after()
                            .lines()
                            .filter(each -> !before.contains(each))
                            .map(each -> List.of(each.split(" ", 3)))
                            .filter(each ->
                                    each.size() == 3
                                            && !each.getFirst().equals("0")
                                            && each.get(1).equals(subsystem))
                            .map(List::getLast);
                });
    }

    private Finding finding(Cause cause, String proof) {
        return new Finding(cause, List.of(node()), lines(proof), cause.command());
    }

    private List<String> lines(String... proof) {
        var lines = new ArrayList<>(List.of(request.summary()));
        lines.add(
                request.lastSeen()
                        .map(each ->
                                "the "
                                        + (isReply() ? "server's" : "client's")
                                        + " packet was last seen "
                                        + each.text())
                        .orElse("no packet left the client on " + node()));
        request.resetOrigin().ifPresent(each -> lines.add("a reset was first seen " + each.text()));
        lines.addAll(List.of(proof));
        return lines;
    }
}
