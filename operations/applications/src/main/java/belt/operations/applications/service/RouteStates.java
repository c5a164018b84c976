package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.Deadline;
import belt.model.FileReference;
import belt.model.TaskState;
import belt.model.TypedResource;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.state.AcmeOrder;
import belt.model.state.HostCertificate;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.service.RouteState.Stage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Reads the state of routes from the proxy's service and from the certificates and orders that the leader keeps for them.
public final class RouteStates {

    private static final Duration INTERVAL = Duration.ofMillis(500);

    /// For the installation of the proxy on a slow machine and an order.
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /// A task without a health check counts as running before it listens.
    private static final Duration BACKEND_TIMEOUT = Duration.ofSeconds(45);

    private final ClusterClient client;
    private final BackendProbes probes;
    private final ProxyRollout rollout;
    private final List<TypedResource<HostCertificate>> certificates;
    private final List<TypedResource<AcmeOrder>> orders;
    private final Optional<DnsSettings> dns;
    private final DnsStatus dnsStatus;
    private final Instant now;

    private RouteStates(ClusterClient client, Instant now, BackendProbes probes) {
        this.probes = probes;
        this.rollout = ProxyRollout.of(client);
        this.orders = client.resources().list(AcmeOrder.KIND);
        this.certificates = client.resources().list(HostCertificate.KIND);
        this.dns =
                client.resources()
                        .find(DnsSettings.KIND, DnsSettings.NAME)
                        .filter(_ -> client.cluster().findTrial().isEmpty());
        this.dnsStatus =
                dns.flatMap(_ -> client.resources().find(DnsStatus.KIND, DnsStatus.NAME))
                        .orElse(DnsStatus.EMPTY);
        this.now = now;
        this.client = client;
    }

    /// Asks nothing if the services have no route.
    public static List<RouteState> of(
            ClusterClient client, List<ServiceSummary> services, Instant now) {
        return of(client, services, now, new BackendProbes(_ -> Optional.empty()));
    }

    private static List<RouteState> of(
            ClusterClient client,
            List<ServiceSummary> services,
            Instant now,
            BackendProbes probes) {
        if (services.stream().noneMatch(service -> service.spec().hasRoutes())) {
            return List.of();
        }
        var states = new RouteStates(client, now, probes);
        return services.stream()
                .flatMap(service ->
                        service.spec().routes().stream().map(route -> Map.entry(service, route)))
                .gather(
                        Gatherers.mapConcurrent(
                                ClusterClient.MAX_CONCURRENT_REQUESTS,
                                each ->
                                        states.withDns(
                                                states.state(each.getKey(), each.getValue()))))
                .toList();
    }

