package belt.control.deploy;

import belt.control.wait.JobRun;
import belt.model.ContainerSpec;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.state.DataSnapshot;
import belt.store.Action;
import belt.store.View;
import java.util.List;

/// Notes in a stack's {@link belt.model.state.ReleaseLog} what a deployment is about to do to data. A rollback can then tell a deployment
/// that needed no snapshot from one whose snapshot is missing.
record DataRisks(View view, DeploymentRequest request) {
    /// Empty if the step is harmless, or the log already has it.
    List<Action> before(DeploymentStep step) {
        Service live =
                switch (step) {
                    case DeploymentStep.UpdateService(var id, _) -> view.service(id).orElse(null);
                    case DeploymentStep.RerunJob(var id) -> view.service(id).orElse(null);
                    default -> null;
                };
        ServiceSpec spec = step.deployed().orElse(live == null ? null : live.spec());
        if (spec == null || request.kind() != DeploymentKind.DEPLOYMENT) {
            return List.of();
        }
        boolean migrates =
                request.migrations().contains(spec.name())
                        && (live == null || !isRepeated(live, spec));
        List<String> copied =
                view.find(DataSnapshot.KIND, request.id()).stream()
                        .flatMap(snapshot -> snapshot.volumes().stream())
                        .map(DataSnapshot.Volume::name)
                        .toList();
        boolean endangers =
                migrates
                        || !copied.isEmpty()
                        || (live != null
                                && !live.spec().image().equals(spec.image())
                                && writesData(live.spec()));
        return endangers
                ? new Releases(view, request.stack())
                        .changeLog(log ->
                                log.risking(
                                        request.id(),
                                        migrates ? List.of(spec.name()) : List.of(),
                                        copied))
                : List.of();
    }

    /// Each `compose up` starts a completed migration again, which then has nothing to do.
    private boolean isRepeated(Service job, ServiceSpec next) {
        return job.spec().job()
                && JobRun.of(view, job).isComplete()
                && next.task().forceUpdate() <= job.spec().task().forceUpdate()
                && container(next).equals(container(job.spec()));
    }

    private static ContainerSpec container(ServiceSpec spec) {
        return spec.withFileIds((_, name) -> name).container();
    }

    private boolean writesData(ServiceSpec spec) {
        var volumes = new ServiceVolumes(spec);
        return spec.hasClaims()
                && !spec.job()
                && view.claims().stream()
                        .filter(claim -> volumes.writes(claim.volume()))
                        .flatMap(claim -> view.copies(claim.volume()).values().stream())
                        .anyMatch(copy -> copy.hasCurrentData() && !copy.hasOnlyShippedFiles());
    }
}
