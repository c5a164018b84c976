package belt.operations.up;

import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSize;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// Finds services whose tasks may use more processors than any machine has: engines refuse such containers, each time anew.
final class CpuCheck {
    private static final double NANOS = 1e9;

    /// Local machines share this host's processors, and their engines count all of them.
    private static final String LOCAL = "local";

    private final ClusterProviders providers;
    private final Reporter out;
    private final Map<ClusterFile.Machines, Integer> sizes = new HashMap<>();

    CpuCheck(ClusterProviders providers, Reporter out) {
        this.providers = providers;
        this.out = out;
    }

    /// Asks providers only where a task wants more than one processor, which every machine has.
    ///
    /// @throws BeltException.InvalidInput naming the service and its place in the file
    void check(ClusterFile file, CurrentState currentState) throws InterruptedException {

        for (ClusterFile.Service service : file.services()) {
            ServiceSpec wanted = service.wanted();
            if (!wanted.exec() && wanted.task().limits().nanoCpus() > NANOS) {
                OptionalInt most = most(file, currentState);
                if (most.isPresent()
                        && wanted.task().limits().nanoCpus() > most.getAsInt() * NANOS) {
                    throw new BeltException.InvalidInput(
                            FileProblem.CANNOT_RUN,
                            service.where()
                                    + ": service "
                                    + service.name()
                                    + ": the limit is "
                                    + BigDecimal.valueOf(wanted.task().limits().nanoCpus(), 9)
                                            .stripTrailingZeros()
                                            .toPlainString()
                                    + " CPUs, but no machine has more than "
                                    + most.getAsInt());
                }
            }
        }
    }

    /// The most that a machine with an engine has; empty if that is unknown for one.
    private OptionalInt most(ClusterFile file, CurrentState currentState)
            throws InterruptedException {
        int most = 0;
        for (String name : currentState.nodes().keySet()) {
            if (!file.names().contains(name)) {
                Machine machine = currentState.machines().get(name);
                int cpus = machine == null ? 0 : of(machine);
                if (cpus == 0) {
                    return OptionalInt.empty();
                }
                most = Math.max(most, cpus);
            }
        }
        for (ClusterFile.Machines group : file.machines()) {
            for (String name : group.engine() ? group.names() : List.<String>of()) {
                Machine machine = currentState.machines().get(name);
                int cpus = machine == null ? of(group) : of(machine);
                if (cpus == 0) {
                    return OptionalInt.empty();
                }
                most = Math.max(most, cpus);
            }
        }
        return OptionalInt.of(most);
    }

    /// 0 if unknown.
    private static int of(Machine machine) {
        return machine.provider().equals(LOCAL)
                ? host()
                : machine.memoryBytes() == 0 ? 0 : machine.cpus();
    }

    private static int host() {
        return Runtime.getRuntime().availableProcessors();
    }

    private int of(ClusterFile.Machines group) throws InterruptedException {
        Integer known = group.provider().equals(LOCAL) ? Integer.valueOf(host()) : sizes.get(group);
        if (known != null) {
            return known;
        }
        int cpus = 0;
        try (MachineProvider provider = providers.open(group.provider(), group.options())) {
            MachineSize size = provider.size(group.size());
            cpus = size.memoryBytes() == 0 ? 0 : size.cpus(); // unknown for own servers
        } catch (BeltException.MissingCredentials
                | BeltException.Unreachable
                | BeltException.InvalidInput e) {
            out.detail(String.valueOf(e.getMessage())); // creating them will report it
        }
        sizes.put(group, cpus);
        return cpus;
    }
}
