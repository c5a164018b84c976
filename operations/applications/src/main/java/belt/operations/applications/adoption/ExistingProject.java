package belt.operations.applications.adoption;

import belt.client.ClaimSummary;
import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.ComposeContainer;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.RestartCondition;
import belt.model.ServiceName;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.VolumeWriters;
import belt.model.image.ImageName;
import belt.model.state.CompletedAdoption;
import belt.model.state.OpenAdoption;
import belt.operations.access.api.VolumeSurvey;
import belt.operations.applications.bind.AdoptedBinds;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Reporter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A project that Docker Compose runs, or has stopped, on a node.
///
/// @param containers those to replace
public record ExistingProject(String name, NodeSummary node, List<ComposeContainer> containers) {

    /// Asks the nodes, unless the cluster already runs the project. Changes nothing.
    ///
    /// @param inactive the names of the services whose profiles are not enabled
    /// @throws BeltException.Refused if the project cannot be adopted as a whole
    public static Optional<ExistingProject> find(
            ClusterClient manager,
            StackSpec spec,
            LiveStack live,
            Set<String> inactive,
            Reporter out)
            throws InterruptedException {
        String name = spec.name();
        Optional<OpenAdoption> open = openAdoption(manager, name);
        if (open.isEmpty() && !live.of(name).services().isEmpty()) {
            return Optional.empty();
        }
        if (open.isPresent()) {
            NodeSummary node = manager.nodes().require(open.get().nodeId());
            return Optional.of(
                    open.get().committed()
                            ? new ExistingProject(name, node, List.of())
                            : resume(manager, name, node, out).limitedTo(spec, inactive));
        }
        List<NodeSummary> nodes = manager.nodes().list();
        var project =
                new NewProject(
                        name,
                        spec.services().values(),
                        spec.source().binds().stream().anyMatch(bind -> bind.local()));
        VolumeSurvey survey = survey(manager, project, nodes, out);
        List<ExistingProject> all = projectsIn(survey, nodes);
        List<ExistingProject> found =
                all.stream().filter(each -> each.name().equals(name)).toList();
        if (found.isEmpty()) {
            new DownNodes(manager, nodes, survey).requireNoDataOf(project);
            all.forEach(other -> other.checkNamedDifferently(name, spec.services().values(), out));
            return Optional.empty();
        }
        // If the cluster has run the project, its data is newer than that of stopped containers,
        // unless they were created after an adoption.
        if (found.stream().anyMatch(ExistingProject::isActive) || wasDeployed(manager, spec)) {
            found =
                    found.stream()
                            .filter(each -> each.isActive() || each.wasAdopted(manager))
                            .toList();
        }
        if (found.size() > 1) {
            throw found.getFirst()
                    .refusal("Docker Compose also has it on " + found.getLast().node().hostname())
                    .withDetail("run docker compose down on the nodes whose data you do not want");
        }
        return found.stream()
                .findFirst()
                .map(each -> each.limitedTo(spec, inactive))
                .filter(each -> !each.containers().isEmpty());
    }

    /// The record of a node that has been removed is ignored. Otherwise a later adoption could replace the cluster's own project.
    static Optional<OpenAdoption> openAdoption(ClusterClient manager, String name) {
        return manager.resources()
                .find(OpenAdoption.KIND, name)
                .filter(open ->
                        manager.nodes().list().stream()
                                .anyMatch(node -> node.id().equals(open.nodeId())));
    }

    /// Whether any node has containers of Docker Compose for this project.
    ///
    /// @throws BeltException.Refused if it runs under another name with the same paths or ports
    static boolean exists(
            ClusterClient manager, String name, List<ServiceSpec> services, Reporter out)
            throws InterruptedException {
        List<NodeSummary> nodes = manager.nodes().list();
        var project =
                new NewProject(
                        name,
                        services,
                        services.stream()
                                .anyMatch(each -> !each.container().projectMounts().isEmpty()));
        VolumeSurvey survey = survey(manager, project, nodes, out);
        List<ExistingProject> all = projectsIn(survey, nodes);
        if (all.stream().anyMatch(each -> each.name().equals(name))) {
            return true;
        }
        new DownNodes(manager, nodes, survey).requireNoDataOf(project);
        all.forEach(other -> other.checkNamedDifferently(name, services, out));
        return false;
    }

