package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.PublishedPort;
import belt.client.ServiceDocument;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.route.Route;
import belt.operations.access.api.Apis;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.stack.ClaimPlan;
import belt.operations.applications.stack.FileVersions;
import belt.operations.applications.stack.Images;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.RegistryLogins;
import belt.operations.applications.stack.StackBuilds;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackRun;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.VolumeState;
import belt.operations.data.volume.BackupJob;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.file.Compose;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The application that a cluster's file describes in compose files beside its own services: a stack of the cluster.
/// Where the file names none any more, what `up` made for the former ones is removed.
public final class ComposePart {
    private final Invocation invocation;
    private final ClusterFile file;
    private final Optional<StackSpec> spec;
    private final Optional<StackBuilds> builds;

    private final Map<String, Secret> logins;

    /// The stack is planned several times, and each warning is printed once.
    private final Set<String> warned = new HashSet<>();

    private ComposePart(
            Invocation invocation,
            ClusterFile file,
            Optional<StackSpec> spec,
            Optional<StackBuilds> builds,
            Map<String, Secret> logins) {
        this.builds = builds;
        this.invocation = invocation;
        this.file = file;
        this.spec = spec;
        this.logins = Map.copyOf(logins);
    }

    /// Reads the files.
    ///
    /// @param registryAuth whether nodes pull images with what `docker login` keeps here
    /// @throws BeltException.InvalidInput if one is wrong, or wants a port that the cluster's file gives to a service of its own
    public static ComposePart of(Invocation invocation, ClusterFile file, boolean registryAuth)
            throws InterruptedException {
        if (file.compose().isEmpty()) {
            return new ComposePart(invocation, file, Optional.empty(), Optional.empty(), Map.of());
        }
        Compose compose =
                ComposeReader.read(
                        file.compose(),
                        invocation.environment().directory(),
                        invocation.environment());
        compose.notices().forEach(invocation.out()::warn);
        String name = compose.name().isEmpty() ? file.name() : compose.name();
        var builds = new StackBuilds(invocation, name, compose);
        StackSpec spec = StackSpec.of(name, builds.compose(), invocation.environment());
        refuseSharedPorts(file, spec);
        spec.volumeNotices().forEach(invocation.out()::warn);
        return new ComposePart(
                invocation,
                file,
                Optional.of(spec),
                Optional.of(builds),
                registryAuth ? RegistryLogins.of(invocation.environment(), spec) : Map.of());
    }

    private static void refuseSharedPorts(ClusterFile file, StackSpec spec) {
        var taken = new HashMap<String, ClusterFile.Service>();
        for (ClusterFile.Service service : file.services()) {
            ports(service).forEach(port -> taken.put(port, service));
        }
        spec.ports()
                .forEach((port, name) -> {
                    ClusterFile.Service owner = taken.get(port);
                    if (owner != null) {
                        throw new BeltException.InvalidInput(
                                FileProblem.CANNOT_RUN,
                                owner.where()
                                        + ": service "
                                        + owner.name()
                                        + ": port "
                                        + port
                                        + " is published by "
                                        + name
                                        + " of the compose file, too");
                    }
                });
    }

    /// Those of the routing mesh, `8080/tcp`.
    private static List<String> ports(ClusterFile.Service service) {
        return service.wanted().ports().stream()
                .filter(PublishedPort::everywhere)
                .map(PublishedPort::key)
                .toList();
    }

    /// The Debian packages that nodes install for routes and backups.
    public List<String> nodePackages() {
        var packages = new TreeSet<String>();
        for (JsonObject service : spec.map(stack -> stack.services().values()).orElse(List.of())) {
            if (!Route.find(service.textMap("Labels")).isEmpty()) {
                packages.add("haproxy");
            }
            if (service.textMap("Labels").containsKey(BackupJob.LABEL)) {
                packages.add("restic");
            }
        }
        return List.copyOf(packages);
    }

    /// Whether any service runs the image `hello`, or is built on it.
    public boolean runsHello() {
        return Stream.of(
                        file.services().stream().map(service -> service.wanted().image()),
                        spec.stream().flatMap(stack -> stack.images().stream()),
                        builds.stream().flatMap(StackBuilds::bases))
                .flatMap(images -> images)
                .anyMatch(HelloSource::makes);
    }

    /// Names of all services: the file's own and the stack's.
    public List<String> allServices() {
        return Stream.concat(
                        file.services().stream().map(ClusterFile.Service::name),
                        services().stream())
                .toList();
    }

    /// The stack's services by their names in the cluster.
    public List<String> services() {
        return spec.map(stack -> List.copyOf(stack.services().keySet())).orElse(List.of());
    }

    /// The TCP ports at which each service shall answer on every node. Jobs are left out.
    public Map<String, List<Integer>> published() {
        var published = new LinkedHashMap<String, List<Integer>>();
        for (ClusterFile.Service service : file.services()) {
            ServiceDocument wanted = service.wanted();
            boolean tasks = wanted.global() || wanted.replicas() > 0;
            published.put(
                    service.name(),
                    wanted.ports().stream()
                            .filter(port -> tasks && port.everywhere())
                            .filter(port -> port.protocol().equals("tcp"))
                            .map(PublishedPort::published)
                            .toList());
        }
        spec.ifPresent(stack -> published.putAll(stack.published()));
        return published;
    }

