package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.Dialect.Rule;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.SecretReferences;
import belt.model.ServiceSpec;
import belt.model.route.Route;
import belt.operations.applications.bind.Bind;
import belt.operations.applications.bind.Dumps;
import belt.operations.applications.bind.PrivateFiles;
import belt.operations.applications.image.BuildSource;
import belt.operations.applications.image.Checkout;
import belt.operations.applications.image.DigestCache;
import belt.operations.applications.image.ProjectBuilds;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.image.VariableFiles;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.ObjectName;
import belt.operations.applications.stack.ProjectPorts;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackSource;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.merge.Ownership;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Converts merged compose files to a {@link StackSpec}. The files' untyped tree ends here.
public final class ProjectConverter {
    private final Compose compose;
    private final DigestCache cache;
    private final Namespace names;
    private final PrivateFiles withheld;
    private final ProjectBuilds sources;
    private final Map<String, ServiceSpec> services = new LinkedHashMap<>();
    private final Map<String, NetworkSpec> networks = new LinkedHashMap<>();
    private final Map<ObjectName, FileSpec> files = new LinkedHashMap<>();
    private final Map<ObjectName, String> places = new HashMap<>();
    private final Map<String, List<Dependency>> dependencies = new HashMap<>();
    private final Map<String, ServiceBuild> builds = new LinkedHashMap<>();

    private final Map<String, PullPolicy> pulls = new HashMap<>();
    private final Set<ObjectName> external = new LinkedHashSet<>();

    private final List<String> notices = new ArrayList<>();

    private ProjectConverter(String stack, Compose compose, Environment environment) {
        this.compose = compose;
        this.names = new Namespace(stack, compose);
        this.cache =
                new DigestCache(
                        environment.xdg("XDG_CACHE_HOME", ".cache").resolve("digests"),
                        environment.clock());
        this.withheld = privateFiles(compose, environment);
        List<Path> untracked =
                compose.builds().isEmpty()
                        ? List.of()
                        : withheld.untracked(
                                Stream.of(
                                                List.of(compose.directory().resolve(".env")),
                                                compose.variableUse().files(),
                                                environment
                                                        .project()
                                                        .map(project -> project.variables().files())
                                                        .orElse(List.of()))
                                        .flatMap(Collection::stream));
        var variables = new VariableFiles(untracked, compose.variableUse().names()::contains);
        this.sources =
                compose.dialect().has(Rule.PORTABLE_BUILD_DIGESTS)
                        ? new ProjectBuilds(
                                stack,
                                compose.builds(),
                                withheld,
                                variables,
                                cache,
                                Checkout.of(compose.directory()))
                        : new ProjectBuilds(
                                stack,
                                compose.builds(),
                                withheld,
                                variables,
                                null,
                                Checkout.STANDARD);
    }

    private static PrivateFiles privateFiles(Compose compose, Environment environment) {
        return new PrivateFiles(
                compose.section("secrets").values().stream()
                        .filter(secret -> secret.has("file"))
                        .map(secret -> Path.of(secret.text("file")))
                        .toList(),
                environment
                        .project()
                        .map(project -> project.variables().foreignFiles().keySet())
                        .orElse(Set.of()),
                Stream.of(compose.section("services"), compose.inactive())
                        .flatMap(services -> services.values().stream())
                        .flatMap(service -> service.objects("volumes").stream())
                        .filter(mount ->
                                mount.text("type").equals("bind") && !mount.flag("read_only"))
                        .map(mount -> Path.of(mount.text("source")))
                        .toList(),
                Dumps.of(environment));
    }

    /// Reads secrets, configs and build contexts.
    ///
    /// @throws BeltException.InvalidInput if one cannot be read, or if the files ask for something that a spec cannot express
    public static StackSpec convert(String stack, Compose compose, Environment environment) {
        return new ProjectConverter(stack, compose, environment).convert(environment);
    }

    /// Adds the backup jobs of the volumes whose services are deployed although their profiles are not enabled.
    public static StackSpec withInactiveBackups(
            StackSpec stack, Compose compose, Predicate<String> deployed) {
        if (compose.inactive().isEmpty()) {
            return stack;
        }
        var all = new LinkedHashMap<>(stack.services());
        new BackupConverter(new Namespace(stack.name(), compose))
                .jobs(deployed)
                .values()
                .forEach(job -> all.putIfAbsent(job.name(), job));
        return new StackSpec(stack.name(), stack.networks(), stack.files(), all, stack.source());
    }

