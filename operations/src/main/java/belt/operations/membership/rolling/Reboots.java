package belt.operations.membership.rolling;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.machine.MachineOperations;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.Providers;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.ProviderType;
import belt.provision.ssh.Reboot;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Reboots machines: through their provider, or over SSH where that cannot, as with servers of `generic`.
///
/// @param clusterContext the cluster
/// @param progress shows how far each machine is
record Reboots(ClusterContext clusterContext, Progress progress) {
    /// @return one outcome a machine
    List<Outcome<Machine>> run(List<Machine> machines) throws InterruptedException {
        List<Machine> powered = machines.stream().filter(this::hasPowerControl).toList();
        List<Machine> others = machines.stream().filter(each -> !powered.contains(each)).toList();
        var outcomes = new ArrayList<Outcome<Machine>>();
        if (!powered.isEmpty()) {
            outcomes.addAll(new MachineOperations(clusterContext, progress).restart(powered));
        }
        if (!others.isEmpty()) {
            SshClient ssh = new AccessWiring(clusterContext).ssh().client(others);
            List<Fanout.Job<Machine>> jobs =
                    others.stream()
                            .map(each -> new Fanout.Job<>(each.name(), () -> overSsh(ssh, each)))
                            .toList();
            outcomes.addAll(new Fanout(clusterContext.limits().parallel()).run(jobs));
        }
        return outcomes;
    }

    private boolean hasPowerControl(Machine machine) {
        ProviderType type = Providers.require(machine.provider(), clusterContext.environment());
        return type.can(Capability.RESTART) || type.can(Capability.STOP_START);
    }

    private Machine overSsh(SshClient ssh, Machine machine) throws InterruptedException {
        Reboot.Login login = () -> ssh.connect(ClusterSsh.target(machine));
        Duration limit = clusterContext.limits().timeout();
        try (SshSession session = login.connect()) {
            Reboot.run(session, login, limit, clusterContext.interrupts())
                    .orElseThrow(() ->
                            new BeltException.StillRunning(
                                            OperateProblem.NOT_READY,
                                            machine.name()
                                                    + " was not back from its reboot within "
                                                    + limit.toSeconds()
                                                    + " s")
                                    .withRemedy("belt ssh " + machine.name() + " uptime"))
                    .close();
        }
        return machine;
    }
}
