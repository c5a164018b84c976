package belt.operations.access.ssh;

import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provider.Machine;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.hostkey.KnownHosts;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Decides whether an unknown SSH host key is trusted.
public final class HostKeyPolicy {
    private final ClusterState cluster;
    private final Environment.Terminal terminal;
    private final Prompt prompt;
    private final Reporter out;
    private final int parallel;
    private final boolean strict;

    public HostKeyPolicy(
            ClusterState cluster,
            Environment.Terminal terminal,
            Prompt prompt,
            Reporter out,
            int parallel,
            boolean strict) {
        this.cluster = cluster;
        this.terminal = terminal;
        this.prompt = prompt;
        this.out = out;
        this.parallel = parallel;
        this.strict = strict;
    }

    /// Pins and reports the first key that a machine shows, as OpenSSH's `StrictHostKeyChecking=accept-new` does,
    /// unless `--strict-host-keys` requires the operator to check it.
    FirstContact forMachines(Collection<Machine> machines) {
        if (strict) {
            return new StrictFirstContact(
                    terminal,
                    prompt,
                    parallel,
                    new KnownHosts(cluster.knownHosts()),
                    machines.stream()
                            .filter(machine -> !machine.addresses().isEmpty())
                            .map(ClusterSsh::target)
                            .toList());
        }
        Set<String> told = ConcurrentHashMap.newKeySet();
        Set<String> own =
                machines.stream()
                        .filter(machine -> machine.provider().equals(Workspace.DEFAULT_DRIVER))
                        .map(Machine::name)
                        .collect(Collectors.toSet());
        return (target, key) -> {
            String what =
                    "first connection to "
                            + target.describe()
                            + ": pinned its host key "
                            + key.type()
                            + " "
                            + key.fingerprint();
            if (own.contains(
                    target.node())) { // belt made it on this host: there is nothing to compare
                out.detail(what);
            } else if (told.add(what)) { // concurrent connections may report the same key
                out.warn(what);
            }
            return true;
        };
    }
}
