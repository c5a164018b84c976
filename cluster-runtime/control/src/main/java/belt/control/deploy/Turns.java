package belt.control.deploy;

import belt.control.wait.JobRun;
import belt.model.TypedResource;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.deploy.request.DeploymentRequest;
import belt.store.Action;
import belt.store.View;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Decides when a queued deployment may begin.
record Turns(View view, String id, DeploymentState state, DeploymentRequest request) {
    /// @param note for the client that waits
    /// @param timeout ends the wait if it lasts too long
    record Obstacle(String note, Failure timeout) {}

    /// The other deployments of the stack that are waiting for their turn or have it. A rollback or removal also ends a verification.
    private List<TypedResource<DeploymentState>> rivals() {
        return request.kind() == DeploymentKind.OTHER
                ? List.of()
                : view.resources(DeploymentState.KIND).stream()
                        .map(DeploymentState.KIND::typed)
                        .filter(other ->
                                !other.name().equals(id)
                                        && other.value().header().stack().equals(request.stack()))
                        .filter(other ->
                                !other.value().hasEnded()
                                        && other.value().header().kind() != DeploymentKind.OTHER)
                        .filter(other ->
                                takesOver()
                                        || other.value().phase() != DeploymentState.Phase.VERIFYING)
                        .toList();
    }

    private boolean precedes(TypedResource<DeploymentState> other) {
        long order = other.value().header().order();
        return other.value().phase() != DeploymentState.Phase.QUEUED
                || order < state.header().order()
                || (order == state.header().order() && other.name().compareTo(id) < 0);
    }

    boolean takesOver() {
        return request.kind() == DeploymentKind.ROLLBACK
                || request.kind() == DeploymentKind.REMOVAL;
    }

    /// The actions with which a rollback or removal stops the deployments before it.
    List<Action> stopEarlier() {
        var superseded =
                new Failure(
                                Failure.Kind.CONCURRENT,
                                "another command has rolled back or removed stack "
                                        + request.stack()
                                        + " in the meantime")
                        .withDetail(
                                "this deployment has stopped; run it again if its changes are still needed")
                        .withRemedy("belt history");
        return rivals().stream()
                .filter(other -> takesOver() && precedes(other) && other.value().failure() == null)
                .map(other -> put(other, other.value().failing(superseded)))
                .toList();
    }

    /// Belongs in the transaction that begins the deployment. If two have each missed the other's submission or beginning, the second
    /// transaction then has a conflict.
    List<Action> holdOthers() {
        return rivals().stream().map(other -> put(other, other.value())).toList();
    }

    private static Action put(TypedResource<DeploymentState> other, DeploymentState next) {
        return new Action.PutResource(
                DeploymentState.KIND.encode(other.name(), next), other.meta().version());
    }

    Optional<Obstacle> findObstacle() {
        return request.migrations().stream()
                .filter(name ->
                        view.serviceByName(name)
                                .filter(job -> JobRun.isRunning(view, job))
                                .isPresent())
                .findFirst()
                .map(job ->
                        new Obstacle(
                                "waiting for job " + job + " to finish",
                                new Failure(
                                                Failure.Kind.MIGRATING,
                                                "timed out waiting for job "
                                                        + job
                                                        + ", which another deployment has started")
                                        .withDetail(
                                                "deploy again when it has finished, or abort it with belt service rm "
                                                        + job)
                                        .withRemedy("belt logs " + job)))
                .or(() ->
                        rivals().stream()
                                .filter(this::precedes)
                                .min(
                                        Comparator.comparingLong(
                                                other -> other.value().header().order()))
                                .map(Turns::waitingFor));
    }

    private static Obstacle waitingFor(TypedResource<DeploymentState> other) {
        String operation = DeploymentState.operation(other.name());
        String what =
                "'%s' of %s"
                        .formatted(other.value().header().command(), other.value().header().who());
        return new Obstacle(
                "waiting for " + what + " to finish; to stop it, run belt op cancel " + operation,
                new Failure(Failure.Kind.CONCURRENT, "timed out waiting for " + what)
                        .withDetail("nothing was changed")
                        .withRemedy("belt op attach " + operation));
    }
}
