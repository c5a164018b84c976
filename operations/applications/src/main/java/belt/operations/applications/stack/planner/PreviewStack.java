package belt.operations.applications.stack.planner;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.StackLabel;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.PortConfig;
import belt.model.PrivatePort;
import belt.model.SecretReferences;
import belt.model.ServiceName;
import belt.model.ServiceSpec;
import belt.model.VersionedNames;
import belt.model.project.Confined;
import belt.model.project.Confinement;
import belt.model.route.Route;
import belt.model.state.PreviewRequest;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.ObjectName;
import belt.operations.applications.stack.StackSource;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.FileVersions;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.invocation.RequestProblem;
import belt.spec.check.FileCheck;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A project's objects in the form that a preview deploys: with names of their own, and without what would collide with the source. Mounts are
/// {@link #confine}d later, when the binds have been planned.
public final class PreviewStack {
    /// The secret with the password of a closed preview's routes.
    ///
    /// @param files has that secret, unless the cluster has it already
    public record Login(String secret, List<FileSpec> files) {
        public static final Login NONE = new Login("", List.of());

        /// @param passwords in the format of `htpasswd`
        public static Login of(String stack, String passwords) {
            var file =
                    new FileSpec(
                            FileKind.SECRET,
                            name(stack),
                            Map.of(StackLabel.NAME, stack),
                            "",
                            Bytes.of(passwords.getBytes(StandardCharsets.UTF_8)));
            return new Login(file.name(), List.of(file));
        }

        /// The one that the deployed routes use.
        public static Optional<Login> find(String stack, LiveStack live) {
            return live.of(stack).services().stream()
                    .flatMap(service -> service.spec().routes().stream())
                    .map(route -> route.protection().basicAuth())
                    .filter(secret -> VersionedNames.withoutVersion(secret).equals(name(stack)))
                    .findFirst()
                    .map(secret -> new Login(secret, List.of()));
        }

        private static String name(String stack) {
            return stack + "_preview-login";
        }
    }

    private final Confinement rules;

    /// What each object has lost, by its name.
    private final Map<String, Set<String>> dropped = new TreeMap<>();

    private final StackSpec spec;

    /// @param read the files, converted under the preview's name
    public PreviewStack(PreviewRequest preview, StackSpec read, Login login) {
        rules = Confinement.of(preview);
        var routes =
                new PreviewRoutes(
                        preview,
                        read.services().values().stream()
                                .flatMap(each -> each.routes().stream())
                                .map(Route::host)
                                .collect(Collectors.toSet()),
                        login.secret());
        var services = new LinkedHashMap<String, ServiceSpec>();
        read.services()
                .forEach((name, service) -> {
                    Confined<ServiceSpec> confined = rules.confine(service);
                    if (confined.spec() == null) {
                        confined.dropped().forEach(drop(name));
                    } else {
                        services.put(
                                name,
                                withSourceAliases(
                                        withoutEntrances(routes.applyTo(service, drop(name)))));
                    }
                });
        var files = new ArrayList<>(login.files());
        for (FileSpec file : read.files()) {
            if (services.values().stream().anyMatch(each -> FileVersions.uses(each, file))) {
                String name = ownName(file);
                services.replaceAll((_, each) -> FileVersions.renamed(each, file, name));
                files.add(file.withName(name));
            }
        }
        spec = new StackSpec(read.name(), networks(read), files, services, source(read.source()));
    }

    public StackSpec spec() {
        return spec;
    }

