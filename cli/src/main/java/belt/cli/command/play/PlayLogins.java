package belt.cli.command.play;

import belt.cli.command.Call;
import belt.operations.access.AccessWiring;
import belt.operations.access.ssh.ClusterSsh;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// Logs in to the machines of a cluster when a playbook first needs them. Thread-safe.
final class PlayLogins implements belt.playbooks.connection.Login {
    private final ClusterSsh ssh;
    private final SshClient client;
    private final Set<String> chosen;
    private final Map<String, Machine> all = new LinkedHashMap<>();

    /// @param machines the chosen ones
    PlayLogins(Call call, List<Machine> machines) {
        ssh = new AccessWiring(call.invocation()).ssh();
        client = ssh.client(machines);
        chosen = machines.stream().map(Machine::name).collect(Collectors.toSet());
        call.cluster().inventory().machines().forEach(machine -> all.put(machine.name(), machine));
        machines.forEach(machine -> all.put(machine.name(), machine));
    }

    /// Also of machines without an address: that is reported when a task needs them.
    static List<SshTarget> targets(List<Machine> machines) {
        return machines.stream()
                .map(machine ->
                        machine.addresses().isEmpty()
                                ? SshTarget.of(
                                        machine.name(),
                                        machine.name(),
                                        machine.ssh().port(),
                                        machine.ssh().user())
                                : ClusterSsh.target(machine))
                .toList();
    }

    /// The other machines of the cluster.
    List<SshTarget> beside(List<Machine> some) {
        var others = new LinkedHashMap<>(all);
        some.forEach(machine -> others.remove(machine.name()));
        return targets(List.copyOf(others.values()));
    }

    @Override
    public SshSession connect(SshTarget target) throws InterruptedException {
        Machine machine = Objects.requireNonNull(all.get(target.node()));
        // the keys of the other machines are not offered to the chosen ones
        SshClient own = chosen.contains(machine.name()) ? client : ssh.client(List.of(machine));
        return own.connect(ClusterSsh.target(machine));
    }
}
