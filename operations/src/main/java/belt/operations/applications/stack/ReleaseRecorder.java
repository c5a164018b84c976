package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.Deployment;
import belt.model.state.StackReleases;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Updates a stack's stored releases while one plan executes. There is no lock that a crash could leave behind: a deployment takes over from
/// an unfinished one, which stops before its next change. Not thread-safe.
final class ReleaseRecorder {
    private final Reporter out;
    private final StackPlan plan;
    private @Nullable Deployment deployment;

    ReleaseRecorder(Reporter out, StackPlan plan) {
        this.out = out;
        this.plan = plan;
    }

    /// The client whose changes the history attributes to this deployment, once it has begun.
    ClusterClient attribute(ClusterClient manager) {
        return deployment == null ? manager : manager.within(deployment);
    }

    /// Saves the current release. Does nothing if the plan changes no service, or if a manager is too old.
    void beginDeployment(ClusterClient manager, ReleaseStep.RecordRelease step) {
        List<String> changed = step.seen().changedBy(plan);
        if (changed.isEmpty() || !manager.resources().supports(StackReleases.KIND)) {
            return;
        }
        String id = RandomId.next();
        try {
            manager.resources()
                    .change(
                            StackReleases.KIND,
                            plan.stack(),
                            stored -> {
                                StackReleases next =
                                        requireUnchanged(manager, stored, step.seen())
                                                .begin(id, changed, step);
                                StackReleases bounded = next.bounded();
                                if (bounded.earlier().isEmpty() && !next.earlier().isEmpty()) {
                                    warnUnrecorded(
                                            "its specs exceed "
                                                    + StackReleases.MAX_BYTES
                                                    + " bytes");
                                }
                                return Optional.of(bounded);
                            });
            deployment = new Deployment(plan.stack(), id, false);
        } catch (BeltException.InvalidInput e) {
            // The cluster has no room. Keeping the older releases would make a rollback skip one.
            forget(manager);
            warnUnrecorded(String.valueOf(e.getMessage()));
        }
    }

    private void warnUnrecorded(String reason) {
        out.warnOnce(
                "this deployment of stack " + plan.stack() + " cannot be rolled back: " + reason);
    }

    /// The release stays stored until the rollback has finished, so repeating an interrupted rollback completes it.
    void beginRollback(ClusterClient manager, ReleaseState seen) {
        String id = RandomId.next();
        manager.resources()
                .change(
                        StackReleases.KIND,
                        plan.stack(),
                        stored -> {
                            if (!requireUnchanged(manager, stored, seen)
                                    .stored()
                                    .equals(seen.stored())) {
                                throw concurrent();
                            }
                            return Optional.of(seen.stored().withDeployment(id, false));
                        });
        deployment = new Deployment(plan.stack(), id, true);
    }

    private ReleaseState requireUnchanged(
            ClusterClient manager, Optional<StackReleases> stored, ReleaseState seen) {
        ReleaseState now =
                ReleaseState.of(
                        manager,
                        plan.stack(),
                        new LiveStack(
                                manager.networks().list(), List.of(), manager.services().list()),
                        stored.orElse(StackReleases.NONE));
        if (now.wasDeployedSince(seen)) {
            throw concurrent();
        }
        return now;
    }

    /// Whether another deployment, a rollback or the removal of the stack has taken over.
    boolean isSuperseded(ClusterClient manager) {
        return deployment != null
                && manager.resources()
                        .find(StackReleases.KIND, plan.stack())
                        .filter(this::isOwn)
                        .isEmpty();
    }

    private boolean isOwn(StackReleases stored) {
        return deployment != null && stored.deployment().equals(deployment.id());
    }

    void finish(ClusterClient manager) {
        Deployment own = deployment;
        if (own != null) {
            manager.resources()
                    .change(
                            StackReleases.KIND,
                            plan.stack(),
                            stored -> {
                                StackReleases releases =
                                        stored.filter(this::isOwn).orElseThrow(this::concurrent);
                                return Optional.of(
                                        own.rollback()
                                                ? releases.rolledBack()
                                                : releases.withDeployment(own.id(), true));
                            });
        }
    }

    void beginRemoval(ClusterClient manager) {
        Set<String> removed = plan.removed();
        if (manager.services().list().stream()
                .filter(service -> LiveStack.belongs(service.labels(), plan.stack()))
                .allMatch(service -> removed.contains(service.name()))) {
            forget(manager);
        }
    }

    private void forget(ClusterClient manager) {
        if (manager.resources().find(StackReleases.KIND, plan.stack()).isPresent()) {
            manager.resources().remove(StackReleases.KIND, plan.stack());
        }
    }

    BeltException concurrent() {
        return new BeltException.Conflict(
                        StackProblem.CONCURRENT,
                        "another command has deployed, rolled back or removed stack "
                                + plan.stack()
                                + " in the meantime")
                .withDetail(
                        "this command has stopped; run it again if its changes are still needed")
                .withRemedy("belt history");
    }
}
