package belt.operations.membership.rolling;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.machine.MachinePower;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provider.ProviderType;
import belt.provision.ssh.Reboot;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Reboots machines: through their provider, or over SSH where that cannot, as with servers of `generic`.
public final class Reboots {

    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final MachinePower power;
    private final ClusterSsh ssh;
    private final Limits limits;
    private final StopRequest stop;
    private final Exclusive lock;

    public Reboots(
            ClusterState cluster,
            ClusterProviders providers,
            MachinePower power,
            ClusterSsh ssh,
            Limits limits,
            StopRequest stop,
            Exclusive lock) {
        this.lock = lock;
        this.cluster = cluster;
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
            outcomes.addAll(throughProvider(powered));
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

    /// A cloud reports a machine as running before its reboot has begun. Waiting for the new boot keeps the next manager up until then.
    /// A node that accepts no login beforehand is restarted without this check.
    List<Outcome<Machine>> throughProvider(List<Machine> machines) throws InterruptedException {
        List<Machine> watched = machines.stream().filter(this::isRunningCloudNode).toList();
        if (watched.isEmpty()) {
            return lock.get(() -> power.restart(machines));
        }
        SshClient client = ssh.client(watched);
        Map<String, String> boots = readBoots(client, watched);
        Map<String, Machine> observed =
                watched.stream()
                        .filter(each ->
                                !boots.getOrDefault(each.name(), "").isEmpty()
                                        && providers.type(each.provider()).can(Capability.RESTART))
                        .collect(Collectors.toMap(Machine::name, each -> each));
        var restarts = new ArrayList<>(power.requestRestart(observed.values()));
        // the provider may return a transitional state
        restarts.replaceAll(each ->
                each instanceof Outcome.Done<Machine>(var name, var returned)
                        ? new Outcome.Done<>(name, observed.getOrDefault(name, returned))
                        : each);
        List<Machine> others =
                machines.stream().filter(each -> !observed.containsKey(each.name())).toList();
        if (!others.isEmpty()) {
            restarts.addAll(lock.get(() -> power.restart(others)));
        }
        List<Fanout.Job<Machine>> jobs =
                restarts.stream()
                        .map(outcome ->
                                new Fanout.Job<>(
                                        outcome.node(), () -> awaitBoot(client, outcome, boots)))
                        .toList();
        return new Fanout(limits.parallel()).run(jobs);
    }

    private boolean isRunningCloudNode(Machine machine) {
        return machine.state() == MachineState.ACTIVE
                && providers.type(machine.provider()).can(Capability.FIREWALL)
                && Nodes.isNode(cluster, machine);
    }

    private Map<String, String> readBoots(SshClient client, List<Machine> machines)
            throws InterruptedException {
        List<Fanout.Job<String>> jobs =
                machines.stream()
                        .map(each -> new Fanout.Job<>(each.name(), () -> readBoot(client, each)))
                        .toList();
        var boots = new HashMap<String, String>();
        for (Outcome<String> outcome : new Fanout(limits.parallel()).run(jobs)) {
            if (outcome instanceof Outcome.Done<String>(var name, var boot)) {
                boots.put(name, boot);
            }
        }
        return boots;
    }

    private static String readBoot(SshClient client, Machine machine) throws InterruptedException {
        try (SshSession session = client.connect(ClusterSsh.target(machine))) {
            return Reboot.identity(session);
        }
    }

    private Machine awaitBoot(SshClient client, Outcome<Machine> restart, Map<String, String> boots)
            throws InterruptedException {
        Machine machine =
                switch (restart) {
                    case Outcome.Done<Machine>(_, var restarted) -> restarted;
                    case Outcome.Failed<Machine>(_, var problem) -> throw problem;
                };
        String before = boots.getOrDefault(machine.name(), "");
        if (!before.isEmpty()) {
            Reboot.await(
                            before,
                            () -> client.connect(ClusterSsh.target(machine)),
                            limits.timeout(),
                            stop)
                    .orElseThrow(() -> notBack(machine))
                    .close();
        }
        return machine;
    }

    private BeltException notBack(Machine machine) {
        return new BeltException.StillRunning(
                        OperateProblem.NOT_READY,
                        machine.name()
                                + " did not finish rebooting within "
                                + limits.timeout().toSeconds()
                                + " s")
                .withRemedy("belt ssh " + machine.name() + " uptime");
    }

    private boolean hasPowerControl(Machine machine) {
        ProviderType type = providers.type(machine.provider());
        return type.can(Capability.RESTART) || type.can(Capability.STOP_START);
    }

    private Machine overSsh(SshClient client, Machine machine) throws InterruptedException {
        Reboot.Login login = () -> client.connect(ClusterSsh.target(machine));
        Duration limit = limits.timeout();
        try (SshSession session = login.connect()) {
            Reboot.run(session, login, limit, stop).orElseThrow(() -> notBack(machine)).close();
        }
        return machine;
    }
}
