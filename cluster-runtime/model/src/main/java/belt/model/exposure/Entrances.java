package belt.model.exposure;

import belt.core.Words;
import belt.model.PortConfig;
import belt.model.PrivatePort;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.model.VersionedNames;
import belt.model.route.Route;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// The services of a cluster before and after a change, and the ways into protected and private services that the change opens. Every
/// command that changes a service decides here. Reads and changes nothing.
public record Entrances(List<ServiceSpec> before, List<ServiceSpec> after) {

    /// A way to the container port of a protected route that does not have its protection.
    ///
    /// @param way a route or a published port
    /// @param guarded the host and path of the protected route
    /// @param target the container port behind both
    private record Second(String service, String way, String guarded, String repair, int target) {
        String withRepair() {
            return "%s can be reached without its protection through %s of %s; to close it, %s"
                    .formatted(guarded, way, service, repair);
        }

        String text() {
            return "%s through %s of %s".formatted(guarded, way, service);
        }
    }

    /// @param stored the specs that the change creates or updates
    /// @param removed the names of the services that it removes first
    public static Entrances of(
            List<ServiceSpec> cluster, List<ServiceSpec> stored, Collection<String> removed) {
        var after = new HashMap<>(byName(cluster));
        after.keySet().removeAll(Set.copyOf(removed));
        after.putAll(byName(stored));
        return new Entrances(cluster, List.copyOf(after.values()));
    }

    /// Whether storing or removing this spec can open anything. If none of a change's specs can, the cluster need not be read.
    public static boolean concerns(ServiceSpec spec) {
        return spec.hasRoutes() || !spec.privatePorts().isEmpty();
    }

    /// What more clients can reach afterward. An entrance that exists already is not listed, so consent is needed only once.
    public List<String> opened() {
        Map<String, ServiceSpec> old = byName(before);
        Map<String, ServiceSpec> next = byName(after);
        List<ServiceSpec> replaced =
                before.stream().filter(spec -> !spec.equals(next.get(spec.name()))).toList();
        List<ServiceSpec> stored =
                after.stream().filter(spec -> !spec.equals(old.get(spec.name()))).toList();
        var opened = new LinkedHashSet<>(RouteComparison.opened(replaced, stored, before.stream()));
        List<Second> existing = second(before);
        second(after).stream()
                .filter(each -> !existing.contains(each))
                .forEach(each -> opened.add(each.text()));
        for (ServiceSpec spec : stored) {
            ServiceSpec was = old.get(spec.name());
            if (was != null) {
                // The protected route may be leaving while a port takes its place.
                ports(was, spec)
                        .filter(each -> !existing.contains(each))
                        .forEach(each -> opened.add(each.text()));
                widened(was.privatePorts(), was.ports(), spec)
                        .forEach(port ->
                                opened.add("the private port " + port + " of " + was.name()));
                routesToPrivatePorts(was, spec).forEach(opened::add);
            }
        }
        RouteComparison.withOtherPasswords(before, after, VersionedNames::isEarlier)
                .forEach(address -> opened.add(withEarlierPasswords(address)));
        return opened.stream().sorted().toList();
    }

    /// The unprotected routes to a container port that had only private ports, and no route.
    private static Stream<String> routesToPrivatePorts(ServiceSpec was, ServiceSpec spec) {
        return spec.routes().stream()
                .filter(route -> route.redirect().isEmpty() && !route.isProtected())
                .filter(route ->
                        was.routes().stream()
                                .noneMatch(old ->
                                        old.redirect().isEmpty() && old.port() == route.port()))
                .filter(route ->
                        was.ports().stream()
                                .noneMatch(port ->
                                        port.protocol() == Protocol.TCP
                                                && port.target() == route.port()))
                .flatMap(route ->
                        was.privatePorts().stream()
                                .filter(port ->
                                        port.protocol() == Protocol.TCP
                                                && port.target() == route.port())
                                .limit(1)
                                .map(port ->
                                        "the private port %s of %s through the route %s"
                                                .formatted(port, was.name(), route.place())));
    }

    /// As {@link #opened}, for a return to earlier specs. Secrets cannot be read, so any other password file may have a removed user.
    public List<String> reopened() {
        return Stream.concat(
                        opened().stream(),
                        RouteComparison.withOtherPasswords(before, after, (_, _) -> true).stream()
                                .map(Entrances::withEarlierPasswords))
                .distinct()
                .toList();
    }

    private static String withEarlierPasswords(String address) {
        return address + " with the passwords of an earlier file";
    }

    /// Describes the second entrances of these services that the change leaves as they are, each with its repair.
    public List<String> remaining(Collection<String> services) {
        List<Second> existing = second(before);
        return second(after).stream()
                .filter(each -> services.contains(each.service()) && existing.contains(each))
                .map(Second::withRepair)
                .sorted()
                .toList();
    }

    /// A second entrance that is open now.
    ///
    /// @param command closes it, or deploys the edit that `text` asks for
    public record Existing(String text, String command) {}

