package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.ServiceDocument;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Secret;
import belt.model.route.Route;
import belt.operations.access.api.Apis;
import belt.operations.applications.image.ImageProblem;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.service.JobStart;
import belt.operations.applications.service.ResourceKind;
import belt.operations.data.volume.BackupJob;
import belt.operations.data.volume.ClaimReassigner;
import belt.operations.workspace.invocation.Invocation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Carries a stack's plan out. If the cluster refuses an object, everything that this run made is removed, so that a
/// new stack exists completely or not at all.
public final class StackRun {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SILENCE = Duration.ofSeconds(2);

    private final Invocation invocation;
    private final Apis apis;
    private final Map<String, Secret> logins;

    /// @param logins what nodes pull images with, by image; empty for none
    public StackRun(Invocation invocation, Apis apis, Map<String, Secret> logins) {
        this.invocation = invocation;
        this.apis = apis;
        this.logins = Map.copyOf(logins);
    }

    /// For images that need no login.
    public StackRun(Invocation invocation, Apis apis) {
        this(invocation, apis, Map.of());
    }

    /// @throws BeltException.InvalidInput if a secret has other content in the cluster, or the cluster refuses an object
    public void run(StackPlan plan) throws InterruptedException {
        run(plan, List.of());
    }

    /// @param reassignments each is carried out once its services are deployed, so that a failure before that leaves them with their data
    public void run(StackPlan plan, List<Relocation.Reassignment> reassignments)
            throws InterruptedException {
        if (plan.specs().stream().anyMatch(spec -> Route.anyIn(spec.textMap("Labels")))) {
            StackRoutes.requireManagers(manager().nodes().list());
        }
        var made = new ArrayDeque<Runnable>();
        try {
            // first those that may be refused for their content
            for (StackStep step : plan.steps()) {
                if (step instanceof StackStep.RepeatFile(var live, var spec, _)) {
                    repeat(live, spec);
                }
            }
            for (StackStep step : plan.steps()) {
                invocation.interrupts().check();
                if (step instanceof StackStep.Await wait) {
                    made.clear(); // what has failed stays, with its logs
                    await(wait, plan);
                } else {
                    run(step, made);
                }
                new ClaimReassigner(invocation, apis)
                        .run(
                                reassignments.stream()
                                        .filter(each ->
                                                plan.findStepBefore(each).equals(Optional.of(step)))
                                        .toList());
            }
        } catch (BeltException.InvalidInput
                | BeltException.Conflict
                | BeltException.OperationFailed e) {
            throw undone(e, made);
        }
    }

    private void await(StackStep.Await wait, StackPlan plan) throws InterruptedException {
        Dependency dependency = wait.dependency();
        boolean changed = StackPlan.deployed(plan.steps()).contains(dependency.service());
        if (!changed && JobStart.retry(manager(), dependency.service())) {
            invocation
                    .out()
                    .say("the last run of " + dependency.service() + " failed: running it again");
        }
        try {
            new Convergence(invocation, apis).await(dependency, changed);
        } catch (BeltException.OperationFailed | BeltException.StillRunning e) {
            if (!dependency.required()) {
                invocation
                        .out()
                        .warn(
                                wait.before()
                                        + " continues without "
                                        + dependency.service()
                                        + ": "
                                        + e.getMessage());
                return;
            }
            List<StackStep> rest =
                    plan.steps().subList(plan.steps().indexOf(wait), plan.steps().size());
            throw e.withDetail(
                    e.detail().map(detail -> detail + "\n").orElse("")
                            + "not deployed: "
                            + String.join(", ", StackPlan.deployed(rest)));
        }
    }

    private BeltException undone(BeltException problem, Deque<Runnable> made) {
        if (made.isEmpty()) {
            return problem;
        }
        String known = problem.detail().map(detail -> detail + "\n").orElse("");
        try {
            while (!made.isEmpty()) {
                made.pop().run();
            }
            return problem.withDetail(known + "what this run had made was taken away again");
        } catch (BeltException e) {
            problem.addSuppressed(e);
            return problem.withDetail(
                    known + "part of the stack is there and stays: " + e.getMessage());
        }
    }

    private ClusterClient manager() throws InterruptedException {
        return apis.manager().client();
    }

