package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.RandomId;
import belt.core.StopRequest;
import belt.model.NodeId;
import belt.model.TypedResource;
import belt.model.upgrade.Bundle;
import belt.model.upgrade.InstalledBuilds.Build;
import belt.model.upgrade.UpgradeRequest;
import belt.model.upgrade.WavePace;
import belt.model.upgrade.WorkerUpgrade;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.node.NodeBundles;
import belt.operations.membership.upgrade.SelfUpgradePlan.Target;
import belt.operations.membership.upgrade.SelfUpgradePlan.Worker;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import belt.provision.BundleCache;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.step.NodeBundle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Hands the upgrade of workers to the leader, and follows it.
///
/// @param cancelled ends the command as if it had been cancelled itself
public record SelfUpgrade(
        Apis apis,
        UpgradeOperations operations,
        ClusterSsh ssh,
        NodeBundles bundles,
        Duration timeout,
        Reporter out,
        StopRequest stop,
        Runnable cancelled) {

    /// Waits for an upgrade whose command is gone. If that installs this command's bundles, its failure is this command's, and
    /// Ctrl-C stops it.
    ///
    /// @throws BeltException.Conflict if any other upgrade takes longer than the timeout
    public void awaitEarlier() throws InterruptedException {
        for (TypedResource<WorkerUpgrade> earlier : operations.stored()) {
            WorkerUpgrade upgrade = earlier.value();
            String id = WorkerUpgrade.operationId(earlier.name());
            if (upgrade.isBusy()) {
                out.say("waiting: the leader is upgrading the workers (" + id + ")");
                if (upgrade.state() == WorkerUpgrade.State.RUNNING
                        && upgrade.terms().bundles().stream().allMatch(this::isOwn)) {
                    adopt(earlier.name());
                } else if (!operations
                        .polling()
                        .until(() ->
                                operations.stored().stream()
                                        .noneMatch(each -> each.value().isBusy()))) {
                    throw new BeltException.Conflict(
                                    StateProblem.LEASED,
                                    "the cluster is being upgraded by '"
                                            + upgrade.terms().command()
                                            + "' of "
                                            + upgrade.terms().who())
                            .withRemedy("belt op attach " + id);
                }
            }
        }
    }

    private void adopt(String name) throws InterruptedException {
        try {
            operations.follow(WorkerUpgrade.operationId(name), Progress.ofNotes(out::say));
        } catch (InterruptedException e) {
            cancel(name);
            throw e;
        }
    }

    private boolean isOwn(Bundle bundle) {
        return findDigest(bundle.architecture()).equals(Optional.of(bundle.digest()));
    }

    private Optional<String> findDigest(String architecture) {
        return bundles.find(architecture).map(NodeBundle::sha256);
    }

    /// The leader must not take back a downgrade.
    void endContraryCatchUp(Progress progress) throws InterruptedException {
        endCatchUp((terms, digest) -> terms.replaced().contains(digest), progress);
    }

    /// For an upgrade of all workers in which the leader has no part, so that it would not replace the standing one.
    void endOutdatedCatchUp(Progress progress) throws InterruptedException {
        endCatchUp(
                (terms, digest) ->
                        terms.bundles().stream().noneMatch(each -> each.digest().equals(digest)),
                progress);
    }

    /// @param conflicts whether a standing upgrade conflicts with this command's bundle for one of its architectures
    private void endCatchUp(BiPredicate<WorkerUpgrade.Terms, String> conflicts, Progress progress)
            throws InterruptedException {
        for (TypedResource<WorkerUpgrade> each : operations.stored()) {
            WorkerUpgrade.Terms terms = each.value().terms();
            if (each.value().standing()
                    && terms.bundles().stream()
                            .flatMap(bundle -> findDigest(bundle.architecture()).stream())
                            .anyMatch(digest -> conflicts.test(terms, digest))) {
                operations.stop(each.name());
                progress.note(
                        "workers that return no longer get beltd "
                                + terms.bundles().getFirst().version());
            }
        }
    }

    /// @return whether the upgrade may continue with other nodes
    boolean run(SelfUpgradePlan plan, WavePace pace, Progress progress, UpgradeResult result)
            throws InterruptedException {
        awaitEarlier(); // workers may have begun to catch up since the plan was made
        if (plan.workers().isEmpty() && isStanding(plan)) {
            return true;
        }
        for (Target target : plan.targets()) {
            stop.check();
            stage(target.archive(), progress);
        }
        stop.check();
        var request =
                new UpgradeRequest(
                        RandomId.next().substring(0, 10),
                        plan.targets().stream().map(Target::bundle).toList(),
                        plan.everyWorker()
                                ? List.of()
                                : plan.workers().stream()
                                        .map(each -> new NodeId(each.node().id()))
                                        .toList(),
                        pace,
                        timeout);
        progress.expect(plan.workers().size());
        var shown = new HashSet<NodeId>();
        WorkerUpgrade upgrade;
        try {
            apis.changeThroughElections(
                    "the leader upgrades the workers",
                    manager -> manager.upgrades().start(request));
            upgrade = operations.await(request.name(), progress, shown);
        } catch (InterruptedException e) {
            cancel(request.name());
            throw e;
        } catch (BeltException e) {
            if (stop.requested()) { // a request without a response may still take effect
                cancel(request.name());
            }
            throw e;
        }
        if (upgrade.state() == WorkerUpgrade.State.CANCELLED) {
            cancelled.run();
            stop.check();
        }
        UpgradeOperations.requireCompleted(upgrade);
        collect(plan, upgrade, shown, progress, result);
        return upgrade.state() == WorkerUpgrade.State.DONE;
    }

    private boolean isStanding(SelfUpgradePlan plan) throws InterruptedException {
        List<Bundle> wanted = plan.targets().stream().map(Target::bundle).toList();
        return operations.stored().stream()
                .map(TypedResource::value)
                .anyMatch(each -> each.standing() && each.terms().bundles().containsAll(wanted));
    }

    /// One manager needs the archive. The others copy it from there.
    private void stage(NodeBundle bundle, Progress progress) throws InterruptedException {
        List<NodeSummary> managers =
                apis.manager().client().nodes().list(Map.of("role", List.of("manager")));
        MachineNodes mapping = apis.machineNodes(managers);
        List<Machine> machines =
                managers.stream()
                        .filter(NodeSummary::reachable)
                        .flatMap(node -> mapping.findMachine(node).stream())
                        .toList();
        SshClient client = ssh.client(machines);
        BeltException failure =
                new BeltException.Unreachable(
                        UpgradeProblem.NODE_DOWN, "no manager can receive the node bundle");
        var lacking = new ArrayList<Machine>();
        for (Machine machine : machines) {
            try (SshSession session = client.connect(ClusterSsh.target(machine))) {
                session.requireRoot();
                if (BundleCache.offerForUpgrade(session, bundle)) {
                    return;
                }
                lacking.add(machine);
            } catch (BeltException e) {
                failure = e;
            }
        }
        for (Machine machine : lacking) {
            progress.note("uploading the node bundle to " + machine.name());
            try (SshSession session = client.connect(ClusterSsh.target(machine))) {
                BundleCache.putForUpgrade(session, bundle);
                return;
            } catch (BeltException e) {
                failure = e;
            }
        }
        throw failure;
    }

    /// For a command that is already ending, so a failure is only reported.
    private void cancel(String name) throws InterruptedException {
        try {
            operations.stop(name);
        } catch (BeltException | InterruptedException e) {
            out.warn(
                    "the upgrade may continue in the cluster: belt op cancel "
                            + WorkerUpgrade.operationId(name));
            if (e instanceof InterruptedException interrupted) {
                throw interrupted;
            }
        }
    }

    /// What the workers run decides: the leader also leaves out those that were promoted or went down.
    private void collect(
            SelfUpgradePlan plan,
            WorkerUpgrade upgrade,
            Set<NodeId> shown,
            Progress progress,
            UpgradeResult result)
            throws InterruptedException {
        Map<String, Build> builds = apis.manager().client().upgrades().builds().byNodeId();
        var failed = new HashSet<String>();
        Map<String, String> names =
                Stream.concat(plan.workers().stream(), plan.absent().stream())
                        .collect(Collectors.toMap(each -> each.node().id(), Worker::name));
        UpgradeOperations.problems(upgrade)
                .forEach((member, problem) -> {
                    failed.add(member.node().value());
                    result.add(
                            new Outcome.Failed<>(
                                    names.getOrDefault(member.node().value(), member.hostname()),
                                    problem));
                });
        plan.absent().stream()
                .filter(each -> each.isUpgraded(builds))
                .forEach(each -> result.add(new Outcome.Done<>(each.name(), each.machine())));
        var left = new ArrayList<Worker>();
        for (Worker worker : plan.workers()) {
            if (worker.isUpgraded(builds) && !failed.contains(worker.node().id())) {
                result.add(new Outcome.Done<>(worker.name(), worker.machine()));
                if (shown.add(new NodeId(worker.node().id()))) {
                    progress.done(worker.name(), "upgraded");
                }
            } else if (!failed.contains(worker.node().id())) {
                left.add(worker);
            }
        }
        if (upgrade.state() != WorkerUpgrade.State.DONE) {
            result.stoppedBefore(left.size());
        } else if (!left.isEmpty()) {
            skip(left, progress, result);
        }
    }

    private void skip(List<Worker> left, Progress progress, UpgradeResult result)
            throws InterruptedException {
        Map<String, NodeSummary> nodes =
                apis.manager().client().nodes().list().stream()
                        .collect(Collectors.toMap(NodeSummary::id, node -> node));
        for (Worker worker : left) {
            NodeSummary node = nodes.get(worker.node().id());
            if (node == null || node.operations().retirement() != null) {
                progress.done(worker.name(), "is leaving the cluster");
                continue;
            }
            BeltException cause =
                    NodeUpgradePlan.isDown(node)
                            ? NodeUpgradePlan.down(worker.machine())
                            : new BeltException.Conflict(
                                    StateProblem.OUTDATED,
                                    worker.name()
                                            + " was unavailable, promoted or changed during the upgrade");
            result.skip(worker.name(), cause);
            progress.failed(worker.name(), String.valueOf(cause.getMessage()));
        }
    }
}
