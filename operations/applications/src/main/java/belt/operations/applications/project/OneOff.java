package belt.operations.applications.project;

import belt.client.ServiceSummary;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.ContainerSpec;
import belt.model.Mount;
import belt.model.NetworkAttachmentConfig;
import belt.model.ProjectMount;
import belt.model.RestartCondition;
import belt.model.RestartPolicy;
import belt.model.ServiceMode;
import belt.model.ServiceSettings;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.model.TaskSpec;
import belt.model.setting.Claims;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.StackPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The container of `compose run`: a job with the image, settings, networks and volumes of a service.
///
/// @param name the job's name
/// @param overrides the changes from the command line
/// @param attached whether a client attaches to the container and starts it
/// @param ports whether it publishes the service's ports
/// @param aliases returns its names on a network, given those of the service
public record OneOff(
        String name,
        UnaryOperator<ContainerSpec> overrides,
        boolean attached,
        boolean ports,
        UnaryOperator<List<String>> aliases) {
    /// The label of such a job. Its value is the service's name.
    public static final String LABEL = StackSpec.ONE_OFF_LABEL;

    private static final Set<String> INHERITED =
            Set.of(StackLabel.NAME, StackSpec.IMAGE_LABEL, ClaimLabel.STACK_MARK);

    public static boolean isOne(ServiceSpec spec) {
        return spec.labels().containsKey(LABEL);
    }

    /// The services that a plan does not update, although it writes other versions of the project's files to their volumes.
    public static List<String> servicesWithOtherFiles(StackPlan plan, LiveStack live) {
        List<ProjectMount> written =
                plan.steps().stream()
                        .flatMap(step -> step.deployed().stream())
                        .flatMap(spec -> spec.container().projectMounts().stream())
                        .filter(mount ->
                                !mount.seedOnly()
                                        && mount.source().contains(ProjectMount.VOLUME_INFIX))
                        .toList();
        Set<String> volumes =
                written.stream().map(ProjectMount::source).collect(Collectors.toSet());
        return live.services().stream()
                .filter(service ->
                        !service.isJob()
                                && !StackPlan.deployed(plan.steps()).contains(service.name()))
                .filter(service ->
                        service.spec().container().projectMounts().stream()
                                .anyMatch(mount ->
                                        volumes.contains(mount.source())
                                                && written.stream()
                                                        .noneMatch(each ->
                                                                each.version()
                                                                        .equals(mount.version()))))
                .map(ServiceSummary::name)
                .toList();
    }

    ServiceSpec from(ServiceSpec service) {
        var labels = new HashMap<>(service.labels());
        labels.keySet().retainAll(INHERITED);
        labels.put(LABEL, service.name());
        // it has its own anonymous volumes, and shares the others with the first replica
        UnaryOperator<List<String>> shared =
                names ->
                        names.stream()
                                .filter(each -> !AnonymousVolumes.isAnonymous(each))
                                .map(each -> ClaimLabel.filled(each, service.name(), 1))
                                .toList();
        Claims claims =
                Claims.NONE
                        .withVolumes(shared.apply(service.claims().volumes()))
                        .withOverlapping(shared.apply(service.claims().overlapping()))
                        .withDefaults(shared.apply(service.claims().byDefault()));
        labels.values().removeIf(String::isEmpty);
        List<Mount> mounts =
                service.container().mounts().stream()
                        .map(mount ->
                                mount.isNamedVolume()
                                                && AnonymousVolumes.isAnonymous(mount.source())
                                        ? mount.withSource("").withVolume(null)
                                        : mount.withSource(
                                                ClaimLabel.filled(
                                                        mount.source(), service.name(), 1)))
                        .toList();
        TaskSpec task =
                service.task()
                        .withContainer(
                                overrides.apply(
                                        service.container().change().mounts(mounts).build()))
                        .withRestart(RestartPolicy.DEFAULT.withCondition(RestartCondition.NONE))
                        .withNetworks(
                                service.task().networks().stream()
                                        .map(each ->
                                                new NetworkAttachmentConfig(
                                                        each.target(),
                                                        aliases.apply(each.aliases()),
                                                        each.driverOptions()))
                                        .toList());
        var job =
                new ServiceSpec(
                        name,
                        new ServiceSettings(labels).withClaims(claims),
                        task,
                        new ServiceMode.ReplicatedJob(1, 1),
                        null,
                        null,
                        ports ? service.endpoint() : null,
                        null,
                        service.dialect());

        if (!ports) {
            job = job.withPrivatePorts(List.of());
        }
        job = TaskOption.LITERAL_ENV.addTo(TaskOption.START_UNCHECKED.addTo(job));
        return attached ? TaskOption.CLIENT_START.addTo(job) : job;
    }
}
