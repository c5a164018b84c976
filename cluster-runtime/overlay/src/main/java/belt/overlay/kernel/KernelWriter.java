package belt.overlay.kernel;

import belt.core.BeltException;
import belt.overlay.desired.DesiredState;
import belt.overlay.desired.FilterText;
import belt.overlay.desired.KernelEntry;
import belt.overlay.desired.MeshRouting;
import belt.overlay.desired.MeshRules;
import belt.overlay.host.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// Writes entries to the kernel: for each place one run of `ip`, one of `bridge` and one nftables transaction.
final class KernelWriter {
    private final Host host;

    KernelWriter(Host host) {
        this.host = host;
    }

    /// The difference between two states of some places.
    private record Difference(Map<KernelEntry, String> gone, Map<KernelEntry, String> set) {
        Difference() {
            this(new HashMap<>(), new HashMap<>());
        }

        boolean isEmpty() {
            return gone.isEmpty() && set.isEmpty();
        }
    }

    /// Changes the kernel from one state to another.
    ///
    /// @param before the current state
    /// @param after the desired state
    /// @return the places where something failed; their state has to be read again
    Map<String, BeltException> change(
            Map<KernelEntry, String> before, Map<KernelEntry, String> after)
            throws InterruptedException {
        var differences = new TreeMap<String, Difference>();
        before.forEach((kernelEntry, value) -> {
            if (!after.containsKey(kernelEntry)) {
                at(differences, kernelEntry).gone().put(kernelEntry, value);
            }
        });
        after.forEach((kernelEntry, value) -> {
            if (!value.equals(before.get(kernelEntry))) {
                at(differences, kernelEntry).set().put(kernelEntry, value);
            }
        });
        var failed = new HashMap<String, BeltException>();
        for (Map.Entry<String, Difference> each : differences.entrySet()) {
            try {
                write(each.getKey(), each.getValue(), before);
            } catch (BeltException e) {
                failed.put(each.getKey(), e);
            }
        }
        return failed;
    }

    private static Difference at(Map<String, Difference> differences, KernelEntry kernelEntry) {
        return differences.computeIfAbsent(kernelEntry.place(), _ -> new Difference());
    }

    private void write(String place, Difference difference, Map<KernelEntry, String> before)
            throws InterruptedException {
        if (difference.isEmpty()) {
            return;
        }
        var links = new ArrayList<String>();
        var forwarding = new ArrayList<String>();
        difference.gone().keySet().forEach(kernelEntry -> remove(kernelEntry, links, forwarding));
        difference
                .set()
                .forEach((kernelEntry, value) -> set(kernelEntry, value, links, forwarding));
        host.batch(place, "ip", links);
        host.batch(place, "bridge", forwarding);
        String rules = FilterText.transaction(difference.gone(), difference.set(), before);
        if (!rules.isEmpty()) {
            var families = new TreeSet<String>();
            difference.set().keySet().stream()
                    .filter(KernelEntry::isFilter)
                    .forEach(kernelEntry -> families.add(kernelEntry.family()));
            host.filter(place, FilterText.declarations(place, List.copyOf(families)) + rules);
        }
        // last: open connections need it until the rules mark their packets
        host.batch(
                place,
                "ip",
                difference.gone().keySet().stream()
                        .filter(each -> each.kind() == KernelEntry.Kind.MAIN_ROUTE)
                        .map(each -> "route del " + route(each.key(), "main"))
                        .toList());
    }

    private static void remove(
            KernelEntry kernelEntry, List<String> links, List<String> forwarding) {
        String key = kernelEntry.key();
        switch (kernelEntry.kind()) {
            case NEIGHBOUR -> links.add("neigh del " + key + " dev vx0");
            case FORWARDING -> forwarding.add("fdb del " + key + " dev vx0 self");
            case VIRTUAL_ADDRESS ->
                    links.add(
                            key.indexOf(':') < 0
                                    ? "route del local " + key + "/32 dev lo"
                                    : "addr del " + key + "/128 dev br0");
            case ROUTE -> links.add("route del " + route(key, MeshRouting.TABLE));
            case MAIN_ROUTE, MAC, CHAIN, ELEMENT -> {}
        }
    }

    private static void set(
            KernelEntry kernelEntry, String value, List<String> links, List<String> forwarding) {
        String key = kernelEntry.key();
        switch (kernelEntry.kind()) {
            case NEIGHBOUR ->
                    links.add(
                            "neigh replace " + key + " lladdr " + value + " dev vx0 nud permanent");
            case FORWARDING ->
                    forwarding.add(
                            "fdb replace " + key + " dev vx0 dst " + value + " self permanent");
            case VIRTUAL_ADDRESS ->
                    links.add(
                            key.indexOf(':') < 0
                                    ? "route replace local " + key + "/32 dev lo"
                                    : "addr replace " + key + "/128 dev br0 nodad preferred_lft 0");
            case ROUTE -> links.add("route replace " + route(key, MeshRouting.TABLE));
            case MAC -> links.add("link set dev " + key + " address " + value);
            case MAIN_ROUTE, CHAIN, ELEMENT -> {}
        }
    }

    private static String route(String range, String table) {
        String via = MeshRules.ingressAddress(DesiredState.family(range));
        return range + " via " + via + " dev " + MeshRules.NODE_LINK + " table " + table;
    }
}
