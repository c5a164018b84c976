package belt.operations.workspace.migration;

import belt.core.Outcome;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.discovery.Discovery;
import belt.operations.workspace.discovery.HostPort;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Batch;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Records the hosts of a classic Swarm as existing servers. Nothing is changed on them. The caller holds the cluster's
/// lock.
public final class SwarmImport {
    private static final String GENERIC = "generic";
    private static final String MACHINE = "machine";

    /// The names of hosts that are known by their numbers only: `node1`, `node2`, ….
    private static final String DEFAULT_NAME = "node";

    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final ImportReport importReport;
    private final Set<String> names = new HashSet<>();
    private final Map<String, String> known = new LinkedHashMap<>();

    public SwarmImport(
            ClusterState cluster, ClusterProviders providers, ImportReport importReport) {
        this.cluster = cluster;
        this.providers = providers;
        this.importReport = importReport;
        for (Machine machine : cluster.inventory().machines()) {
            names.add(machine.name());
            machine.addresses().forEach(address -> known.put(address, machine.name()));
        }
    }

    /// Takes the hosts of all engines.
    ///
    /// @param user the account for SSH; empty for ssh_config's, else root
    public void take(List<HostPort> engines, String user) throws InterruptedException {
        var fresh = new LinkedHashMap<String, HostPort>();
        for (HostPort engine : engines) {
            String there = known.get(engine.host());
            if (there == null) {
                String name = name(engine.host());
                names.add(name);
                known.put(engine.host(), name);
                fresh.put(name, engine);
            } else if (!fresh.containsKey(there)) {
                importReport.known(MACHINE, there, "in " + cluster.name());
            }
        }
        boolean writes = cluster.access().writes();
        var machines = new ArrayList<Machine>();
        for (Map.Entry<String, HostPort> each : fresh.entrySet()) {
            String name = each.getKey();
            HostPort engine = each.getValue();
            if (writes) {
                switch (record(name, engine, user)) {
                    case Outcome.Done<Machine>(_, var machine) -> machines.add(machine);
                    case Outcome.Failed<Machine>(_, var problem) -> {
                        importReport.failed(MACHINE, name, String.valueOf(problem.getMessage()));
                        continue;
                    }
                }
            }
            importReport.taken(MACHINE, name, "in " + cluster.name() + ", " + engine.host());
        }
        if (!machines.isEmpty()) {
            cluster.inventory().put(machines);
        }
    }

    /// The first part of a host's name, or the next free usual name.
    private String name(String host) {
        String first = host.replaceFirst("\\..*", "");
        if (first.matches("[A-Za-z][A-Za-z0-9-]*") && !names.contains(first)) {
            return first;
        }
        int number = 1;
        while (names.contains(DEFAULT_NAME + number)) {
            number++;
        }
        return DEFAULT_NAME + number;
    }

    private Outcome<Machine> record(String name, HostPort engine, String user)
            throws InterruptedException {
        var options = new LinkedHashMap<String, String>();
        options.put("address", engine.host());
        if (!user.isEmpty()) {
            options.put("ssh-user", user);
        }
        var labels = new LinkedHashMap<String, String>();
        labels.put(MachineLabels.IMPORTED, "swarm");
        labels.put(MachineLabels.BARE, "true");
        if (engine.port() != Discovery.ENGINE_PORT) {
            labels.put(MachineLabels.ENGINE_PORT, Integer.toString(engine.port()));
        }
        try (MachineProvider provider = providers.open(GENERIC, options)) {
            MachineSpec spec = MachineSpec.of("existing", "").withLabels(labels);
            Batch batch = provider.plan(CreateRequest.of(List.of(name), spec)).batches().getFirst();
            return provider.create(batch, _ -> {}).getFirst();
        }
    }
}
