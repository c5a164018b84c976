package belt.operations.membership.member;

import belt.core.Fanout;
import belt.core.NameRanges;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Removes belt from machines that continue to exist once belt forgets them: those of the provider `generic`. Their
/// packages, images and other containers stay.
public final class NodeCleanup {

    private final ClusterState cluster;
    private final ClusterSsh ssh;
    private final NodeUninstaller uninstaller;
    private final Reporter out;
    private final int parallel;

    public NodeCleanup(
            ClusterState cluster,
            ClusterSsh ssh,
            NodeUninstaller uninstaller,
            Reporter out,
            int parallel) {
        this.cluster = cluster;
        this.ssh = ssh;
        this.uninstaller = uninstaller;
        this.out = out;
        this.parallel = parallel;
    }

    private static boolean isFor(ClusterState cluster, Machine machine) {
        return Nodes.isExternal(machine)
                && !machine.addresses().isEmpty()
                && Nodes.isNode(cluster, machine);
    }

    /// A machine that cannot be cleaned up is reported, and forgotten anyway: the server may be gone permanently.
    public void run(Collection<Machine> machines) throws InterruptedException {
        Set<String> going = machines.stream().map(Machine::name).collect(Collectors.toSet());
        Map<List<String>, List<Machine>> staying =
                cluster.inventory().machines().stream()
                        .filter(machine -> !going.contains(machine.name()))
                        .collect(Collectors.groupingBy(Machine::addresses));
        List<Machine> servers =
                machines.stream()
                        .filter(machine -> isFor(cluster, machine))
                        .filter(machine ->
                                !hasOtherName(
                                        machine,
                                        staying.getOrDefault(machine.addresses(), List.of())))
                        .toList();
        if (servers.isEmpty()) {
            return;
        }
        SshClient client = ssh.client(servers);
        List<Fanout.Job<Machine>> jobs =
                servers.stream()
                        .map(machine ->
                                new Fanout.Job<>(
                                        machine.name(), () -> uninstaller.clean(machine, client)))
                        .toList();
        OutcomeSummary.byReason(new Fanout(parallel).run(jobs))
                .forEach((reason, names) ->
                        out.warn(
                                "beltd was not uninstalled from "
                                        + NameRanges.of(names)
                                        + ": "
                                        + reason));
    }

    /// One server may have two names: it stays a node under the other one.
    private boolean hasOtherName(Machine machine, List<Machine> sameAddress) {
        Optional<Machine> twin =
                sameAddress.stream()
                        .filter(other -> other.ssh().port() == machine.ssh().port())
                        .filter(other -> Nodes.isNode(cluster, other))
                        .findFirst();
        twin.ifPresent(other ->
                out.warn(
                        "beltd stays on "
                                + machine.name()
                                + ", which is also the node "
                                + other.name()));
        return twin.isPresent();
    }
}