    /// The files that the stack uses as secrets and configs, or mounts.
    private List<Path> namedFiles(Environment environment) {
        var named = new ArrayList<Path>();
        for (FileKind kind : FileKind.values()) {
            var converter = new FileConverter(names, kind, environment);
            compose.section(converter.section())
                    .forEach((key, file) -> {
                        if (file.has("file")
                                && (!compose.dialect().has(Rule.LENIENT_FILES)
                                        || converter.isUsed(key)
                                        || compose.isBuildSecret(key))) {
                            named.add(Path.of(file.text("file")));
                        }
                    });
        }
        compose.section("services").values().stream()
                .flatMap(service -> service.objects("volumes").stream())
                .filter(mount -> mount.text("type").equals("bind"))
                .forEach(mount -> named.add(Path.of(mount.text("source"))));
        return named;
    }

    private StackSpec convert(Environment environment) {
        environment
                .project()
                .ifPresent(project -> project.requireOwnFiles(namedFiles(environment)));
        for (FileKind kind : FileKind.values()) {
            var converter = new FileConverter(names, kind, environment);
            compose.section(converter.section())
                    .forEach((key, file) -> addFile(converter, key, file));
        }
        compose.section("services").forEach(this::addService);
        var backups = new BackupConverter(names);
        backups.jobs(_ -> false)
                .forEach((volume, job) -> {
                    services.put(job.name(), job);
                    places.put(
                            ObjectName.service(job.name()),
                            compose.place("volumes", volume) + ": backup job " + job.name());
                });

        notices.addAll(backups.notices());
        if (compose.dialect().has(Rule.BRIDGE_BY_DEFAULT)) {
            notices.addAll(DockerRanges.notices(services.values(), networks.values()));
        }
        var volumes = new VolumeConverter(names);
        volumes.external().forEach(volume -> external.add(ObjectName.volume(volume)));
        return new StackSpec(
                names.stack(),
                networks,
                List.copyOf(files.values()),
                services,
                new StackSource(
                        places,
                        dependencies,
                        builds,
                        pulls,
                        binds(),
                        new BindConverter(compose).rootPaths(services.values()),
                        external,
                        volumes.optedOut(),
                        volumes.withoutSnapshots(),
                        compose.inactive().entrySet().stream()
                                .flatMap(each -> inactiveRoutes(each.getKey(), each.getValue()))
                                .toList(),
                        List.copyOf(notices),
                        Ownership.WHOLE));
    }

    /// Marks a service whose files have references. The proxy, which reads the files of routes, does not resolve them.
    private ServiceSpec withStoredSecrets(ServiceSpec spec) {
        ServiceSpec marked = spec;
        for (FileSpec file : files.values()) {
            if (!file.labels().containsKey(SecretReferences.LABEL)) {
                continue;
            }
            if (spec.settings().routeFiles(file.kind()).anyMatch(file.name()::equals)) {
                compose.variableUse()
                        .stored()
                        .refuseIn(
                                new String(file.content().toArray(), StandardCharsets.UTF_8),
                                places.getOrDefault(ObjectName.service(spec.name()), spec.name()),
                                "a route");
            }
            if (spec.container().files().anyMatch(each -> each.name().equals(file.name()))) {
                var labels = new HashMap<>(spec.container().labels());
                labels.put(SecretReferences.LABEL, "files");
                marked = spec.changeContainer(container -> container.labels(labels));
            }
        }
        return marked;
    }

    /// A mistake in a service that is not deployed must not stop the others, so such a service has no routes.
    private Stream<Route> inactiveRoutes(String key, JsonObject service) {
        try {
            var labels = new HashMap<>(service.object("deploy").textMap("labels"));
            labels.putAll(
                    new ExtensionLabels(names, key, service.object(ExtensionKeys.KEY)).convert());
            return Route.of(labels).stream();
        } catch (BeltException.InvalidInput | IllegalArgumentException _) {
            return Stream.empty();
        }
    }

