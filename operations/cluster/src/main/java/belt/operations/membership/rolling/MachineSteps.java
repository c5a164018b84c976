package belt.operations.membership.rolling;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.api.DnsWithdrawer;
import belt.operations.machines.machine.MachinePower;
import belt.operations.membership.rolling.RollingOperation.Step;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The steps of rolling operations that act on machines, and wait for them.
public final class MachineSteps {

    private final ClusterState cluster;
    private final MachinePower power;
    private final Reboots reboots;
    private final Function<RecoveryWaiter.Daemon, RecoveryWaiter> waiters;
    private final DnsWithdrawer dns;
    private final Progress progress;

    /// @param progress shows how far each machine is
    public MachineSteps(
            ClusterState cluster,
            MachinePower power,
            Reboots reboots,
            Function<RecoveryWaiter.Daemon, RecoveryWaiter> waiters,
            DnsWithdrawer dns,
            Progress progress) {
        this.cluster = cluster;
        this.power = power;
        this.reboots = reboots;
        this.waiters = waiters;
        this.dns = dns;
        this.progress = progress;
    }

    private interface Action {
        List<Outcome<Machine>> on(List<Machine> machines) throws InterruptedException;
    }

    /// @param doing shown for each machine; empty for nothing
    private Step acting(String doing, BiPredicate<Batch, Machine> chosen, Action action) {
        return batch -> {
            List<Machine> machines = batch.machines(each -> chosen.test(batch, each));
            if (!machines.isEmpty()) {
                if (!doing.isEmpty()) {
                    machines.forEach(machine -> progress.state(machine.name(), doing));
                }
                List<Outcome<Machine>> outcomes = action.on(machines);
                batch.record(outcomes);
                Set<String> answered =
                        outcomes.stream().map(Outcome::node).collect(Collectors.toSet());
                machines.stream()
                        .map(Machine::name)
                        .filter(name -> !answered.contains(name))
                        .forEach(name ->
                                batch.fail(
                                        name,
                                        new BeltException.OperationFailed(
                                                OperateProblem.NOT_READY,
                                                "the provider reported no result for " + name)));
            }
        };
    }

    /// @param chosen members of a cluster that responds
    public Step withdrawFromDns(PowerChange before, Predicate<Machine> chosen) {
        return batch -> {
            if (before == PowerChange.STOP) {
                dns.withdrawStopping(batch.machines(chosen));
            } else if (before == PowerChange.KILL) {
                dns.withdrawKilled(batch.machines(chosen));
            } else {
                dns.withdrawMachines(batch.machines(chosen).stream().map(Machine::name).toList());
            }
        };
    }

    /// Without a leader no record can be deleted, so giving up an address needs consent.
    public Step leaveInDns(PowerChange before) {
        return batch -> {
            if ((before == PowerChange.STOP || before == PowerChange.KILL)
                    && cluster.managesDns()) {
                dns.releaseWithoutLeader(batch.machines(_ -> true));
            }
        };
    }

    /// Also for those that have failed: nothing stays down.
    ///
    /// @param doing shown for each machine; empty for nothing
    public Step power(PowerChange change, String doing, Predicate<Machine> chosen) {
        return acting(
                doing,
                (_, machine) -> chosen.test(machine),
                switch (change) {
                    case START -> power::start;
                    case STOP -> power::stop;
                    case RESTART -> reboots::throughProvider;
                    case KILL -> power::kill;
                });
    }

    /// @param state of the machines to change, which they keep
    public Step resize(String size, MachineState state, Predicate<Machine> chosen) {
        return acting(
                "resizing",
                (batch, machine) ->
                        batch.isSound(machine) && machine.state() == state && chosen.test(machine),
                machines -> power.resize(machines, size, state));
    }

    public Step reboot(Predicate<Machine> chosen) {
        return acting("rebooting", (_, machine) -> chosen.test(machine), reboots::run);
    }

    /// Waits for running nodes, which keep their beltd: for members until the cluster reports them ready, for others until they answer.
    ///
    /// @param members names of the cluster's nodes
    /// @param others which of the other machines are waited for, if they are nodes
    public Step recover(
            Set<String> members, BiPredicate<Batch, Machine> chosen, Predicate<Machine> others) {
        return batch -> {
            RecoveryWaiter waiter = waiters.apply(RecoveryWaiter.Daemon.KEPT);
            Predicate<Machine> back = each -> chosen.test(batch, each);
            Predicate<Machine> member = each -> members.contains(each.name());
            waiter.asNodes(
                            batch.machines(
                                    back.and(member.negate())
                                            .and(others)
                                            .and(each -> Nodes.isNode(cluster, each))))
                    .forEach(batch::fail);
            waiter.asMembers(batch.machines(back.and(member))).forEach(batch::fail);
        };
    }

    /// Gives the machines this belt's beltd while their containers keep running, and waits for them.
    ///
    /// @param member whether a machine is a node of the cluster
    public Step updateDaemon(Predicate<Machine> member) {
        return updateDaemon(member, RecoveryWaiter.Daemon.UPDATED);
    }

    public Step updateDaemon(Predicate<Machine> member, RecoveryWaiter.Daemon daemon) {
        return batch -> {
            RecoveryWaiter waiter = waiters.apply(daemon);
            waiter.asNodes(latest(batch.machines(member.negate()))).forEach(batch::fail);
            waiter.keepingTasks(latest(batch.machines(member))).forEach(batch::fail);
        };
    }

    private List<Machine> latest(List<Machine> machines) {
        if (machines.isEmpty()) {
            return machines;
        }
        var byName = new HashMap<String, Machine>();
        cluster.inventory().machines().forEach(each -> byName.put(each.name(), each));
        return machines.stream().map(each -> byName.getOrDefault(each.name(), each)).toList();
    }

    /// Shows the end of those that have not failed.
    public Step done(String what, Predicate<Machine> chosen) {
        return batch ->
                batch.machines(chosen.and(batch::isSound))
                        .forEach(each -> progress.done(each.name(), what));
    }

    /// The names of the machines that are nodes of the cluster; none if it does not respond.
    public Set<String> members() throws InterruptedException {
        return waiters.apply(RecoveryWaiter.Daemon.KEPT).members();
    }
}
