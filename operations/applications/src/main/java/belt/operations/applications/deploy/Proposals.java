package belt.operations.applications.deploy;

import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.exposure.Entrances;
import belt.model.preview.Background;
import belt.model.preview.Exposures;
import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.model.preview.ServiceChanges;
import belt.model.route.Route;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.stack.ProjectContext;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackRun;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Describes the plans of one command to the leader.
///
/// @param plans in the order of execution
/// @param defined the services of the files, including the unchanged ones
/// @param inactiveRoutes the routes of the services whose profiles are not enabled
/// @param predecessors see {@link Background#predecessors}
/// @param forecast has the command's changes of nodes; null if there is no cluster yet
record Proposals(
        List<StackPlan> plans,
        Collection<ServiceSpec> defined,
        List<Route> inactiveRoutes,
        Map<String, ServiceSpec> predecessors,
        @Nullable Forecast forecast) {
    /// The steps with what the run knows about their images by now.
    List<Proposal.Step> steps(StackRun run) {
        return plans.stream()
                .map(plan -> run.propose(plan, predecessors))
                .filter(deploy -> !deploy.steps().isEmpty())
                .map(Proposal.Step.class::cast)
                .toList();
    }

    /// Sends one request, or none if there is nothing to judge.
    Relocation preview(List<Proposal.Step> steps) {
        Background background =
                background(
                        plans,
                        spec ->
                                Entrances.concerns(spec)
                                        || !new ServiceVolumes(spec).used().isEmpty());
        boolean reverts = plans.stream().anyMatch(StackPlan::isRollback);
        if (forecast == null) {
            var changes = ServiceChanges.of(Proposal.of(steps, reverts, background), List.of());
            return new Relocation(Preview.NONE.withFindings(Exposures.of(changes, List.of())), "");
        }
        return forecast.deploying(steps, reverts, background);
    }

    /// The preview has already warned about the volumes of the unchanged services.
    Background backgroundOf(StackPlan plan) {
        return background(List.of(plan), Entrances::concerns);
    }

    private Background background(List<StackPlan> executed, Predicate<ServiceSpec> matters) {
        Set<String> deployed =
                executed.stream()
                        .flatMap(StackPlan::services)
                        .map(ServiceSpec::name)
                        .collect(Collectors.toSet());
        List<ProjectContext> projects =
                executed.stream()
                        .flatMap(plan -> plan.steps().stream())
                        .flatMap(step ->
                                step instanceof ReleaseStep.RecordRelease release
                                        ? Stream.of(release.project())
                                        : Stream.<ProjectContext>empty())
                        .toList();
        return new Background(
                executed.stream().anyMatch(StackPlan::isDeclared),
                defined.stream()
                        .filter(spec -> !deployed.contains(spec.name()) && matters.test(spec))
                        .toList(),
                inactiveRoutes,
                predecessors,
                executed.stream()
                        .flatMap(plan -> plan.steps().stream())
                        .flatMap(step -> step.stoppedContainers().stream())
                        .toList(),
                projects.stream().flatMap(project -> project.blanks().stream()).toList(),
                projects.stream().flatMap(project -> project.fromEnvFiles().stream()).toList());
    }
}