    /// @throws BeltException.InvalidInput if what remains refers to another stored secret than these
    public void requireSecrets(Set<String> stored) {
        List<String> missing =
                Stream.concat(
                                spec.services().values().stream()
                                        .flatMap(each ->
                                                SecretReferences.in(each.container()).stream()),
                                spec.files().stream()
                                        .flatMap(file ->
                                                SecretReferences.inFile(file.labels()).stream()))
                        .filter(name -> !stored.contains(name))
                        .distinct()
                        .sorted()
                        .toList();
        if (!missing.isEmpty()) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            "a preview without data gets no stored secrets of %s, so it needs its own values for %s"
                                    .formatted(rules.source(), String.join(", ", missing)))
                    .withDetail(
                            "set these variables in the shell, or pass --data-from "
                                    + rules.source());
        }
    }

    private Consumer<String> drop(String object) {
        return what -> dropped.computeIfAbsent(object, _ -> new LinkedHashSet<>()).add(what);
    }

    private String ownName(FileSpec file) {
        String name = rules.ownName(file.name());
        return FileCheck.isName(name) ? name : ServiceName.hashed(name);
    }

    /// The source has the same ports, on the routing mesh or in the node's network.
    private ServiceSpec withoutEntrances(ServiceSpec service) {
        Consumer<String> drop = drop(service.name());
        Stream.concat(
                        service.ports().stream().map(PortConfig::target),
                        service.privatePorts().stream().map(PrivatePort::target))
                .forEach(port -> drop.accept("the published port " + port));
        var networks = new ArrayList<>(service.task().networks());
        if (networks.removeIf(each -> each.target().equals("host"))) {
            drop.accept("the network host");
        }
        return (service.ports().isEmpty() ? service : service.withPorts(List.of()))
                .withPrivatePorts(List.of())
                .changeTask(task -> task.withNetworks(networks));
    }

    /// An application may call its database `shop_db` or `shop-db-1`. In the preview, these names lead to the preview's.
    private ServiceSpec withSourceAliases(ServiceSpec service) {
        String key = ServiceName.key(rules.stack(), service);
        List<String> names =
                List.of(ServiceName.of(rules.source(), key), rules.source() + "-" + key + "-1");
        List<NetworkAttachmentConfig> networks =
                service.task().networks().stream()
                        .map(each ->
                                each.aliases().isEmpty()
                                        ? each
                                        : new NetworkAttachmentConfig(
                                                each.target(),
                                                Stream.concat(
                                                                each.aliases().stream(),
                                                                names.stream())
                                                        .distinct()
                                                        .toList(),
                                                each.driverOptions()))
                        .toList();
        return service.changeTask(task -> task.withNetworks(networks));
    }

    /// An external network gets a counterpart, too.
    private Map<String, NetworkSpec> networks(StackSpec read) {
        Stream<NetworkSpec> external =
                read.source().external().stream()
                        .filter(each ->
                                each.kind() == ObjectName.Kind.NETWORK
                                        && !NetworkAttachmentConfig.ON_EVERY_NODE.contains(
                                                each.name()))
                        .map(each -> NetworkSpec.overlay(each.name()));
        var own = new LinkedHashMap<String, NetworkSpec>();
        for (NetworkSpec network :
                Stream.concat(read.networks().values().stream(), external).toList()) {
            Confined<NetworkSpec> confined = rules.confine(network);
            NetworkSpec result = Objects.requireNonNull(confined.spec());
            confined.dropped().forEach(drop(result.name()));
            own.put(result.name(), result);
        }
        return own;
    }

    private StackSource source(StackSource read) {
        return new StackSource(
                read.places(),
                read.dependencies(),
                read.builds(),
                read.pulls(),
                read.binds(),
                read.rootPaths(),
                read.external().stream()
                        .filter(each ->
                                each.kind() != ObjectName.Kind.NETWORK
                                        && each.kind() != ObjectName.Kind.VOLUME)
                        .collect(Collectors.toSet()),
                read.unclaimed().stream().map(rules::ownName).collect(Collectors.toSet()),
                read.withoutSnapshots(),
                List.of(),
                read.notices(),
                read.ownership());
    }

    /// @param planned has its final mounts
    StackSpec confine(StackSpec planned) {
        var services = new LinkedHashMap<String, ServiceSpec>();
        planned.services()
                .forEach((name, service) -> {
                    Confined<ServiceSpec> confined = rules.confine(service);
                    confined.dropped().forEach(drop(name));
                    services.compute(name, (_, _) -> confined.spec());
                });
        return new StackSpec(
                planned.name(), planned.networks(), planned.files(), services, planned.source());
    }

    /// The plan with a line for each object that has lost something.
    StackPlan addTo(StackPlan plan) {
        var steps = new ArrayList<>(plan.steps());
        dropped.forEach((name, lost) ->
                steps.add(new StackStep.Keep("dropped", name, String.join(", ", lost))));
        return new StackPlan(plan.stack(), steps);
    }
}
