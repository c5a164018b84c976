package belt.model.preview;

import belt.model.Network;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.exposure.Entrances;
import belt.model.exposure.RouteComparison;
import belt.model.preview.Finding.Kind;
import belt.model.route.Route;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the risk `expose`. The leader asks here, and so does the plan of a cluster that does not exist yet.
public final class Exposures {
    private static final Set<String> UNFILTERED = Set.of("host", "macvlan", "ipvlan");

    private final ServiceChanges changes;
    private final List<ServiceSpec> stored;

    /// The services that can have a part in it.
    private final List<ServiceSpec> cluster;

    private Exposures(ServiceChanges changes) {
        this.changes = changes;
        stored = changes.stored();
        Set<String> names =
                changes.entries().stream()
                        .map(ServiceChanges.Entry::name)
                        .collect(Collectors.toSet());
        cluster =
                changes.current().values().stream()
                        .filter(spec -> Entrances.concerns(spec) || names.contains(spec.name()))
                        .toList();
    }

    /// @param networks those of the cluster before the change
    public static List<Finding> of(ServiceChanges changes, Collection<Network> networks) {
        var exposures = new Exposures(changes);
        var findings = new ArrayList<>(exposures.publicPorts());
        if (exposures.concernsEntrances()) {
            findings.addAll(exposures.missingRoutes());
            findings.addAll(exposures.entrances());
        }

        findings.addAll(exposures.metadata(networks));
        findings.addAll(exposures.openedNetworks(networks));
        return findings;
    }

    private boolean concernsEntrances() {
        return Stream.of(
                        stored.stream(),
                        changes.background().unchanged().stream(),
                        changes.entries().stream().flatMap(each -> before(each.name())))
                .flatMap(specs -> specs)
                .anyMatch(Entrances::concerns);
    }

    private Stream<ServiceSpec> before(String service) {
        return Stream.ofNullable(changes.current().get(service));
    }

    /// A route is missing before its service is created, while it moves to another service, and after it is removed.
    private List<Finding> missingRoutes() {
        Background background = changes.background();
        if (background.expected().isEmpty()
                && Stream.of(stored, background.unchanged(), cluster)
                        .flatMap(List::stream)
                        .noneMatch(RouteComparison::hasProtectedRoute)) {
            return List.of();
        }
        var services = new HashMap<String, ServiceSpec>();
        cluster.forEach(spec -> services.put(spec.name(), spec));
        Set<Route> contested =
                RouteComparison.contested(
                        Stream.concat(
                                        RouteComparison.routes(
                                                Stream.of(stored, background.unchanged(), cluster)
                                                        .flatMap(List::stream))
                                                .stream(),
                                        background.expected().stream())
                                .toList());
        Function<Collection<ServiceSpec>, List<Route>> routes =
                specs ->
                        RouteComparison.routes(specs.stream()).stream()
                                .filter(contested::contains)
                                .toList();
        List<Route> first = routes.apply(cluster);
        var states = new LinkedHashSet<List<Route>>();
        for (ServiceChanges.Entry entry : changes.entries()) {
            services.compute(entry.name(), (_, _) -> entry.spec());
            states.add(routes.apply(services.values()));
        }
        background.unchanged().forEach(spec -> services.put(spec.name(), spec));
        // The result of a rollback is judged by its entrances.
        List<Route> former = changes.reverts() ? List.of() : first;
        return Finding.about(
                Kind.MISSING_ROUTE,
                "a less protected route will serve ",
                RouteComparison.openedDuring(
                        states,
                        first,
                        routes.apply(services.values()),
                        Stream.concat(former.stream(), background.expected().stream()).toList()),
                " while no service has the protected route");
    }

    private List<Finding> entrances() {
        var entrances = Entrances.of(cluster, stored, changes.removed());
        var findings = new ArrayList<Finding>();
        if (changes.background().declared()) {
            entrances
                    .remaining(
                            Stream.concat(
                                            stored.stream(),
                                            changes.background().unchanged().stream())
                                    .map(ServiceSpec::name)
                                    .collect(Collectors.toSet()))
                    .forEach(text -> findings.add(Finding.warning(text)));
        }
        List<String> opened = entrances.opened();
        findings.addAll(
                Finding.about(
                        opened.isEmpty() ? Kind.REOPENING : Kind.ENTRANCE,
                        (changes.reverts() ? "the rollback can give" : "this gives")
                                + " more clients access to ",
                        changes.reverts() ? entrances.reopened() : opened,
                        ""));
        return findings;
    }

    private List<Finding> publicPorts() {
        return Finding.about(
                Kind.REOPENING,
                "the rollback makes ",
                stored.stream()
                        .filter(_ -> changes.reverts())
                        .flatMap(spec ->
                                before(spec.name())
                                        .flatMap(current -> Entrances.publicAgain(current, spec)))
                        .toList(),
                " public again");
    }

    /// A service that is on such a network already is not listed, so consent is needed only once.
    private List<Finding> metadata(Collection<Network> networks) {
        var before = new HashMap<String, String>();
        for (Network network : networks) {
            before.put(network.id(), network.spec().driver());
            before.put(network.spec().name(), network.spec().driver());
        }
        var after = new HashMap<>(before);
        changes.networks().forEach(network -> after.put(network.name(), network.driver()));
        return Finding.about(
                Kind.METADATA,
                "this gives more clients access to ",
                stored.stream()
                        .filter(spec ->
                                before(spec.name())
                                        .flatMap(current -> unfiltered(current, before))
                                        .findAny()
                                        .isEmpty())
                        .flatMap(spec ->
                                unfiltered(spec, after)
                                        .limit(1)
                                        .map(driver ->
                                                "the cloud's metadata service through the %s network of %s"
                                                        .formatted(driver, spec.name())))
                        .toList(),
                "");
    }

    private static Stream<String> unfiltered(ServiceSpec spec, Map<String, String> drivers) {
        return spec.task().networks().stream()
                .map(NetworkAttachmentConfig::target)
                .map(target -> target.equals("host") ? target : drivers.getOrDefault(target, ""))
                .filter(UNFILTERED::contains);
    }

    private List<Finding> openedNetworks(Collection<Network> networks) {
        return changes.networks().stream()
                .filter(next -> networks.stream().anyMatch(old -> opens(old.spec(), next)))
                .flatMap(next ->
                        Finding.about(
                                Kind.REOPENING,
                                "",
                                List.of("network " + next.name()),
                                " would no longer be internal or encrypted")
                                .stream())
                .toList();
    }

    private static boolean opens(NetworkSpec old, NetworkSpec next) {
        return old.name().equals(next.name())
                && ((old.internal() && !next.internal()) || (old.encrypted() && !next.encrypted()));
    }
}
