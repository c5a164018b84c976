package belt.operations.applications.project;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.TaskState;
import belt.model.setting.BackupSettings;
import belt.model.setting.RunState;
import belt.operations.applications.compose.ServiceGraph;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.merge.Ownership;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.applications.stack.plan.ClaimStep;
import belt.operations.applications.stack.plan.FileStep;
import belt.operations.applications.stack.plan.ImageStep;
import belt.operations.applications.stack.plan.NetworkStep;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.applications.stack.planner.StackPlanner;
import belt.operations.workspace.plan.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The plan of a whole project, from which `compose up` and `compose run` take the steps for some of its services. Planning all of it keeps
/// decisions about shared volumes independent of the selection.
///
/// @param orphans the deployed services that the files do not define
public record ProjectPlan(
        StackSpec spec, LiveStack live, StackPlan whole, List<ServiceSummary> orphans) {
    /// @param recreated the names of the services that get new containers even if nothing has changed
    /// @param inactive the names of the services whose profiles are not enabled
    /// @param planning pruning removes the orphans
    public record Options(
            Set<String> recreated, Set<String> inactive, StackPlanner.Options planning) {}

    /// As with Compose, containers that have exited are started again.
    public static ProjectPlan of(
            ClusterClient manager,
            StackPlanner planner,
            StackSpec spec,
            LiveStack live,
            Options options)
            throws InterruptedException {
        Set<String> exited = DeployedProject.exited(manager, live.of(spec.name()).services());
        var counters = new HashMap<String, Long>();
        var started = new HashMap<String, RunState>();
        var orphans = new ArrayList<ServiceSummary>();
        for (ServiceSummary service : live.of(spec.name()).services()) {
            if (!spec.services().containsKey(service.name())) {
                String owner =
                        service.spec().backup().map(BackupSettings::service).orElse(service.name());
                if (!options.inactive().contains(owner)
                        && (!OneOff.isOne(service.spec()) || exited.contains(service.name()))) {
                    orphans.add(service);
                }
            } else if (options.recreated().contains(service.name())
                    && service.schedule().isEmpty()) {
                counters.put(service.name(), service.spec().task().forceUpdate() + 1);
            } else if (exited.contains(service.name())) {
                started.put(service.name(), service.spec().runState().start());
            }
        }
        StackPlanner.Options planning = options.planning();
        boolean prune = planning.leftovers() == Leftovers.PRUNE;
        List<ServiceSummary> removed = prune ? orphans : List.of();
        StackPlan planned =
                planner.plan(
                        manager,
                        spec.mapServices(service ->
                                service.withRunState(
                                                started.getOrDefault(
                                                        service.name(), RunState.INITIAL))
                                        .changeTask(task ->
                                                task.withForceUpdate(
                                                        counters.getOrDefault(
                                                                service.name(), 0L)))),
                        live,
                        new StackPlanner.Options(
                                prune ? Leftovers.KEEP : planning.leftovers(),
                                planning.resolve(),
                                planning.joining(),
                                planning.ignored().or(removed::contains)));
        var steps = new ArrayList<>(planned.steps());
        // The plan of belt up lists the services that stay; the other commands warn about orphans.
        steps.removeIf(step ->
                planning.leftovers() != Leftovers.REMOVE_OWN
                        && step instanceof StackStep.Keep keep
                        && keep.kind().equals("service")
                        && !spec.services().containsKey(keep.name()));
        // after the builds and the saved release, so that a failed build changes nothing
        int position = 0;
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) instanceof ReleaseStep.RecordRelease) {
                position = i + 1;
            }
        }
        steps.addAll(
                position,
                removed.stream()
                        .sorted(StackPlan.REMOVAL_ORDER)
                        .map(each -> new ServiceStep.RemoveService(each.id(), each.name()))
                        .toList());
        return new ProjectPlan(spec, live, new StackPlan(spec.name(), steps), orphans);
    }

    /// Adds restarts for the unchanged services whose dependencies are updated.
    ///
    /// @param restarts the relations with `restart: true`
    public ProjectPlan restartingDependents(ServiceGraph restarts) {
        var updated = new HashMap<String, ServiceSpec>();
        for (StackStep step : whole.steps()) {
            if (step instanceof ServiceStep.UpdateService update
                    && !update.differences().equals(List.of(Reconciler.START))) {
                live.services().stream()
                        .filter(each -> each.id().equals(update.id()))
                        .forEach(each -> updated.put(each.name(), each.spec()));
            }
        }
        List<String> deployed = StackPlan.deployed(whole.steps());
        var steps = new ArrayList<>(whole.steps());
        for (ServiceSpec service : spec.services().values()) {
            var before = new HashMap<Dependency, ServiceSpec>();
            restarts.dependenciesOf(service.name())
                    .forEach(
                            each -> before.computeIfAbsent(each, _ -> updated.get(each.service())));
            if (!before.isEmpty() && !service.job() && !deployed.contains(service.name())) {
                steps.add(new ServiceStep.RestartDependent(service.name(), before));
            }
        }
        return new ProjectPlan(spec, live, new StackPlan(spec.name(), steps), orphans);
    }

    /// Whether the plan deploys services, and the containers of all of them have exited successfully.
    public boolean deploysOnlyCompleted(ClusterClient manager) {
        List<String> names = StackPlan.deployed(whole.steps());
        List<ServiceSummary> services =
                live.services().stream()
                        .filter(each -> names.contains(each.name()) && each.running() == 0)
                        .toList();
        return !names.isEmpty()
                && services.size() == names.size()
                && services.stream()
                        .flatMap(each -> DeployedProject.tasks(manager, each))
                        .allMatch(task -> task.state() == TaskState.COMPLETE);
    }

    /// The steps that deploy these services and leave the others as they are.
    public StackPlan select(Set<String> services) {
        return services.equals(spec.services().keySet())
                ? whole
                : new StackPlan(spec.name(), steps(services, services));
    }

    /// Like {@link #select}, but services that exist keep their definitions and are only started.
    public StackPlan selectWithoutChanges(Set<String> services) {
        Map<String, ServiceSummary> existing =
                live.services().stream()
                        .collect(Collectors.toMap(ServiceSummary::name, each -> each));
        var missing = new HashSet<>(services);
        missing.removeAll(existing.keySet());
        var steps = new ArrayList<StackStep>();
        for (StackStep step : steps(services, missing)) {
            ServiceSummary service =
                    existing.get(step.deployed().map(ServiceSpec::name).orElse(""));
            if (service == null) {
                if (!(step instanceof ServiceStep.RemoveService removal
                        && services.contains(removal.name()))) {
                    steps.add(step);
                }
            } else if (service.spec().stopped()
                    || step.deployed()
                            .orElseThrow()
                            .runState()
                            .isRestartOf(service.spec().runState())) {
                ServiceSpec started = service.spec().restarted();
                steps.add(
                        new ServiceStep.UpdateService(
                                service.id(),
                                started,
                                List.of(Phrase.note("start again")),
                                started,
                                Ownership.WHOLE));
            }
        }
        return new StackPlan(spec.name(), steps);
    }

    /// The steps that start a one-off container, and the dependencies of its service. The service itself stays as it is.
    public StackPlan oneOff(String service, OneOff oneOff, boolean dependencies) {
        Set<String> built =
                dependencies ? spec.withDependencies(List.of(service)) : Set.of(service);
        var deployed = new HashSet<>(built);
        deployed.remove(service);
        var steps = new ArrayList<>(steps(deployed, built));
        for (Dependency each : dependencies ? spec.dependencies(service) : List.<Dependency>of()) {
            steps.add(
                    new ServiceStep.Await(
                            each, StackPlan.deployed(steps).contains(each.service())));
        }
        ServiceSpec resolved =
                Stream.concat(
                                whole.steps().stream().flatMap(step -> step.deployed().stream()),
                                live.services().stream().map(ServiceSummary::spec))
                        .filter(each -> each.name().equals(service))
                        .findFirst()
                        .orElseThrow();
        steps.add(new ServiceStep.CreateService(oneOff.from(resolved)));
        steps.replaceAll(step ->
                step instanceof ImageStep.InspectImages images
                        ? images.withOneOff(service, oneOff.name())
                        : step);
        return new StackPlan(spec.name(), steps);
    }

    /// The changed backup jobs of the volumes that these services or the existing ones use.
    private Stream<String> backupJobs(Set<String> services) {
        List<ServiceVolumes> users =
                Stream.concat(
                                whole.services().filter(each -> services.contains(each.name())),
                                live.services().stream().map(ServiceSummary::spec))
                        .map(ServiceVolumes::new)
                        .toList();
        return whole.services()
                .filter(job ->
                        BackupSpecs.findVolume(job)
                                .filter(volume ->
                                        users.stream().anyMatch(each -> each.uses(volume)))
                                .isPresent())
                .map(ServiceSpec::name);
    }

    private boolean uses(Set<String> services, String network) {
        return spec.services().values().stream()
                .filter(each -> services.contains(each.name()))
                .flatMap(each -> each.task().networks().stream())
                .anyMatch(each -> each.target().equals(network));
    }

    private List<StackStep> steps(Set<String> selected, Set<String> built) {
        Set<String> deployed =
                Stream.concat(selected.stream(), backupJobs(built)).collect(Collectors.toSet());
        Set<String> images =
                spec.services().values().stream()
                        .filter(each -> built.contains(each.name()))
                        .map(ServiceSpec::image)
                        .collect(Collectors.toSet());
        return whole.steps().stream()
                .filter(step ->
                        switch (step) {
                            case StackStep.Keep _ -> false;
                            case ImageStep.BuildImage build ->
                                    images.contains(build.build().image());
                            case ServiceStep.Await wait ->
                                    deployed.contains(wait.dependency().service())
                                            && deployed.stream()
                                                    .anyMatch(each ->
                                                            spec.prerequisites(each)
                                                                    .contains(wait.dependency()));
                            case ServiceStep.RestartDependent restart ->
                                    deployed.contains(restart.name())
                                            && restart.before().keySet().stream()
                                                    .anyMatch(each ->
                                                            deployed.contains(each.service()));
                            case NetworkStep.ReplaceNetwork network ->
                                    uses(built, network.spec().name());
                            case NetworkStep.RemoveNetwork _ -> false;
                            case ServiceStep.RerunJob rerun ->
                                    deployed.contains(rerun.job().name());
                            case ServiceStep.RemoveService removal ->
                                    deployed.contains(removal.name())
                                            || !spec.services().containsKey(removal.name());
                            case ClaimStep.Claim claim ->
                                    claim.group().serviceNames().stream()
                                            .anyMatch(each ->
                                                    built.contains(each)
                                                            || deployed.contains(each));
                            // the services that are left out may still need them
                            case FileStep.RemoveFile _, ClaimStep.ReleaseClaim _ -> false;
                            default ->
                                    step.deployed()
                                            .map(each -> deployed.contains(each.name()))
                                            .orElse(true);
                        })
                .toList();
    }
}
