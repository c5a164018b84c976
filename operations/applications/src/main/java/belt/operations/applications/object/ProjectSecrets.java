package belt.operations.applications.object;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.FileReference;
import belt.model.RestartCondition;
import belt.model.SecretReferences;
import belt.model.TypedResource;
import belt.model.UpdateStatus;
import belt.model.state.StoredSecret;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.plan.ReleaseState;
import belt.operations.applications.stack.plan.SecretStep;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.state.StateProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A project's stored secrets, and the plans that change them.
///
/// @param stored by name
public record ProjectSecrets(
        ClusterClient manager,
        String project,
        Map<String, TypedResource<StoredSecret>> stored,
        LiveStack live) {
    /// @param renewed the services whose containers get the new values now
    /// @param later the jobs and stopped services, which get them when they next start
    public record Rotation(StackPlan plan, List<String> renewed, List<String> later) {}

    public static ProjectSecrets read(ClusterClient manager, String project) {
        var stored = new TreeMap<String, TypedResource<StoredSecret>>();
        manager.resources()
                .list(StoredSecret.KIND, StoredSecret.prefix(project))
                .forEach(each -> stored.put(each.value().name(), each));
        return new ProjectSecrets(manager, project, stored, LiveStack.of(manager));
    }

    /// The tasks of an unfinished update may still have the previous spec.
    private Set<String> usedBy(ServiceSummary service) {
        boolean unfinished =
                service.updateStatus()
                        .filter(status ->
                                status.state() != UpdateStatus.State.COMPLETED
                                        && status.state() != UpdateStatus.State.ROLLBACK_COMPLETED)
                        .isPresent();
        return Stream.concat(
                        Stream.of(service.spec()),
                        service.previousSpec().filter(_ -> unfinished).stream())
                .flatMap(spec -> SecretReferences.usedBy(spec, this::labels).stream())
                .collect(Collectors.toSet());
    }

    private Map<String, String> labels(FileReference reference) {
        return live.files().stream()
                .filter(file -> file.id().equals(reference.id()))
                .findFirst()
                .map(SharedFile::labels)
                .orElse(Map.of());
    }

    /// Sorted by name.
    public List<ServiceSummary> users(Collection<String> names) {
        return live.of(project).services().stream()
                .filter(service -> !Collections.disjoint(usedBy(service), names))
                .sorted(Comparator.comparing(ServiceSummary::name))
                .toList();
    }

    private long version(String name) {
        return Optional.ofNullable(stored.get(name)).map(each -> each.value().version()).orElse(0L);
    }

    /// Stores the values, and then replaces the containers that use them in the order of `depends_on`.
    public Rotation planSetting(Map<String, Secret> values) {
        ReleaseState state = ReleaseState.read(manager, project, live);
        var steps = new ArrayList<StackStep>(List.of(new SecretStep.TakeTurn(state.basis())));
        values.forEach(
                (name, value) -> steps.add(new SecretStep.SetSecret(name, value, version(name))));
        List<ServiceSummary> users = users(values.keySet());
        var waiting = new LinkedHashMap<String, ServiceSummary>();
        users.stream()
                .filter(service -> !service.isJob() && !service.spec().stopped())
                .forEach(service -> waiting.put(service.name(), service));
        waiting.keySet().removeAll(ended(List.copyOf(waiting.values())));
        List<String> renewed = List.copyOf(waiting.keySet());
        var awaited = new HashSet<Dependency>();
        while (!waiting.isEmpty()) {
            List<ServiceSummary> ready =
                    waiting.values().stream()
                            .filter(service ->
                                    dependencies(state, service)
                                            .noneMatch(each -> waiting.containsKey(each.service())))
                            .toList();
            for (ServiceSummary service : ready.isEmpty() ? List.copyOf(waiting.values()) : ready) {
                dependencies(state, service)
                        .filter(each -> renewed.contains(each.service()) && awaited.add(each))
                        .forEach(each -> steps.add(new ServiceStep.Await(each, true)));
                steps.add(
                        new SecretStep.RenewService(
                                service,
                                values.keySet().stream()
                                        .filter(usedBy(service)::contains)
                                        .toList()));
                waiting.remove(service.name());
            }
        }
        return new Rotation(
                new StackPlan(project, steps),
                renewed,
                users.stream()
                        .map(ServiceSummary::name)
                        .filter(name -> !renewed.contains(name))
                        .toList());
    }

    /// The services whose containers have all exited for good. A rotation must not run them again.
    private Set<String> ended(List<ServiceSummary> services) {
        return services.stream()
                .filter(service -> service.running() == 0 && service.desired() > 0)
                .filter(service -> {
                    List<TaskSummary> tasks = DeployedProject.tasks(manager, service).toList();
                    return !tasks.isEmpty()
                            && tasks.stream().allMatch(task -> task.state().terminal());
                })
                .filter(service ->
                        service.spec().task().restart().conditionOrDefault()
                                != RestartCondition.ANY)
                .map(ServiceSummary::name)
                .collect(Collectors.toSet());
    }

    private static Stream<Dependency> dependencies(ReleaseState state, ServiceSummary service) {
        return state.stored().prerequisites().stream()
                .filter(each -> each.dependent().equals(service.name()))
                .map(each ->
                        new Dependency(
                                each.service(),
                                each.healthy()
                                        ? Dependency.Condition.SERVICE_HEALTHY
                                        : Dependency.Condition.SERVICE_UP,
                                each.required()));
    }

    /// @throws BeltException.NotFound if the project has no such secret
    /// @throws BeltException.Conflict if a service uses one
    public StackPlan planRemoval(List<String> names) {
        var steps =
                new ArrayList<StackStep>(
                        List.of(
                                new SecretStep.TakeTurn(
                                        ReleaseState.read(manager, project, live).basis())));
        for (String name : new LinkedHashSet<>(names)) {
            if (!stored.containsKey(name)) {
                throw new BeltException.NotFound(
                                StateProblem.NO_MATCH,
                                "project " + project + " has no stored secret '" + name + "'")
                        .withRemedy("belt secret ls -p " + project);
            }
            List<String> users = users(List.of(name)).stream().map(ServiceSummary::name).toList();
            if (!users.isEmpty()) {
                throw new BeltException.Conflict(
                                ObjectProblem.IN_USE,
                                "the stored secret "
                                        + name
                                        + " is used by "
                                        + String.join(", ", users))
                        .withDetail(
                                "nothing was removed; first deploy Compose files that do not use it")
                        .withRemedy("belt secret ls -p " + project);
            }
            steps.add(new SecretStep.RemoveSecret(name, version(name)));
        }
        return new StackPlan(project, steps);
    }
}
