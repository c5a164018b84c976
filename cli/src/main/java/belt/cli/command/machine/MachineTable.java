package belt.cli.command.machine;

import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.operations.machines.creation.Item;
import belt.operations.machines.machine.MachinePower;
import belt.operations.membership.join.MachinesInProgress;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import belt.provider.Site;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How machines are shown; `-o wide` adds columns.
final class MachineTable {
    private MachineTable() {}

    static View<Machine> view(ClusterState cluster) {
        return view(cluster, MachinesInProgress.NOTHING);
    }

    /// @param machinesInProgress machines that are not ready yet
    static View<Machine> view(ClusterState cluster, MachinesInProgress machinesInProgress) {
        ClusterSites sites = ClusterSites.of(cluster);
        return View.<Machine>of("machine", Machine::name)
                .column("NAME", Machine::name)
                .column("IPv4", MachineTable::address)
                .column(
                        "MEMORY",
                        machine ->
                                machine.memoryBytes() == 0
                                        ? ""
                                        : Long.toString(machine.memoryBytes() >> 20))
                .droppable("REGION", 2, Machine::region)
                .droppable("IMAGE", 1, Machine::image)
                .column("STATUS", machine -> status(machine, machinesInProgress.find(machine)))
                .tinted(machine -> tint(machine, machinesInProgress.find(machine)))
                .wide("PROVIDER", Machine::provider)
                .wide("SIZE", Machine::size)
                .wide("ID", Machine::id)
                .wide("ACCOUNT", machine -> machine.ssh().user())
                .wide("PORT", machine -> Integer.toString(machine.ssh().port()))
                .wide("SITE", machine -> Site.shown(sites.network(machine).site()))
                .wide("CLUSTER ADDRESS", machine -> sites.network(machine).clusterAddress())
                .data(machine ->
                        data(machine, sites.network(machine), machinesInProgress.find(machine)));
    }

    /// By which it is reached; empty while it has none.
    private static String address(Machine machine) {
        return machine.addresses().isEmpty() ? "" : machine.addresses().getFirst();
    }

    /// The state, with its reason where that is not obvious.
    private static String status(Machine machine, @Nullable Item item) {
        String why = machine.stateReason();
        return MachinePower.word(machine.state())
                + (why == null ? "" : " (" + why + ")")
                + (item == null ? "" : ", " + MachinesInProgress.words(item));
    }

    private static Tint tint(Machine machine, @Nullable Item item) {
        if (item != null) {
            return item.failure() == null ? Tint.NOTICE : Tint.BAD;
        }
        return switch (machine.state()) {
            case ACTIVE -> Tint.GOOD;
            case FAILED -> Tint.BAD;
            case NEW, CHANGING, STOPPED -> Tint.NOTICE;
        };
    }

    private static Map<String, Object> data(
            Machine machine, MachineNetwork network, @Nullable Item item) {
        var data = new LinkedHashMap<String, Object>();
        data.put("name", machine.name());
        data.put("id", machine.id());
        data.put("provider", machine.provider());
        data.put("cluster", machine.cluster());
        data.put("region", machine.region());
        data.put("size", machine.size());
        data.put("memoryBytes", machine.memoryBytes());
        data.put("cpus", machine.cpus());
        data.put("image", machine.image());
        data.put("ipv4", address(machine));
        data.put("addresses", machine.addresses());

        if (!network.equals(MachineNetwork.UNKNOWN)) {
            data.put("site", Site.shown(network.site()));
            data.put("clusterAddress", network.clusterAddress());
            data.put("publicAddress", network.publicAddress());
        }
        data.put("ssh", Map.of("user", machine.ssh().user(), "port", machine.ssh().port()));
        data.put("state", MachinePower.word(machine.state()));
        String why = machine.stateReason();
        if (why != null) {
            data.put("stateReason", why);
        }
        data.put("labels", machine.labels());
        data.put("createdAt", machine.createdAt().toString());
        if (item != null) {
            data.put("stage", item.stage().word());
            Item.Failure failure = item.failure();
            if (failure != null) {
                data.put("failure", failure.reason());
                data.put("retryable", failure.retryable());
            }
        }
        if (!machine.batch().isEmpty()) {
            data.put("batch", machine.batch());
        }
        BigDecimal price = machine.pricePerHour();
        if (price != null) {
            data.put("pricePerHour", price);
        }
        return data;
    }
}