    /// The default name comes from the directory, so it often differs between the server and a checkout.
    private void checkNamedDifferently(
            String deployed, Collection<ServiceSpec> services, Reporter out) {
        var counterparts = new LinkedHashMap<ComposeContainer, ServiceSpec>();
        for (ComposeContainer each : containers) {
            if (each.isActive() || !isActive()) {
                String wanted = ServiceName.of(deployed, each.service());
                Optional<ServiceSpec> service =
                        services.stream().filter(spec -> spec.name().equals(wanted)).findFirst();
                if (service.isEmpty()) {
                    return;
                }
                counterparts.put(each, service.get());
            }
        }
        String advice =
                "Docker Compose has a project %s with the same services on %s; to adopt it and its data, set name: %1$s in the Compose file"
                        .formatted(name, node.hostname());
        counterparts.forEach((container, service) -> {
            for (ComposeContainer.Data old : container.mounts()) {
                if (container.isActive()
                        && old.isBind()
                        && old.writable()
                        && writesTo(service, Path.of(old.source()))) {
                    throw new BeltException.Refused(
                                    ServiceProblem.FOREIGN_WRITER,
                                    "service %s cannot start: container %s on %s is writing to %s"
                                            .formatted(
                                                    service.name(),
                                                    container.name(),
                                                    node.hostname(),
                                                    old.source()))
                            .withDetail(
                                    advice
                                            + ". To run both, use another path or make the mount read-only");
                }
            }
        });
        counterparts.forEach((container, service) -> {
            for (ComposeContainer.Port port : ComposeContainer.Port.of(service)) {
                if (container.ports().stream().anyMatch(port::conflictsWith)) {
                    throw new BeltException.Refused(
                                    StackProblem.PORT_IN_USE,
                                    "cannot publish port %s: it belongs to container %s on %s, and %s would start without that container's data"
                                            .formatted(
                                                    port.published(),
                                                    container.name(),
                                                    node.hostname(),
                                                    service.name()))
                            .withDetail(advice + ". To have both, publish another port");
                }
            }
        });
        out.warnOnce(advice);
    }

    private static boolean writesTo(ServiceSpec service, Path path) {
        return service.container().mounts().stream()
                .anyMatch(mount -> mount.mayHoldData() && Path.of(mount.source()).equals(path));
    }

    private boolean wasAdopted(ClusterClient manager) {
        return manager.resources()
                .find(CompletedAdoption.KIND, name)
                .filter(adoption -> adoption.nodeId().equals(node.id()))
                .isPresent();
    }

    private static boolean wasDeployed(ClusterClient manager, StackSpec spec) {
        return manager.volumes().claims().stream()
                .map(ClaimSummary::volume)
                .filter(volume -> volume.startsWith(spec.name() + "_"))
                .anyMatch(volume ->
                        volume.startsWith(spec.name() + ProjectMount.VOLUME_INFIX)
                                || spec.services().values().stream()
                                        .anyMatch(service ->
                                                new ServiceVolumes(service).uses(volume)
                                                        || AnonymousVolumes.belongsTo(
                                                                service.name(), volume)));
    }

    private static ExistingProject resume(
            ClusterClient manager, String name, NodeSummary node, Reporter out)
            throws InterruptedException {
        NodeVolumes answer =
                awaitAnswer(manager, node, "resume the adoption of project " + name, out);
        return new ExistingProject(name, node, byProject(answer).getOrDefault(name, List.of()));
    }

    /// Waits until the node lists what it has, and fails if the node is down.
    ///
    /// @param purpose completes the sentence "cannot …"
    static NodeVolumes awaitAnswer(
            ClusterClient manager, NodeSummary node, String purpose, Reporter out)
            throws InterruptedException {
        NodeVolumes answer =
                VolumeSurvey.of(manager, List.of(node), purpose, out).answers().get(node.id());
        if (answer == null) {
            throw notResponding(node, purpose);
        }
        return answer;
    }

    static BeltException notResponding(NodeSummary node, String purpose) {
        return new BeltException.Unreachable(
                        ClientProblem.UNREACHABLE,
                        "cannot %s: node %s is not responding".formatted(purpose, node.hostname()))
                .withDetail("start or repair the node; if it is lost, remove it from the cluster")
                .withRemedy("belt why " + node.hostname());
    }

    private static VolumeSurvey survey(
            ClusterClient manager, NewProject project, List<NodeSummary> nodes, Reporter out)
            throws InterruptedException {
        try {
            return VolumeSurvey.of(
                    manager,
                    nodes,
                    "check whether Docker Compose has project " + project.name(),
                    report -> project.findData(manager, report).isEmpty(),
                    out);
        } catch (BeltException.MissingCredentials _) {
            // Roles that only preview a deployment cannot survey.
            return new VolumeSurvey(
                    Map.of(), nodes.stream().filter(node -> !node.ready()).toList());
        }
    }

    private static List<ExistingProject> projectsIn(VolumeSurvey survey, List<NodeSummary> nodes) {
        var found = new ArrayList<ExistingProject>();
        for (NodeSummary node : nodes) {
            byProject(survey.answers().getOrDefault(node.id(), NodeVolumes.NONE))
                    .forEach((name, containers) ->
                            found.add(new ExistingProject(name, node, containers)));
        }
        return found;
    }

