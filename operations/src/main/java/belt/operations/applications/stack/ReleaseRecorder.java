package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.Deployment;
import belt.model.ServiceSpec;
import belt.model.state.StackReleases;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Updates a stack's stored releases while one plan executes. There is no lock that a crash could leave behind: a deployment takes over from
/// an unfinished one, which stops before its next change. Not thread-safe.
final class ReleaseRecorder {
    private final Reporter out;
    private final StackPlan plan;
    private @Nullable Deployment deployment;
    private ReleaseState beforeRollback = ReleaseState.EMPTY;

    ReleaseRecorder(Reporter out, StackPlan plan) {
        this.out = out;
        this.plan = plan;
    }

    /// The client whose changes the history attributes to this deployment, once it has begun.
    ClusterClient attribute(ClusterClient manager) {
        return deployment == null ? manager : manager.within(deployment);
    }

    /// Saves the current release. Does nothing if the plan changes no service.
    ///
    /// @param complete adds what earlier steps have found to a planned spec
    /// @param mayTakeOver whether to begin after the stored deployment
    /// @return false if it may not
    boolean beginDeployment(
            ClusterClient manager,
            ReleaseStep.RecordRelease step,
            UnaryOperator<ServiceSpec> complete,
            Predicate<StackReleases> mayTakeOver) {
        List<String> changed = step.seen().changedBy(plan);
        if (changed.isEmpty()) {
            return true;
        }
        List<ServiceSpec> deployed = plan.services().map(complete).toList();
        Optional<StackReleases> result =
                save(
                        manager,
                        stored ->
                                mayTakeOver.test(stored)
                                        ? requireUnchanged(manager, stored, step.seen())
                                                .begin(changed, deployed, step)
                                        : stored);
        if (result.filter(stored -> stored.deployment().equals(step.id())).isPresent()) {
            deployment = new Deployment(plan.stack(), step.id(), false);
        }
        return result.isEmpty() || deployment != null;
    }

    void saveCurrent(ClusterClient manager) {
        ReleaseState state = read(manager, StackReleases.NONE);
        if (!state.changedBy(plan).isEmpty()) {
            new TagRecorder(manager).remember(state.current().specs().toList());
            new ReleaseExpiry(manager, out).run();
            save(
                    manager,
                    stored -> {
                        ReleaseState now = read(manager, stored);
                        return stored.withCurrentSaved(now.latest())
                                .withRemembered(now.remembered())
                                .withDeployment(RandomId.next());
                    });
        }
    }

    /// @return empty if the cluster has no room
    private Optional<StackReleases> save(
            ClusterClient manager, UnaryOperator<StackReleases> change) {
        try {
            return manager.resources()
                    .change(
                            StackReleases.KIND,
                            plan.stack(),
                            stored -> {
                                StackReleases before = stored.orElse(StackReleases.NONE);
                                StackReleases next = change.apply(before);
                                if (!next.deployment().equals(before.deployment())) {
                                    failUnfinished(manager, before);
                                }
                                StackReleases bounded = next.bounded();
                                if (bounded.earlier().isEmpty() && !next.earlier().isEmpty()) {
                                    warnUnrecorded(
                                            "its specs exceed "
                                                    + StackReleases.MAX_BYTES
                                                    + " bytes");
                                }
                                return Optional.of(bounded);
                            });
        } catch (BeltException.InvalidInput e) {
            // Keeping the older releases would make a rollback skip one.
            manager.resources()
                    .change(
                            StackReleases.KIND,
                            plan.stack(),
                            stored -> stored.flatMap(StackReleases::expired));
            warnUnrecorded(String.valueOf(e.getMessage()));
            return Optional.empty();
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
                            if (!requireUnchanged(manager, stored.orElse(StackReleases.NONE), seen)
                                    .stored()
                                    .equals(seen.stored())) {
                                throw concurrent();
                            }
                            failUnfinished(manager, seen.stored());
                            return Optional.of(
                                    seen.stored().withDeployment(id).withFinished(false));
                        });
        deployment = new Deployment(plan.stack(), id, true);
        beforeRollback = seen;
    }

    private ReleaseState read(ClusterClient manager, StackReleases stored) {
        return ReleaseState.of(
                manager,
                plan.stack(),
                new LiveStack(manager.networks().list(), List.of(), manager.services().list()),
                stored);
    }

    private ReleaseState requireUnchanged(
            ClusterClient manager, StackReleases stored, ReleaseState seen) {
        ReleaseState now = read(manager, stored);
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
                                                        .withRemembered(beforeRollback.remembered())
                                                : releases.withFinished(true));
                            });
        } else if (plan.services().noneMatch(ReleaseState::isOneOff)) {
            // Repeating a failed deployment can succeed without changing a service.
            plan.findRelease()
                    .map(step -> step.seen().stored())
                    .filter(seen -> !seen.finished())
                    .ifPresent(seen ->
                            update(
                                    manager,
                                    stored -> stored.equals(seen),
                                    stored -> stored.withFinished(true)));
        }
    }

    /// Records that the deployment has failed, in a step or while its services started. A release that had succeeded before stays valid.
    void fail(ClusterClient manager) {
        plan.findRelease()
                .ifPresent(step -> {
                    StackReleases seen = step.seen().stored();
                    update(
                            manager,
                            stored ->
                                    stored.deployment().equals(step.id())
                                            || (!seen.finished()
                                                    && !seen.running()
                                                    && stored.deployment()
                                                            .equals(seen.deployment())),
                            stored ->
                                    stored.withFinished(stored.currentSaved() && seen.finished()));
                });
        if (plan.services().findAny().isEmpty()
                || !plan.services().allMatch(ReleaseState::isOneOff)) {
            String id =
                    plan.findRelease().map(ReleaseStep.RecordRelease::id).orElseGet(RandomId::next);
            manager.system().recordFailure(new Deployment(plan.stack(), id, plan.isRollback()));
        }
    }

    private void update(
            ClusterClient manager,
            Predicate<StackReleases> applies,
            UnaryOperator<StackReleases> change) {
        if (manager.resources()
                .find(StackReleases.KIND, plan.stack())
                .filter(applies)
                .isPresent()) {
            manager.resources()
                    .change(
                            StackReleases.KIND,
                            plan.stack(),
                            stored ->
                                    stored.map(each ->
                                            applies.test(each) ? change.apply(each) : each));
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
        manager.resources()
                .find(StackReleases.KIND, plan.stack())
                .ifPresent(stored -> {
                    failUnfinished(manager, stored);
                    manager.resources().remove(StackReleases.KIND, plan.stack());
                });
    }

    /// A deployment that was killed could not record its failure, and its record is about to be replaced.
    private static void failUnfinished(ClusterClient manager, StackReleases stored) {
        if (stored.isUnfinished()) {
            manager.system().history().stream()
                    .flatMap(entry -> entry.deployment().stream())
                    .filter(each -> each.id().equals(stored.deployment()))
                    .findFirst()
                    .ifPresent(manager.system()::recordFailure);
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