    /// The ways past a protected route, and the public ports that lead to the target of a private one.
    public static List<Existing> existing(List<ServiceSpec> cluster) {
        Map<String, ServiceSpec> specs = byName(cluster);
        var all = new ArrayList<Existing>();
        for (Second each : second(cluster)) {
            boolean published =
                    Objects.requireNonNull(specs.get(each.service())).ports().stream()
                            .anyMatch(port -> each.way().equals("the port " + describe(port)));
            all.add(
                    new Existing(
                            each.withRepair(),
                            published ? unpublish(each.service(), each.target()) : "belt up"));
        }
        for (ServiceSpec spec : cluster) {
            for (PrivatePort own : spec.privatePorts()) {
                spec.ports().stream()
                        .filter(port ->
                                port.protocol() == own.protocol() && port.target() == own.target())
                        .map(_ ->
                                "the private port %s of %s is also published on all addresses; to close it, keep only the private port in the Compose file"
                                        .formatted(own, spec.name()))
                        .forEach(text -> all.add(new Existing(text, "belt up")));
            }
        }
        return all.stream().distinct().sorted(Comparator.comparing(Existing::text)).toList();
    }

    private static String unpublish(String service, int target) {
        return "belt service update --publish-rm " + target + " " + service;
    }

    private static List<Second> second(List<ServiceSpec> cluster) {
        List<Route> all = RouteComparison.routes(cluster.stream());
        var found = new ArrayList<Second>();
        for (ServiceSpec spec : cluster) {
            ports(spec, spec).forEach(found::add);
            for (Route guard : guards(spec).toList()) {
                for (Route way : spec.routes()) {
                    // On the same host, a longer path is an exception to the protection.
                    if (way.port() == guard.port()
                            && !way.host().equals(guard.host())
                            && RouteComparison.leadsPast(guard, all, way, all)) {
                        found.add(
                                new Second(
                                        spec.name(),
                                        "the route " + way.place(),
                                        guard.place(),
                                        "protect that host in the same way, or make it a redirect",
                                        guard.port()));
                    }
                }
            }
        }
        return found;
    }

    /// The ports of `spec` that other machines can use to reach the target of a protected route of `guarded`.
    private static Stream<Second> ports(ServiceSpec guarded, ServiceSpec spec) {
        return guards(guarded)
                .flatMap(guard ->
                        portsTo(spec, guard.port())
                                .map(port ->
                                        new Second(
                                                spec.name(),
                                                "the port " + port,
                                                guard.place(),
                                                "remove the port, or bind it to 127.0.0.1",
                                                guard.port())));
    }

    private static Stream<String> portsTo(ServiceSpec spec, int target) {
        return Stream.concat(
                spec.ports().stream()
                        .filter(port -> port.protocol() == Protocol.TCP && port.target() == target)
                        .map(Entrances::describe),
                spec.privatePorts().stream()
                        .filter(port -> port.protocol() == Protocol.TCP && port.target() == target)
                        .filter(Entrances::admitsOtherMachines)
                        .map(PrivatePort::toString));
    }

    /// The protected routes that lead to a service.
    public static Stream<Route> guards(ServiceSpec spec) {
        return spec.routes().stream()
                .filter(route -> route.isProtected() && route.redirect().isEmpty());
    }

    private static Map<String, ServiceSpec> byName(List<ServiceSpec> specs) {
        var named = new HashMap<String, ServiceSpec>();
        specs.forEach(spec -> named.put(spec.name(), spec));
        return named;
    }

    /// The private ports whose container port more machines can reach under another spec.
    ///
    /// @param open the public ports that exist beside them
    private static List<PrivatePort> widened(
            List<PrivatePort> restricted, List<PortConfig> open, ServiceSpec wanted) {
        return restricted.stream()
                .filter(port -> !leadTo(open, port))
                .filter(port ->
                        leadTo(wanted.ports(), port)
                                || !addresses(restricted, port)
                                        .containsAll(addresses(wanted.privatePorts(), port)))
                .toList();
    }

    private static boolean leadTo(List<PortConfig> ports, PrivatePort port) {
        return ports.stream()
                .anyMatch(each ->
                        each.target() == port.target() && each.protocol() == port.protocol());
    }

    /// The addresses at which other machines reach the same container port.
    private static List<String> addresses(List<PrivatePort> ports, PrivatePort port) {
        return ports.stream()
                .filter(each ->
                        each.target() == port.target() && each.protocol() == port.protocol())
                .filter(Entrances::admitsOtherMachines)
                .map(PrivatePort::address)
                .toList();
    }

    private static boolean admitsOtherMachines(PrivatePort port) {
        return port.published() != 0 && !port.socketAddress().getAddress().isLoopbackAddress();
    }

    private static String describe(PortConfig port) {
        return (port.published() == 0 ? "" : port.published() + ":")
                + port.target()
                + "/"
                + Words.lower(port.protocol())
                + (port.mode() == PublishMode.HOST ? "@host" : "");
    }

    /// The public ports of a spec that are private or unpublished in the live service. A public port that is only renumbered does not count.
    public static Stream<String> publicAgain(ServiceSpec live, ServiceSpec wanted) {
        return wanted.ports().stream()
                .filter(port -> !isPublic(port, live))
                .map(port -> describe(port) + " of " + wanted.name());
    }

    private static boolean isPublic(PortConfig port, ServiceSpec live) {
        boolean restricted =
                live.privatePorts().stream()
                        .anyMatch(each ->
                                each.target() == port.target()
                                        && each.protocol() == port.protocol());
        return live.ports().stream()
                .filter(each -> each.protocol() == port.protocol())
                .anyMatch(each ->
                        each.target() == port.target()
                                || (!restricted
                                        && port.published() != 0
                                        && each.published() == port.published()));
    }
}
