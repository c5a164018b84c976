package belt.operations.up;

import belt.client.ClientProblem;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Polling;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.member.ExpiredNodes;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Inventory;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Repairs broken workers in the background, so that one that hangs does not hold up the deployment. Used by the command's thread only.
final class WorkerRepairs {
    /// Lets a quick repair finish in time for the worker to receive tasks.
    private static final Duration HEAD_START = Duration.ofSeconds(5);

    private static final Duration RECONNECT = Duration.ofSeconds(30);

    private final Inventory inventory;
    private final Supplier<ClusterSsh> ssh;
    private final Supplier<NodeProvisioning> provisioning;
    private final Supplier<ExpiredNodes> expired;
    private final EarlySshCheck sshCheck;
    private final Apis apis;
    private final SkippedWorkers skipped;
    private final Reporter out;
    private final List<String> names = new ArrayList<>();
    private final List<Outcome<?>> outcomes = new CopyOnWriteArrayList<>();
    private @Nullable Thread thread;

    WorkerRepairs(
            Inventory inventory,
            Supplier<ClusterSsh> ssh,
            Supplier<NodeProvisioning> provisioning,
            Supplier<ExpiredNodes> expired,
            EarlySshCheck sshCheck,
            Apis apis,
            SkippedWorkers skipped,
            Reporter out) {
        this.inventory = inventory;
        this.ssh = ssh;
        this.provisioning = provisioning;
        this.expired = expired;
        this.sshCheck = sshCheck;
        this.apis = apis;
        this.skipped = skipped;
        this.out = out;
    }

    /// Whether the step is a repair of only such workers as {@link #takeWorkers} takes.
    boolean takesAll(UpStep step) {
        return step instanceof UpStep.Repair(var broken)
                && broken.stream().allMatch(skipped::maySkip);
    }

    /// Takes over the workers of a repair, and returns the repair of the nodes that the plan depends on.
    UpStep.Repair takeWorkers(UpStep.Repair repair) {
        repair.names().stream().filter(skipped::maySkip).forEach(names::add);
        return new UpStep.Repair(
                repair.names().stream().filter(name -> !skipped.maySkip(name)).toList());
    }

    /// No other provisioning may run from now until {@link #finish}.
    void start() throws InterruptedException {
        if (thread != null || names.isEmpty()) {
            return;
        }
        out.say("repairing " + NameRanges.abbreviate(names));
        List<Machine> machines = inventory.require(names);
        NodeProvisioning setup = provisioning.get();
        thread = Thread.ofVirtual().name("repair").start(() -> repair(setup, machines));
        if (skipped.affectsPlacement(names.size())) {
            thread.join(HEAD_START);
        }
    }

    private void repair(NodeProvisioning setup, List<Machine> machines) {
        try {
            List<Outcome<Machine>> checked = sshCheck.finish(machines);
            outcomes.addAll(checked);
            List<Outcome<Machine>> probed =
                    SshCheck.runCommand(ssh, OutcomeSummary.values(checked));
            outcomes.addAll(probed);
            List<Machine> alive = OutcomeSummary.values(probed);
            if (!alive.isEmpty()) {
                outcomes.addAll(setup.provision(alive));
            }
        } catch (RuntimeException | InterruptedException e) { // outermost frame of this thread
            BeltException problem =
                    switch (e) {
                        case BeltException known -> known;
                        case InterruptedException _ ->
                                new BeltException.OperationFailed(
                                        CoreProblem.INTERRUPTED, "the repair was interrupted", e);
                        default -> new BeltException.Bug("the repair failed: " + e, e);
                    };
            machines.forEach(each -> outcomes.add(new Outcome.Failed<>(each.name(), problem)));
        }
    }

    /// Waits for the repairs that have started, which must not outlive the cluster's lock.
    void join() throws InterruptedException {
        Thread running = thread;
        if (running != null) {
            try {
                running.join();
            } finally {
                running.interrupt();
            }
            for (Outcome<?> outcome : outcomes) {
                if (outcome instanceof Outcome.Failed<?>(var name, var problem)) {
                    skipped.skip(name, problem);
                }
            }
            outcomes.clear();
            thread = null;
        }
    }

    /// Completes all repairs, and skips the workers that do not become ready.
    void finish(StopRequest stop) throws InterruptedException {
        if (names.isEmpty()) {
            return;
        }
        start();
        join();
        stop.check();
        var waiting = new ArrayList<>(skipped.without(names));
        names.clear();
        if (waiting.isEmpty()) {
            return;
        }
        BeltException problem =
                new BeltException.Unreachable(
                        ClientProblem.UNREACHABLE,
                        "beltd is running, but the leader does not report the node as ready");
        try {
            expired.get().readmit(inventory.require(waiting));
        } catch (BeltException e) {
            problem = e;
        }
        new Polling(RECONNECT, out, stop)
                .until(() -> {
                    MachineNodes nodes = apis.machineNodes(apis.recentManager(), waiting);
                    waiting.removeIf(name ->
                            nodes.findOfMachine(name).filter(NodeSummary::ready).isPresent());
                    return waiting.isEmpty();
                });
        for (String name : waiting) {
            skipped.skip(name, problem);
        }
    }
}
