package belt.operations.access.ssh;

import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.sshconfig.SshConfig;
import belt.provider.sshconfig.SshHost;
import belt.provision.ssh.Logins;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Logs in to servers that belt did not make as the operator's ssh_config says: keys, agent and jump hosts. Their
/// address, port and account were recorded when belt took them up. Other machines among them are reached as always.
final class OwnServers implements Logins {
    private final ClusterState cluster;
    private final Map<String, Machine> machines;
    private final List<SshIdentity> others;
    private final SshConfig config;
    private final Reporter out;
    private final Map<SshTarget, SshHost> hops = new ConcurrentHashMap<>();

    /// @param others the logins of the other machines
    OwnServers(
            ClusterState cluster,
            Collection<Machine> machines,
            List<SshIdentity> others,
            SshConfig config,
            Reporter out) {
        this.cluster = cluster;
        this.machines =
                machines.stream()
                        .filter(OwnServers::isOne)
                        .collect(
                                Collectors.toMap(
                                        Machine::name, Function.identity(), (one, _) -> one));
        this.others = List.copyOf(others);
        this.config = config;
        this.out = out;
    }

    static boolean isOne(Machine machine) {
        return Nodes.isExternal(machine) || machine.labels().containsKey(MachineLabels.IMPORTED);
    }

    @Override
    public SshTarget route(SshTarget target) {
        Machine machine = machines.get(target.node());
        if (machine == null) {
            return target;
        }
        SshTarget last = null;
        for (SshHost hop : config.way(host(machine, target))) {
            String user = Objects.requireNonNullElse(hop.user(), "root");
            SshTarget next = SshTarget.of(hop.alias(), hop.name(), hop.port(), user);
            last = last == null ? next : next.via(last);
            hops.put(last, hop);
        }
        config.leftOut().forEach(out::warnOnce);
        return last == null ? target : target.via(last);
    }

    @Override
    public List<SshIdentity> identities(SshTarget target) {
        SshHost hop = hops.get(target);
        Machine machine = machines.get(target.node());
        if (hop == null && machine == null) {
            return others;
        }
        var identities = new LinkedHashSet<SshIdentity>();
        if (machine != null && machine.addresses().contains(target.host())) {
            Path own = cluster.sshKeyOf(machine);
            if (!own.equals(cluster.sshKey())) {
                identities.add(SshIdentity.keyFile(own));
            }
        }
        if (Files.exists(cluster.sshKey())) {
            identities.add(SshIdentity.keyFile(cluster.sshKey()));
        }
        others.stream().filter(SshIdentity.InMemory.class::isInstance).forEach(identities::add);
        SshHost.Keys keys =
                (hop == null ? host(Objects.requireNonNull(machine), target) : hop).keys();
        keys.files().forEach(file -> identities.add(new SshIdentity.Candidate(file)));
        keys.certificates().forEach(file -> identities.add(new SshIdentity.Certificate(file)));
        if (keys.agent() != null && Files.exists(keys.agent())) {
            identities.add(new SshIdentity.Agent(keys.agent(), keys.only()));
        }
        return List.copyOf(identities);
    }

    private SshHost host(Machine machine, SshTarget target) {
        String alias = machine.ssh().alias();
        return config.host(alias == null ? target.host() : alias, target.user(), target.port());
    }
}
