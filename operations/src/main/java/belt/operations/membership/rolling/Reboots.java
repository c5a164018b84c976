package belt.operations.membership.rolling;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.machine.MachinePower;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Limits;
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
public final class Reboots {

    private final ClusterProviders providers;
    private final MachinePower power;
    private final ClusterSsh ssh;
    private final Limits limits;
    private final StopRequest stop;

    public Reboots(
            ClusterProviders providers,
            MachinePower power,
            ClusterSsh ssh,
            Limits limits,
            StopRequest stop) {
        this.providers = providers;
        this.power = power;
        this.ssh = ssh;
        this.limits = limits;
        this.stop = stop;
    }

    /// @return one outcome a machine
    List<Outcome<Machine>> run(List<Machine> machines) throws InterruptedException {
        List<Machine> powered = machines.stream().filter(this::hasPowerControl).toList();
        List<Machine> others = machines.stream().filter(each -> !powered.contains(each)).toList();
        var outcomes = new ArrayList<Outcome<Machine>>();
        if (!powered.isEmpty()) {
            outcomes.addAll(power.restart(powered));
        }
        if (!others.isEmpty()) {
            SshClient client = ssh.client(others);
            List<Fanout.Job<Machine>> jobs =
                    others.stream()
                            .map(each -> new Fanout.Job<>(each.name(), () -> overSsh(client, each)))
                            .toList();
            outcomes.addAll(new Fanout(limits.parallel()).run(jobs));
        }
        return outcomes;
    }

    private boolean hasPowerControl(Machine machine) {
        ProviderType type = providers.type(machine.provider());
        return type.can(Capability.RESTART) || type.can(Capability.STOP_START);
    }

    private Machine overSsh(SshClient client, Machine machine) throws InterruptedException {
        Reboot.Login login = () -> client.connect(ClusterSsh.target(machine));
        Duration limit = limits.timeout();
        try (SshSession session = login.connect()) {
            Reboot.run(session, login, limit, stop)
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
