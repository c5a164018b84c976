package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.PublishedPort;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.route.Route;
import belt.operations.access.api.Apis;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ComposeFiles;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectReader;
import belt.operations.applications.compose.Reading;
import belt.operations.applications.deploy.Application;
import belt.operations.applications.image.ImageProblem;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.project.FormerStack;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.stack.EnvironmentLabel;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.PortExposure;
import belt.operations.applications.stack.StackChecks;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.ImageLogins;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.merge.SpecHash;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.planner.StackPlanner;
import belt.operations.applications.stack.snapshot.SnapshotPlanner;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.DnsEntry;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.ProjectSettings;
import belt.operations.workspace.invocation.Reporter;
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
    private final ClusterFile file;

    /// These two are provisional until {@link #settle} has learned the project's stored secrets.
    private Optional<StackSpec> spec;

    private Optional<Application> application;
    private final Optional<Reading<Application>> reading;
    private final Reporter out;

    /// Whether the stack is named after its directory, which can change unintentionally.
    private final boolean unnamed;

    private boolean snapshots = true;

    private ComposePart(
            ClusterFile file,
            Optional<Reading<Application>> reading,
            Reporter out,
            boolean unnamed) {
        this.file = file;
        this.reading = reading;
        this.out = out;
        this.application = reading.map(Reading::provisional);
        this.spec = application.map(Application::spec);
        this.unnamed = unnamed;
    }

    /// Reads the files, for a cluster that does not exist yet.
    ///
    /// @param registryAuth whether nodes pull images with what `docker login` keeps here
    /// @throws BeltException.InvalidInput if one is wrong, or wants a port that the cluster's file gives to a service of its own
    public static ComposePart of(
            Environment operator, Reporter out, ClusterFile file, boolean registryAuth)
            throws InterruptedException {
        ComposePart part = of(operator, out, file, registryAuth, _ -> Set.of());
        part.settle(Set::of);
        return part;
    }

    public interface StoredSecrets {
        Set<String> names(String project) throws InterruptedException;
    }

    /// The same for an existing cluster. Valid files need no manager, so that `belt up` can still repair the machines.
    public static ComposePart of(
            Environment operator,
            Reporter out,
            ClusterFile file,
            boolean registryAuth,
            StoredSecrets stored)
            throws InterruptedException {
        ProjectSettings settings = file.source().project();
        Environment environment = operator.withProject(settings);
        Optional<ProjectReader> project =
                findProject(environment, file).map(found -> new ProjectReader(found, environment));
        if (project.isEmpty() && file.compose().isEmpty()) {
            return new ComposePart(file, Optional.empty(), out, false);
        }
        var stack =
                new ComposeReader(file.compose(), List.of(), environment.directory(), environment);
        Reading<Application> reading =
                Reading.begin(
                        names -> {
                            Compose compose =
                                    project.map(reader -> reader.readStrictly(List.of(), names))
                                            .orElseGet(() -> stack.readStack(names));
                            compose.certainNotices().forEach(out::warnOnce);
                            Application application =
                                    Application.read(
                                                    environment,
                                                    out,
                                                    stackName(file, compose.name()),
                                                    compose,
                                                    registryAuth)
                                            .withRestarts(Application.Restarts.WITH_CHANGES);
                            refuseSharedPorts(file, application.spec());
                            application
                                    .spec()
                                    .requireWildcardZones(() -> file.dns().map(DnsEntry::settings));
                            return application;
                        },
                        () ->
                                stored.names(
                                        project.map(ProjectReader::name)
                                                .orElseGet(() -> stackName(file, ""))));
        return new ComposePart(
                file,
                Optional.of(reading),
                out,
                project.filter(reader -> reader.findExplicitName().isEmpty()).isPresent());
    }

    /// @param own the name in the Compose files, which may be empty
    private static String stackName(ClusterFile file, String own) {
        return Stream.of(file.source().project().name(), own)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(file.name());
    }

    private void settle(Reading.Cluster cluster) throws InterruptedException {
        if (reading.isPresent()) {
            Application settled = reading.get().settle(cluster);
            settled.compose().notices().forEach(out::warnOnce);
            application = Optional.of(settled);
            spec = Optional.of(settled.spec());
        }
    }

    /// The files of the key `project`.
    private static Optional<ComposeFiles> findProject(Environment environment, ClusterFile file) {
        return file.project()
                .map(directory ->
                        ComposeFiles.require(
                                ComposeFiles.Request.in(environment.path(directory)), environment));
    }

    /// The content of the Compose files.
    public Optional<Compose> findCompose() {
        return application.map(Application::compose);
    }

    /// The credentials with which nodes pull the stack's images.
    ImageLogins logins() {
        return application.map(Application::logins).orElse(ImageLogins.NONE);
    }

    /// For a cluster that does not exist yet, and so has no images.
    ///
    /// @throws BeltException.NotFound if a build starts from an image of the cluster
    public void requireNoClusterBase() {
        Optional<String> base =
                spec.stream()
                        .flatMap(StackSpec::baseImages)
                        .filter(image -> ClusterImage.find(image).isPresent())
                        .findFirst();
        if (base.isPresent()) {
            throw new BeltException.NotFound(
                            ImageProblem.UNKNOWN,
                            "a build starts from "
                                    + base.get()
                                    + ", which a new cluster does not have")
                    .withDetail("create the cluster without that service first, then add the image")
                    .withRemedy("belt image push IMAGE");
        }
    }

    private static void refuseSharedPorts(ClusterFile file, StackSpec spec) {
        var taken = new HashMap<String, ClusterFile.Service>();
        for (ClusterFile.Service service : file.services()) {
            StackChecks.ports(service.wanted()).forEach(port -> taken.put(port, service));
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
                                        + " is also published by "
                                        + name
                                        + " in the Compose file");
                    }
                });
    }

    /// The Debian packages that nodes install for routes and backups.
    public List<String> nodePackages() {
        var packages = new TreeSet<String>();
        for (ServiceSpec service : spec.map(stack -> stack.services().values()).orElse(List.of())) {
            if (!service.routes().isEmpty()) {
                packages.add("haproxy");
            }
            if (BackupSpecs.findVolume(service).isPresent()) {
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
                        spec.stream().flatMap(StackSpec::baseImages))
                .flatMap(images -> images)
                .anyMatch(HelloSource::makes);
    }

    /// The specs of all services: the file's own and the stack's.
    public List<ServiceSpec> definedServices() {
        return Stream.concat(
                        file.services().stream().map(ClusterFile.Service::wanted),
                        spec.stream().flatMap(stack -> stack.services().values().stream()))
                .toList();
    }

    List<Route> inactiveRoutes() {
        return spec.map(stack -> stack.source().inactiveRoutes()).orElse(List.of());
    }

    Map<String, ServiceBuild> builds() {
        return spec.map(stack -> stack.source().builds()).orElse(Map.of());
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
        definedServices().stream()
                .filter(service -> !service.job())
                .forEach(service ->
                        published.put(
                                service.name(),
                                PublishedPort.in(service).stream()
                                        .filter(_ -> service.global() || service.replicas() > 0)
                                        .filter(port ->
                                                port.everywhere() && port.protocol().equals("tcp"))
                                        .map(PublishedPort::published)
                                        .toList()));
        return published;
    }

    /// The ports that the files publish for everybody, by their service.
    Map<String, List<PublishedPort>> publicPorts() {
        var ports = new LinkedHashMap<String, List<PublishedPort>>();
        file.services()
                .forEach(service ->
                        ports.put(service.name(), PortExposure.unguardedPorts(service.wanted())));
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
                currentState.withoutHello(),
                currentState.nodes(),
                others);
    }

    boolean hasEnvironment() {
        return !file.source().project().environment().isEmpty();
    }

    /// Whether a service is removed if its stack is not the file's. With environments, such a stack may be that of another branch.
    private boolean isRemovable(Map<String, String> labels) {
        return labels.containsKey(StackSpec.UP_MARK)
                && !labels.containsKey(EnvironmentLabel.NAME)
                && !hasEnvironment();
    }

    /// Whether a service may belong to another environment on this cluster.
    boolean isNeighbor(String service, Map<String, String> labels) {
        return !isOurs(service, labels)
                && labels.containsKey(hasEnvironment() ? StackLabel.NAME : StackSpec.UP_MARK);
    }

    private boolean isOurs(String service, Map<String, String> labels) {
        return isRemovable(labels)
                || services().contains(service)
                || spec.filter(stack -> stack.has(labels)).isPresent();
    }

    /// What the files come to, whatever the cluster has.
    public List<String> inputs() {
        return planNew().stream().flatMap(plan -> plan.inputs().stream()).toList();
    }

    /// The steps in a cluster that does not exist yet.
    public List<StackPlan> planNew() {
        return application.stream().map(each -> each.planNew(FileServices.nodes(file))).toList();
    }

    /// What differs between the files and the cluster. Changes nothing.
    ///
    /// @param currentState with the stack
    public List<StackPlan> plan(Apis apis, CurrentState currentState) throws InterruptedException {
        if (currentState.nodes().isEmpty()) {
            settle(Set::of);
            spec.ifPresent(stack -> StackChecks.checkContainers(stack, LiveStack.NOTHING));
            return planNew();
        }
        boolean former =
                currentState.services().values().stream()
                        .anyMatch(each -> isRemovable(each.live().labels()));
        return spec.isPresent() || former ? compared(apis) : List.of();
    }

    public void skipSnapshots() {
        snapshots = false;
    }

    private List<StackPlan> compared(Apis apis) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        LiveStack live = LiveStack.of(manager);
        String name = spec.map(StackSpec::name).orElse("");
        settle(() -> Reading.storedNames(manager, name));
        var plans = new ArrayList<>(StackPlan.abandoned(live, name));
        plans.removeIf(plan ->
                live.of(plan.stack()).services().stream()
                        .anyMatch(each -> isNeighbor(each.name(), each.labels())));
        if (spec.isPresent()) {
            if (unnamed) {
                if (!plans.isEmpty()) {
                    throw FormerStack.conflict(name, plans.getFirst().stack());
                }
                FormerStack.requireNone(spec.get(), live);
            }
            Set<String> removed = new HashSet<>();
            plans.forEach(plan -> removed.addAll(plan.removed()));
            // the ports of the cluster file's own services were compared when it was read
            var options =
                    new StackPlanner.Options(
                            Leftovers.REMOVE_OWN,
                            Images.Resolve.CHANGED,
                            FileServices.nodes(file),
                            service ->
                                    removed.contains(service.name())
                                            || service.labels().containsKey(SpecHash.LABEL));
            StackPlan plan =
                    application.orElseThrow().plan(manager, live, options, Set.of()).whole();
            plans.add(snapshots ? SnapshotPlanner.addTo(plan, manager) : plan);
        }
        return plans;
    }

    /// Whether a service of the cluster's file needs a port or a name that one of a stack still has.
    public boolean givesPorts(CurrentState currentState) {
        Set<String> wanted = new HashSet<>();
        for (ClusterFile.Service service : file.services()) {
            wanted.add(service.name());
            wanted.addAll(StackChecks.ports(service.wanted()));
        }
        return currentState.services().entrySet().stream()
                .filter(each -> isOurs(each.getKey(), each.getValue().live().labels()))
                .anyMatch(each ->
                        wanted.contains(each.getKey())
                                || StackChecks.ports(each.getValue().live()).stream()
                                        .anyMatch(wanted::contains));
    }

    /// What changes, and what stays for a reason.
    static List<PlannedChange> planned(List<StackPlan> plans) {
        return plans.stream()
                .flatMap(plan -> plan.planned().stream())
                .filter(each -> each.changes() || !each.detail().isEmpty())
                .toList();
    }
}
