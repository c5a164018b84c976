package belt.operations.applications.stack.release;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.TaskSamples;
import belt.core.RandomId;
import belt.model.Revision;
import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.service.ServiceOutcome;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.ProjectContext;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.FileStep;
import belt.operations.applications.stack.plan.FileVersions;
import belt.operations.applications.stack.plan.ImageStep;
import belt.operations.applications.stack.plan.NetworkStep;
import belt.operations.applications.stack.plan.ReleaseState;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Adapts the plan of a deployment to the stack's releases.
///
/// @param stack with the current specs in place of the skipped jobs
/// @param skippedJobs the jobs that have already run with the release to which the stack was rolled back
public record ReleasePlanning(
        StackSpec stack,
        ReleaseState state,
        List<ServiceSpec> skippedJobs,
        ProjectContext project) {
    /// For a cluster that does not exist yet.
    public static ReleasePlanning ofNew(StackSpec stack, ProjectContext project) {
        return new ReleasePlanning(stack, ReleaseState.EMPTY, List.of(), project);
    }

    public static ReleasePlanning of(
            ClusterClient manager,
            StackSpec stack,
            LiveStack live,
            ReleaseState state,
            ProjectContext project) {
        if (stack.isPartial()) {
            return ofNew(stack, project);
        }
        TaskSamples tasks = ServiceOutcome.tasks(manager, live.of(stack.name()).services());
        var skipped = new ArrayList<ServiceSpec>();
        var kept = new HashMap<String, ServiceSpec>();
        for (ServiceSpec job : state.stored().skippedJobs()) {
            ServiceSpec wanted = stack.services().get(job.name());
            ServiceSummary current = live.service(job.name()).orElse(null);
            if (wanted != null
                    && current != null
                    && ReleaseState.isSame(job, wanted)
                    && !ReleaseState.isSame(
                            job, current.spec().withNetworkNames(live.networkNames()))
                    && wanted.task().forceUpdate() <= current.spec().task().forceUpdate()
                    && !wanted.runState().isStartOf(current.spec().runState())
                    && ServiceOutcome.hasCompleted(tasks, current)) {
                skipped.add(job);
                kept.put(job.name(), current.spec());
            }
        }
        UnaryOperator<ServiceSpec> rerunIfUndone =
                spec ->
                        live.service(spec.name())
                                .filter(_ ->
                                        stack.isAwaitedJob(spec.name())
                                                && state.stored().log().isUndone(spec.name()))
                                .map(current ->
                                        spec.changeTask(task ->
                                                task.withForceUpdate(
                                                        current.spec().task().forceUpdate() + 1)))
                                .orElse(spec);
        return new ReleasePlanning(
                stack.mapServices(
                        spec -> kept.getOrDefault(spec.name(), rerunIfUndone.apply(spec))),
                state,
                skipped,
                project);
    }

    /// Records the release after the builds and pulls, so that a failed one leaves no trace.
    ///
    /// @param afterBuilds the steps between the builds and the release
    public StackPlan addTo(StackPlan plan, List<StackStep> afterBuilds) {
        var steps = new ArrayList<>(plan.steps());
        steps.replaceAll(step ->
                step instanceof StackStep.Keep keep
                                && keep.kind().equals("service")
                                && StackSpec.find(skippedJobs.stream(), keep.name()).isPresent()
                        ? new StackStep.Keep(
                                "service",
                                keep.name(),
                                "not run again: this version ran before the rollback")
                        : step);
        long preparations =
                steps.stream()
                        .takeWhile(step ->
                                step instanceof ImageStep.BuildImage
                                        || step instanceof StackStep.ResolveReferences)
                        .count();
        if (!stack.isPartial()) {
            steps.add((int) preparations, step());
            if (plan.services().findAny().isPresent()) {
                project.checkout().start();
            }
        }
        steps.addAll((int) preparations, afterBuilds);
        return new StackPlan(plan.stack(), steps);
    }

    /// Drops the removals of objects that are still needed after the plan, by retained releases or by skipped jobs.
    public StackPlan retaining(ClusterClient manager, StackPlan plan) {
        if (plan.steps().stream()
                .noneMatch(step ->
                        step instanceof FileStep.RemoveFile
                                || step instanceof NetworkStep.RemoveNetwork)) {
            return plan;
        }
        List<String> changed = state.changedBy(plan);
        StackReleases after =
                changed.isEmpty()
                        ? state.stored()
                        : state.begin(changed, plan.services().toList(), step(), Revision.NONE)
                                .bounded();
        List<ServiceSpec> needed =
                Stream.concat(
                                after.specs(),
                                skippedJobs.stream()
                                        .flatMap(job ->
                                                StackSpec.find(state.current().specs(), job.name())
                                                        .stream()))
                        .toList();
        return new StackPlan(
                plan.stack(),
                plan.steps().stream()
                        .filter(step ->
                                switch (step) {
                                    case FileStep.RemoveFile(SharedFile file) ->
                                            needed.stream()
                                                    .noneMatch(spec ->
                                                            FileVersions.uses(spec, file.spec()));
                                    case NetworkStep.RemoveNetwork network ->
                                            needed.stream()
                                                    .flatMap(
                                                            spec -> spec.task().networks().stream())
                                                    .noneMatch(each ->
                                                            each.target().equals(network.name()));
                                    default -> true;
                                })
                        .toList());
    }

    private ReleaseStep.RecordRelease step() {
        var prerequisites = new ArrayList<Release.Prerequisite>();
        for (String service : stack.services().keySet()) {
            addPrerequisites(service, service, prerequisites);
        }
        return new ReleaseStep.RecordRelease(
                RandomId.next(),
                state,
                prerequisites.stream().distinct().toList(),
                skippedJobs,
                stack,
                project);
    }

    /// A rollback runs no job, so a service waits for what its jobs would have waited for.
    private void addPrerequisites(
            String dependent, String service, List<Release.Prerequisite> found) {
        for (Dependency each : stack.dependencies(service)) {
            if (each.condition() == Dependency.Condition.SERVICE_COMPLETED_SUCCESSFULLY) {
                addPrerequisites(dependent, each.service(), found);
            } else {
                found.add(
                        new Release.Prerequisite(
                                dependent,
                                each.service(),
                                each.condition() == Dependency.Condition.SERVICE_HEALTHY,
                                each.required()));
            }
        }
    }
}
