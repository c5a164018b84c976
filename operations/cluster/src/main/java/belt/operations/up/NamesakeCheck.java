package belt.operations.up;

import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.core.ShellWords;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.Access;
import belt.provider.Capability;
import belt.provider.IpAddress;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.Selection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Keeps `up` from making a cluster a second time, in a folder that does not know the first one.
public record NamesakeCheck(ClusterProviders providers, Access access, Reporter out) {
    private static final int SSH_PORT = 22;

    /// Asks those providers of the file that keep tags. A plan does without one that cannot be asked.
    ///
    /// @throws BeltException.Conflict if one has machines of a cluster of the file's name
    public void check(ClusterFile file) throws InterruptedException {
        var asked = new HashSet<List<Object>>();
        for (ClusterFile.Machines group : file.machines()) {
            if (!providers.type(group.provider()).can(Capability.TAGS)
                    || !asked.add(List.of(group.provider(), group.options()))) {
                continue;
            }
            List<Machine> found = list(file.name(), group);
            if (!found.isEmpty()) {
                throw refusal(file, group.provider(), found);
            }
        }
    }

    private List<Machine> list(String name, ClusterFile.Machines group)
            throws InterruptedException {

        try (MachineProvider provider = providers.open(group.provider(), group.options())) {
            return provider.list(Selection.cluster()).stream()
                    .filter(machine -> machine.cluster().equals(name))
                    .toList();
        } catch (BeltException.MissingCredentials | BeltException.Unreachable e) {
            if (access.writes()) {
                throw e;
            }
            out.warn(
                    "cannot check whether "
                            + group.provider()
                            + " already has a cluster "
                            + name
                            + ": "
                            + e.getMessage());
            return List.of();
        }
    }

    private static BeltException refusal(ClusterFile file, String provider, List<Machine> found) {
        Set<String> managers =
                file.machines().stream()
                        .filter(ClusterFile.Machines::manager)
                        .flatMap(group -> group.names().stream())
                        .collect(Collectors.toSet());
        String source =
                found.stream()
                        .filter(each ->
                                managers.contains(each.name()) && !each.addresses().isEmpty())
                        .findFirst()
                        .map(each ->
                                each.ssh().user()
                                        + "@"
                                        + (each.ssh().port() == SSH_PORT
                                                        && !each.addresses()
                                                                .getFirst()
                                                                .contains(":")
                                                ? each.addresses().getFirst()
                                                : IpAddress.withPort(
                                                        each.addresses().getFirst(),
                                                        each.ssh().port())))
                        .orElse("tag:" + file.name() + " --driver " + provider);
        return new BeltException.Conflict(
                        OperateProblem.NAMESAKE,
                        provider
                                + " already has a cluster named "
                                + file.name()
                                + ", with "
                                + Risks.named(
                                        found.stream()
                                                .map(Machine::name)
                                                .sorted(NaturalOrder.INSTANCE)
                                                .toList())
                                + ", but its cluster directory is not here")
                .withDetail(
                        "if it is a colleague's, ask for a credential and run belt use --import FILE; otherwise recover the cluster directory from a manager or a backup, or give the new cluster another name")
                .withRemedy("belt adopt " + ShellWords.join(List.of(source.split(" ", -1))));
    }
}
