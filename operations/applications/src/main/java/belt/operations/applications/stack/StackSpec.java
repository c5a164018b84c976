package belt.operations.applications.stack;

import belt.client.PublishedPort;
import belt.core.BeltException;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.ServiceName;
import belt.model.ServiceSpec;
import belt.model.dns.DnsSettings;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.merge.PartialOwnership;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.applications.stack.merge.SpecHash;
import belt.operations.workspace.file.FileProblem;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The objects of an application. Services refer to networks, secrets and configs by name.
///
/// @param name the stack's name; empty for objects that belong to no stack
/// @param networks by name, without external ones
/// @param files secrets and configs, without external ones
/// @param services by name, in the order of the files
public record StackSpec(
        String name,
        Map<String, NetworkSpec> networks,
        List<FileSpec> files,
        Map<String, ServiceSpec> services,
        StackSource source) {
    /// The label of what `belt up` made for a compose file.
    public static final String UP_MARK = "belt.yaml.stack";

    /// The service label with the image as written in the file.
    public static final String IMAGE_LABEL = "com.docker.stack.image";

    /// The label of the jobs of `belt compose run`, which are not part of a release.
    public static final String ONE_OFF_LABEL = ServiceSpec.ONE_OFF_LABEL;

    /// Objects that do not come from a compose file.
    public static StackSpec ofObjects(
            Map<String, NetworkSpec> networks, Map<String, ServiceSpec> services) {
        return new StackSpec("", networks, List.of(), services, StackSource.NONE);
    }

    public StackSpec mapServices(UnaryOperator<ServiceSpec> change) {
        var changed = new LinkedHashMap<>(services);
        changed.replaceAll((_, spec) -> change.apply(spec));
        return new StackSpec(name, networks, files, changed, source);
    }

    public StackSpec withFiles(List<FileSpec> others) {
        return new StackSpec(name, networks, others, services, source);
    }

    /// This stack with a label on every object.
    public StackSpec withLabel(String label, String value) {
        UnaryOperator<Map<String, String>> add =
                labels -> {
                    var all = new HashMap<>(labels);
                    all.put(label, value);
                    return all;
                };
        var labelled = new LinkedHashMap<>(networks);
        labelled.replaceAll((_, network) -> network.withLabels(add.apply(network.labels())));
        return new StackSpec(
                        name,
                        labelled,
                        files.stream()
                                .map(file -> file.withLabels(add.apply(file.labels())))
                                .toList(),
                        services,
                        source)
                .mapServices(spec -> spec.withLabel(label, value));
    }

    public Optional<FileSpec> findFile(FileKind kind, String file) {
        return files.stream()
                .filter(each -> each.kind() == kind && each.name().equals(file))
                .findFirst();
    }

    /// Whether an object with these labels belongs to the stack.
    public boolean has(Map<String, String> labels) {
        return isPartial() ? labels.containsKey(SpecHash.LABEL) : LiveStack.belongs(labels, name);
    }

    /// See {@link PartialOwnership}.
    public boolean isPartial() {
        return source.ownership() instanceof PartialOwnership;
    }

    /// This stack with the settings of the live services that its files do not control.
    public StackSpec mergedWith(LiveStack live) {
        return !isPartial()
                ? this
                : mapServices(spec ->
                        live.service(spec.name())
                                .map(before -> reconcile(before.spec(), spec, live).spec())
                                .orElse(spec));
    }

    public Reconciler.Result reconcile(ServiceSpec before, ServiceSpec spec, LiveStack live) {
        Map<String, String> names = live.networkNames();
        return Reconciler.reconcile(
                before.withNetworkNames(names), spec.withNetworkNames(names), source.ownership());
    }

    public List<Dependency> dependencies(String service) {
        return source.dependencies().getOrDefault(service, List.of());
    }

    /// What a change of a service waits for. A scheduled job also waits for the migrations, unless one of them depends on it: its new code
    /// could otherwise run against the old schema.
    public List<Dependency> prerequisites(String service) {
        ServiceSpec spec = services.get(service);
        if (spec == null || !spec.settings().schedule().isGiven() || spec.backup().isPresent()) {
            return dependencies(service);
        }
        List<Dependency> migrations =
                services.keySet().stream()
                        .flatMap(each -> dependencies(each).stream())
                        .filter(each ->
                                each.condition()
                                                == Dependency.Condition
                                                        .SERVICE_COMPLETED_SUCCESSFULLY
                                        && services.containsKey(each.service()))
                        .toList();
        return withDependencies(migrations.stream().map(Dependency::service).toList())
                        .contains(service)
                ? dependencies(service)
                : Stream.concat(dependencies(service).stream(), migrations.stream())
                        .distinct()
                        .toList();
    }

    /// Whether a service is a job because another one waits for it to complete.
    public boolean isAwaitedJob(String service) {
        return source.dependencies().values().stream()
                .flatMap(List::stream)
                .anyMatch(each ->
                        each.service().equals(service)
                                && each.condition()
                                        == Dependency.Condition.SERVICE_COMPLETED_SUCCESSFULLY);
    }

    /// A service's image as written in the file; empty if it has none.
    public static String writtenImage(ServiceSpec spec) {
        return spec.labels().getOrDefault(IMAGE_LABEL, "");
    }

    /// The images as written in the files.
    public Set<String> images() {
        return Stream.concat(
                        services.values().stream().map(StackSpec::writtenImage),
                        source.builds().values().stream().map(ServiceBuild::published))
                .filter(image -> !image.isEmpty())
                .collect(Collectors.toSet());
    }

    /// The images that builds start from.
    public Stream<String> baseImages() {
        return source.builds().values().stream().flatMap(build -> build.source().bases().stream());
    }

    /// The service that publishes each port of the routing mesh, such as `8080/tcp`.
    public Map<String, String> ports() {
        var ports = new LinkedHashMap<String, String>();
        services.forEach((service, spec) ->
                StackChecks.ports(spec).forEach(port -> ports.put(port, service)));
        return ports;
    }

    /// The ports that are open to everybody, by service, including those of the proxy.
    public Map<String, List<PublishedPort>> publicPorts() {
        var ports = new LinkedHashMap<String, List<PublishedPort>>();
        services.forEach((service, spec) -> ports.put(service, PortExposure.unguardedPorts(spec)));
        services.values().stream()
                .map(StackRoutes::ports)
                .filter(each -> !each.isEmpty())
                .forEach(each -> ports.put(ProxyLabels.SERVICE, each));
        return ports;
    }

    /// The public ports of one service, including the proxy's if it has routes.
    public static List<PublishedPort> publicPorts(ServiceSpec spec) {
        return Stream.concat(
                        PortExposure.unguardedPorts(spec).stream(),
                        StackRoutes.ports(spec).stream())
                .toList();
    }

    public BeltException cannotRun(ObjectName object, String reason) {
        return new BeltException.InvalidInput(
                FileProblem.CANNOT_RUN, source.place(object) + ": " + reason);
    }

    /// @param dns only called if a route needs a wildcard certificate
    /// @throws BeltException.InvalidInput if the cluster could not obtain one
    public void requireWildcardZones(Supplier<Optional<DnsSettings>> dns) {
        services()
                .forEach((name, spec) ->
                        spec.routes().stream()
                                .filter(Route::needsDnsChallenge)
                                .flatMap(route ->
                                        DnsSettings.findObstacle(dns.get(), route).stream())
                                .findFirst()
                                .ifPresent(obstacle -> {
                                    throw cannotRun(ObjectName.service(name), obstacle);
                                }));
    }

    /// These services and all that they depend on, dependencies first.
    public Set<String> withDependencies(Collection<String> names) {
        var all = new LinkedHashSet<String>();
        names.forEach(service -> collect(service, all));
        return all;
    }

    private void collect(String service, Set<String> all) {
        if (!all.contains(service)) {
            dependencies(service).forEach(each -> collect(each.service(), all));
            all.add(service);
        }
    }

    /// @param pulls by service name; the other services get the default policy
    public StackSpec withPulls(Map<String, PullPolicy> pulls) {
        return new StackSpec(name, networks, files, services, source.withPulls(pulls));
    }

    /// The name in the cluster of the service with this key in the files.
    public String serviceName(String key) {
        return ServiceName.among(name, key, services.keySet());
    }

    public static Optional<ServiceSpec> find(Stream<ServiceSpec> specs, String name) {
        return specs.filter(spec -> spec.name().equals(name)).findFirst();
    }
}