    private static Map<String, List<ComposeContainer>> byProject(NodeVolumes answer) {
        return Objects.requireNonNullElse(answer.writers(), VolumeWriters.NONE).compose().stream()
                .collect(Collectors.groupingBy(ComposeContainer::project));
    }

    private boolean isActive() {
        return containers.stream().anyMatch(ComposeContainer::isActive);
    }

    /// Stopped orphans and one-off containers stay, as they do after `docker compose down`.
    private ExistingProject limitedTo(StackSpec spec, Set<String> inactive) {
        var adopted = new ArrayList<ComposeContainer>();
        for (ComposeContainer each : containers) {
            if (each.replica() > 0 && spec.services().containsKey(serviceOf(each))) {
                adopted.add(each.withReplica(rank(each)));
            } else if (each.replica() > 0 && inactive.contains(serviceOf(each))) {
                throw refusal("the profile of its container " + each.name() + " is not enabled")
                        .withDetail(
                                "enable it with --profile or COMPOSE_PROFILES, or remove the container");
            } else if (each.isActive()) {
                throw refusal(
                                "its container "
                                        + each.name()
                                        + " is running, but is not a service in the Compose files")
                        .withRemedy(
                                "belt --host " + node.hostname() + " docker stop " + each.name());
            }
        }
        return new ExistingProject(name, node, adopted);
    }

    /// Scaling and rolling replacements leave gaps in the numbers of Docker Compose.
    private long rank(ComposeContainer container) {
        return containers.stream()
                .filter(each -> each.service().equals(container.service()))
                .mapToLong(ComposeContainer::replica)
                .filter(number -> number > 0 && number <= container.replica())
                .distinct()
                .count();
    }

    /// The services that work now. If the project is stopped, those that are not meant to exit.
    List<String> mustRun(StackSpec spec) {
        return containers.stream()
                .filter(each ->
                        isActive()
                                ? each.isRunning()
                                : isLongRunning(
                                        Objects.requireNonNull(
                                                spec.services().get(serviceOf(each)))))
                .map(this::serviceOf)
                .distinct()
                .toList();
    }

    private static boolean isLongRunning(ServiceSpec spec) {
        return !spec.job() && spec.task().restart().conditionOrDefault() == RestartCondition.ANY;
    }

    String serviceOf(ComposeContainer container) {
        return ServiceName.of(
                name,
                container.service(),
                containers.stream().map(ComposeContainer::service).toList());
    }

    /// The ID of the image that each service keeps: all do, unless their file now names another one.
    Map<String, String> images(StackSpec spec) {
        var images = new TreeMap<String, String>();
        for (ComposeContainer each : containers) {
            ServiceSpec service = Objects.requireNonNull(spec.services().get(serviceOf(each)));
            if (spec.source().builds().containsKey(service.name())
                    || each.image().startsWith("sha256:")
                    || ImageName.tagged(each.image()).equals(ImageName.tagged(service.image()))) {
                if (each.imageId().isEmpty()) {
                    throw refusal(
                                    "the image of container "
                                            + each.name()
                                            + " was removed or replaced after the container was created")
                            .withRemedy(
                                    "run this on the server first: docker compose up -d --force-recreate "
                                            + each.service());
                }
                images.putIfAbsent(service.name(), each.imageId());
            }
        }
        return images;
    }

    /// The project as the planner must see it: no registry is asked for the images that are kept.
    public StackSpec applyTo(StackSpec spec) {
        var pulls = new HashMap<>(spec.source().pulls());
        images(spec).keySet().forEach(service -> pulls.put(service, PullPolicy.Fixed.NEVER));
        return spec.withPulls(pulls);
    }

    /// The project's relative bind mounts that the old containers have too.
    public AdoptedBinds binds(StackSpec spec) {
        return new AdoptedBinds(
                spec.source().binds().stream()
                        .filter(bind ->
                                bind.local()
                                        && containers.stream()
                                                .filter(each ->
                                                        serviceOf(each).equals(bind.service()))
                                                .flatMap(each -> each.mounts().stream())
                                                .anyMatch(old ->
                                                        old.isBind()
                                                                && Path.of(old.target())
                                                                        .equals(
                                                                                Path.of(
                                                                                        bind.mount()
                                                                                                .target()))))
                        .toList());
    }

    BeltException refusal(String reason) {
        return new BeltException.Refused(
                DeploymentProblem.ADOPTION,
                "cannot adopt project %s on %s: %s".formatted(name, node.hostname(), reason));
    }
}