    /// Waits until each route of the named services is served or fails, or for three minutes.
    public static List<RouteState> await(
            Apis apis, Collection<String> names, InstantSource clock, Progress progress)
            throws InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        Deadline backends = Deadline.in(BACKEND_TIMEOUT);
        BackendProbes probes = BackendProbes.through(apis);
        var said = new HashSet<String>();
        while (true) {
            ClusterClient client = apis.manager().client();
            List<ServiceSummary> services =
                    client.services().list().stream()
                            .filter(each -> names.contains(each.name()))
                            .toList();
            List<RouteState> states = of(client, services, clock.instant(), probes);
            probes.forgetFailures();
            List<String> awaited =
                    states.stream()
                            .filter(each ->
                                    each.stage() == Stage.COMING
                                            || each.stage() == Stage.NAME_COMING)
                            .map(RouteState::problem)
                            .toList();
            awaited.stream().filter(said::add).forEach(progress::note);
            boolean starting =
                    !backends.passed()
                            && states.stream().anyMatch(each -> each.stage() == Stage.NO_RESPONSE);
            if ((awaited.isEmpty() && !starting) || !deadline.pause(INTERVAL)) {
                return states;
            }
        }
    }

    /// A route whose records were published earlier is still served while they cannot be updated.
    private RouteState withDns(RouteState state) {
        String name = state.route().host();
        if (dns.flatMap(each -> each.findZone(name)).isEmpty()) {
            return state;
        }
        DnsStatus.Host host =
                dnsStatus.findHost(name).filter(DnsStatus.Host::wasAttempted).orElse(null);
        if (host == null) {
            if (state.stage() == Stage.FAILING
                    && dnsStatus.findHost(name).filter(DnsStatus.Host::unready).isPresent()) {
                return new RouteState(
                        state.service(),
                        state.route(),
                        state.stage(),
                        state.problem()
                                + "; its DNS records do not move until the cluster can serve it",
                        state.next());
            }
            return state.problem().isEmpty()
                    ? new RouteState(
                            state.service(),
                            state.route(),
                            Stage.NAME_COMING,
                            name + " is waiting for its DNS records",
                            "")
                    : state;
        }
        if (host.problem().isEmpty()
                || state.isDown(false)
                || (host.claimed() && !state.problem().isEmpty())) {
            return state;
        }
        return new RouteState(
                state.service(),
                state.route(),
                host.claimed() ? state.stage() : Stage.NAME_FAILING,
                host.describeProblem(),
                "belt help dns");
    }

    private RouteState state(ServiceSummary service, Route route) {
        ServiceSummary proxy = rollout.proxy();
        if (proxy == null || !rollout.isConfiguredFor(service)) {
            return new RouteState(
                    service.name(),
                    route,
                    Stage.COMING,
                    route.place() + " is waiting for the leader to configure the proxy",
                    leadersLog());
        }
        String full = proxy.labels().get(ProxyLabels.FULL_NETWORK + service.id());
        if (full != null && route.redirect().isEmpty()) {
            return new RouteState(
                    service.name(),
                    route,
                    Stage.FAILING,
                    route.place()
                            + " is not served: its network has too few free addresses for the proxy",
                    "belt network inspect " + full);
        }
        if (!rollout.isComplete()) {
            boolean failing = rollout.isFailing();
            return new RouteState(
                    service.name(),
                    route,
                    failing ? Stage.FAILING : Stage.COMING,
                    route.place()
                            + (failing
                                    ? " needs the proxy, which is failing to start"
                                    : " is waiting for the proxy to start"),
                    ProxyRollout.WHY);
        }
        RouteState ready =
                route.https()
                        ? secured(service.name(), route, proxy)
                        : new RouteState(service.name(), route, Stage.SERVED, "", "");
        if (!route.redirect().isEmpty()) {
            return ready;
        }
        boolean stopped =
                service.spec().stopped()
                        || (service.spec().replicated() && service.spec().replicas() == 0);
        return service.running() > 0 || hasStrandedTask(service)
                ? probes.check(ready, client, rollout.serving())
                : new RouteState(
                        service.name(),
                        route,
                        stopped ? Stage.STOPPED : Stage.FAILING,
                        route.place()
                                + " is not served: "
                                + service.name()
                                + " has no running task",
                        "");
    }

    /// A task that is kept on a down node is not counted as running, but may respond.
    private boolean hasStrandedTask(ServiceSummary service) {
        return client.tasks().sample(service, Map.of()).tasks().stream()
                .anyMatch(task -> task.running() && task.desired() == TaskState.RUNNING);
    }

    private String leadersLog() {
        return client.nodes().list().stream()
                .filter(NodeSummary::leader)
                .findFirst()
                .map(leader -> "belt logs --unit beltd " + leader.hostname())
                .orElse("");
    }

    private RouteState secured(String service, Route route, ServiceSummary running) {
        Set<String> shown =
                running.spec().container().secrets().stream()
                        .map(FileReference::id)
                        .collect(Collectors.toSet());
        Optional<Instant> expires =
                certificates.stream()
                        .filter(each ->
                                each.value().host().equals(route.host())
                                        && shown.contains(each.secretId()))
                        .findFirst()
                        .map(each -> each.value().expiresAt());
        boolean valid = expires.filter(now::isBefore).isPresent();
        String has =
                route.host()
                        + expires.map(time ->
                                        (valid
                                                        ? " has a certificate valid until "
                                                        : " has a certificate that expired at ")
                                                + time)
                                .orElse(" has no certificate");
        Optional<TypedResource<AcmeOrder>> failed =
                orders(route).filter(each -> !each.value().problem().isEmpty()).findFirst();
        if (failed.isPresent()) {
            AcmeOrder order = failed.get().value();
            String retry =
                    order.retryAt() == null
                            ? ""
                            : "; next attempt at "
                                    + order.retryAt()
                                    + ", or as soon as you remove the order's secret";
            return new RouteState(
                    service,
                    route,
                    valid ? Stage.SERVED : Stage.NAME_FAILING,
                    has
                            + (expires.isPresent() ? ", and requesting a new one failed: " : ": ")
                            + order.problem()
                            + retry,
                    retry.isEmpty() ? "" : "belt secret rm " + failed.get().name());
        }
        if (valid) {
            return new RouteState(service, route, Stage.SERVED, "", "");
        }
        return expires.isPresent() && orders(route).findAny().isEmpty()
                ? new RouteState(service, route, Stage.NAME_FAILING, has, "")
                : new RouteState(
                        service,
                        route,
                        Stage.NAME_COMING,
                        route.host() + " is waiting for its certificate",
                        "");
    }

    private Stream<TypedResource<AcmeOrder>> orders(Route route) {
        return orders.stream().filter(each -> each.value().host().equals(route.host()));
    }
}