    private void repeat(SharedFile live, JsonObject spec) throws InterruptedException {
        try {
            manager().files().update(live, spec);
        } catch (BeltException.InvalidInput _) {
            throw StackChecks.changed(live); // labels alone are never refused
        }
    }

    private void run(StackStep step, Deque<Runnable> made) throws InterruptedException {
        ClusterClient manager = manager();
        switch (step) {
            case StackStep.CreateNetwork(_, var body) -> {
                String id = manager.networks().create(body);
                made.push(() -> manager.networks().remove(id));
            }
            case StackStep.CreateFile(var kind, _, var spec) -> {
                String id = manager.files().create(kind, spec);
                made.push(() -> manager.files().remove(kind, id));
            }
            case StackStep.UnlikeNetwork each ->
                    invocation
                            .out()
                            .warn(
                                    "network "
                                            + each.name()
                                            + " stays as it is: "
                                            + each.difference());
            case StackStep.Claim claim -> {
                var claims = new ClaimChanges(manager);
                if (claims.reserve(claim)) {
                    made.push(() -> claims.release(claim.volume()));
                }
            }
            case StackStep.ReleaseClaim(var claim) ->
                    new ClaimChanges(manager).release(claim.volume());
            case StackStep.RepeatFile _,
                    StackStep.Await _,
                    StackStep.StopFirst _,
                    StackStep.Keep _ -> {}
            case StackStep.BuildImage(var image) ->
                    throw new BeltException.Conflict(
                            ImageProblem.UNKNOWN,
                            "image " + image + " was built, and no connected node has it now");
            case StackStep.CreateService(_, var spec) -> {
                String id =
                        manager.services()
                                .create(ResourceKind.withFileIds(manager, spec), login(spec));
                made.push(() -> manager.services().remove(id));
            }
            case StackStep.UpdateService(var id, _, var spec, _) -> {
                BackupJob.findPassword(spec)
                        .ifPresent(password ->
                                warnOfNewPassword(manager.services().require(id), password));
                JsonObject whole = ResourceKind.withFileIds(manager, spec);
                manager.services()
                        .change(
                                id,
                                live ->
                                        Reconciler.owned(
                                                        new ServiceDocument(live),
                                                        new ServiceDocument(whole),
                                                        Map.of())
                                                .spec()
                                                .json(),
                                login(spec));
            }
            case StackStep.RemoveService(var id, _) -> manager.services().remove(id);
            case StackStep.RemoveFile(var kind, var id, _) -> {
                made.clear(); // everything new runs by now
                manager.files().remove(kind, id);
            }
            case StackStep.RemoveNetwork(var id, var name) -> {
                made.clear();
                removeNetwork(id, name);
            }
        }
    }

    private void warnOfNewPassword(ServiceSummary backup, String password) {
        BackupJob.findPassword(backup.spec())
                .filter(former -> !former.equals(password))
                .ifPresent(former ->
                        invocation
                                .out()
                                .warn(
                                        backup.name()
                                                + " gets a new password; its repository keeps the one of secret "
                                                + former
                                                + " until you run restic key passwd. Try it: belt volume backup "
                                                + backup.labels().get(BackupJob.LABEL)));
    }

    private Secret login(JsonObject spec) {
        String image = spec.text("Labels", StackSpec.IMAGE_LABEL);
        return logins.getOrDefault(ImageName.tagged(image), Secret.of(""));
    }

    /// Tasks that are ending still hold their networks for a moment.
    private void removeNetwork(String id, String name) throws InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        Deadline silence = Deadline.in(SILENCE);
        while (true) {
            try {
                manager().networks().remove(id);
                return;
            } catch (BeltException.NotFound _) {
                return; // already removed
            } catch (BeltException.InvalidInput
                    | BeltException.Conflict
                    | BeltException.MissingCredentials // 403: it has active endpoints
                    | BeltException.OperationFailed e) {
                invocation.interrupts().check();
                if (silence.passed()) {
                    silence = Deadline.in(TIMEOUT);
                    invocation
                            .out()
                            .say("network " + name + " is in use: waiting for its tasks to end");
                }
                if (!deadline.pause(INTERVAL)) {
                    throw e;
                }
            }
        }
    }
}