    private List<Bind> binds() {
        var converter = new BindConverter(compose);
        return compose.section("services").entrySet().stream()
                .flatMap(each ->
                        converter
                                .convert(
                                        each.getKey(),
                                        each.getValue(),
                                        Objects.requireNonNull(
                                                services.get(names.service(each.getKey()))),
                                        withheld,
                                        cache)
                                .stream())
                .toList();
    }

    private void addFile(FileConverter converter, String key, JsonObject file) {
        if (compose.dialect().has(Rule.LENIENT_FILES) && !converter.isUsed(key)) {
            return;
        }
        if (converter.kind() == FileKind.SECRET && compose.isBuildSecret(key)) {
            return;
        }
        var name = ObjectName.file(converter.kind(), names.name(converter.section(), key));
        places.put(
                name,
                compose.place(converter.section(), key) + ": " + converter.kind() + " " + key);
        if (file.flag("external")) {
            external.add(name);
        } else {
            files.put(name, converter.convert(key, file));
        }
    }

    private void addService(String key, JsonObject service) {
        String name = names.service(key);
        if (services.containsKey(name)) {
            throw names.invalidService(
                    FileProblem.CANNOT_RUN,
                    key,
                    "another service is also named "
                            + name
                            + " in the cluster; rename one of them");
        }
        String published = BuildKeys.publishedImage(service, compose.dialect());
        BuildSource source = sources.find(key, service.text("image")).orElse(null);
        if (source != null) {

            service.put(source.image().name(), "image");
        }
        var converter = new ServiceConverter(names, key, service);
        ServiceSpec spec = converter.convert();
        if (source != null) {
            builds.put(name, ServiceBuild.of(spec, source, published));
        }

        places.put(ObjectName.service(name), compose.place(key) + ": service " + key);
        for (String member : service.members().keySet()) {
            String place = compose.places().getOrDefault(key + "/" + member, compose.place(key));
            places.put(ObjectName.serviceKey(name, member), place + ": service " + key);
        }
        dependencies.put(name, converter.dependencies());
        BuildKeys.findPolicy(service).ifPresent(policy -> pulls.put(name, policy));

        converter.networkKeys().forEach(this::addNetwork);
        services.put(
                name,
                ProjectPorts.closeIfInternal(
                        withStoredSecrets(spec), this::isInternal, notices::add));
    }

    private boolean isInternal(String network) {
        NetworkSpec own = networks.get(network);
        return own != null && own.internal();
    }

    private void addNetwork(String key) {
        JsonObject given = compose.content().object("networks", key);
        String name = names.name("networks", key);
        if (compose.content().has("networks", key)) {
            places.put(
                    ObjectName.network(name), compose.place("networks", key) + ": network " + key);
        }
        if (given.flag("external")) {
            external.add(ObjectName.network(name));
            return;
        }
        JsonObject ipam = given.object("ipam");
        List<NetworkSpec.Range> ranges =
                ipam.objects("config").stream()
                        .map(pool ->
                                new NetworkSpec.Range(
                                        pool.text("subnet"),
                                        pool.text("ip_range"),
                                        pool.text("gateway"),
                                        reserved(key, pool)))
                        .toList();
        networks.put(
                name,
                new NetworkSpec(
                        name,
                        names.labels(given.textMap("labels")),
                        Values.text(given, "driver", NetworkSpec.OVERLAY),
                        given.textMap("driver_opts"),
                        given.flag("internal"),
                        given.flag("attachable"),
                        /* ingress= */ false,
                        given.flag("enable_ipv6"),
                        Values.text(ipam, "driver", "default"),
                        ipam.textMap("options"),
                        ranges,
                        /* configFrom= */ ""));
    }

    /// Includes the static addresses of services whose profiles are not enabled, so that enabling one does not replace the network.
    private Map<String, String> reserved(String network, JsonObject pool) {
        var reserved = new HashMap<>(pool.textMap("aux_addresses"));
        if (!compose.dialect().has(Rule.SWARM_KEYS_ONLY)) {
            var all = new HashMap<>(compose.inactive());
            all.putAll(compose.section("services"));
            all.forEach((key, service) -> {
                for (String member : NetworkKeys.ADDRESSES) {
                    if (service.find("networks", network, member) instanceof String address
                            && NetworkKeys.contains(pool, address)) {
                        reserved.put(NetworkSpec.reservationOf(names.service(key)), address);
                    }
                }
            });
        }
        return reserved;
    }
}