    /// The ports that the files publish for everybody, by their service.
    Map<String, List<PublishedPort>> publicPorts() {
        var ports = new LinkedHashMap<String, List<PublishedPort>>();
        file.services().forEach(service -> ports.put(service.name(), service.wanted().ports()));
        spec.ifPresent(stack -> ports.putAll(stack.publicPorts()));
        return ports;
    }

    /// The current state without the stack, which the cluster's file itself does not describe.
    public CurrentState besides(CurrentState currentState) {
        var others = new LinkedHashMap<>(currentState.services());
        others.entrySet().removeIf(each -> isOurs(each.getKey(), each.getValue().live().labels()));
        return new CurrentState(
                currentState.machines(),
                currentState.made(),
                currentState.provisioned(),
                currentState.outdated(),
                currentState.withoutHello(),
                currentState.nodes(),
                others);
    }

    private boolean isOurs(String service, Map<String, String> labels) {
        return labels.containsKey(StackPlan.MARK)
                || services().contains(service)
                || spec.filter(stack -> stack.has(labels)).isPresent();
    }

    /// What the files come to, whatever the cluster has.
    public List<JsonObject> specs() {
        return planNew().stream().flatMap(plan -> plan.specs().stream()).toList();
    }

    /// The steps in a cluster that does not exist yet.
    public List<StackPlan> planNew() {
        return spec
                .map(stack -> {
                    ClaimPlan claims = claims(stack, VolumeState.EMPTY);
                    return builds.orElseThrow()
                            .before(claims.addTo(StackPlan.ofNew(claims.applyTo(stack))), stack);
                })
                .stream()
                .toList();
    }

    /// What differs between the files and the cluster. Changes nothing.
    ///
    /// @param currentState with the stack
    public List<StackPlan> plan(Apis apis, CurrentState currentState) throws InterruptedException {
        if (currentState.nodes().isEmpty()) {
            return planNew();
        }
        boolean former =
                currentState.services().values().stream()
                        .anyMatch(each -> each.live().labels().containsKey(StackPlan.MARK));
        return spec.isPresent() || former ? compared(apis) : List.of();
    }

    private List<StackPlan> compared(Apis apis) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        LiveStack live = LiveStack.of(manager);
        String name = spec.map(StackSpec::name).orElse("");
        var plans = new ArrayList<>(StackPlan.abandoned(live, name));
        if (spec.isPresent()) {
            ClaimPlan claims =
                    claims(
                            spec.get(),
                            VolumeState.read(
                                    manager, live.services(), spec.get().services().values()));
            StackSpec resolved =
                    new Images(invocation, manager, logins)
                            .resolve(
                                    FileVersions.resolve(
                                            claims.applyTo(spec.get()),
                                            live,
                                            manager.files()::hasContent),
                                    live,
                                    Images.Resolve.CHANGED);
            StackSpec pinned = builds.orElseThrow().resolve(resolved, live, manager);
            plans.add(
                    builds.orElseThrow()
                            .before(
                                    claims.addTo(
                                            StackPlan.of(
                                                    pinned,
                                                    others(live, plans),
                                                    StackPlan.Leftovers.REMOVE_OWN)),
                                    pinned));
        }
        return plans;
    }

    private ClaimPlan claims(StackSpec stack, VolumeState state) {
        ClaimPlan claims =
                ClaimPlan.of(
                        stack,
                        state.withJoining(FileClaims.nodes(file)),
                        StackPlan.Leftovers.REMOVE_OWN);
        claims.notices().stream().filter(warned::add).forEach(invocation.out()::warn);
        return claims;
    }

    /// Without services that are removed, and without the cluster file's, whose ports were compared before.
    private static LiveStack others(LiveStack live, List<StackPlan> abandoned) {
        Set<String> gone = new HashSet<>();
        abandoned.forEach(plan -> gone.addAll(plan.removed()));
        return new LiveStack(
                live.networks(),
                live.files(),
                live.services().stream()
                        .filter(each -> !each.labels().containsKey(SpecHash.LABEL))
                        .filter(each -> !gone.contains(each.name()))
                        .toList());
    }

    /// Whether a service of the cluster's file needs a port that one of a stack still has.
    public boolean givesPorts(CurrentState currentState) {
        Set<String> wanted = new HashSet<>();
        file.services().forEach(service -> wanted.addAll(ports(service)));
        return currentState.services().entrySet().stream()
                .filter(each -> isOurs(each.getKey(), each.getValue().live().labels()))
                .flatMap(each -> each.getValue().live().ports().stream())
                .anyMatch(port -> !port.host() && wanted.contains(port.key()));
    }

    /// Brings the stack to what the files say.
    ///
    /// @param reassignments of the claims of services that it deploys
    public void run(Apis apis, List<Relocation.Reassignment> reassignments)
            throws InterruptedException {
        if (builds.isPresent()) {
            builds.get().run(apis);
        }
        for (StackPlan plan : compared(apis)) {
            new StackRun(invocation, apis, logins).run(plan, reassignments);
        }
    }

    /// What changes, and what stays for a reason.
    static List<PlannedChange> planned(List<StackPlan> plans) {
        return plans.stream()
                .flatMap(plan -> plan.planned().stream())
                .filter(each -> each.changes() || !each.detail().isEmpty())
                .toList();
    }
}
