package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Addresses of machines for which more than one machine answers. Pure functions.
///
/// @param nodes all examined nodes
/// @param silent the names of the machines that did not answer, by their addresses
record AddressConflicts(List<ExaminedNode> nodes, Map<String, String> silent) {
    List<Finding> findings() {
        var all = new ArrayList<Finding>();
        Map<String, List<ExaminedNode>> witnesses =
                ExaminedNode.byAddress(nodes, AddressConflicts::heldOrSeen);
        for (ExaminedNode owner : nodes) {
            if (owner.advertised().isPresent()) {
                List<ExaminedNode> others =
                        witnesses.getOrDefault(owner.facts().dataPath(), List.of()).stream()
                                .filter(each -> each.facts().site().equals(owner.facts().site()))
                                .toList();
                find(owner.facts().dataPath(), owner.name(), others).ifPresent(all::add);
            }
        }
        silent.forEach((address, name) -> find(address, name, nodes).ifPresent(all::add));
        return all;
    }

    private static Optional<Finding> find(String address, String owner, List<ExaminedNode> site) {
        List<ExaminedNode> holders =
                site.stream().filter(each -> held(each, address).isPresent()).toList();
        var macs = new TreeSet<String>();
        site.forEach(each ->
                macs.addAll(each.ways().report().claims().getOrDefault(address, List.of())));
        // to one node: each may get its answers from a router of its own
        boolean several =
                site.stream()
                        .anyMatch(each ->
                                each.ways()
                                                .report()
                                                .claims()
                                                .getOrDefault(address, List.of())
                                                .size()
                                        > 1);
        holders.forEach(each -> each.ways().report().macs().forEach(macs::remove));
        Optional<ExaminedNode> second =
                holders.stream()
                        .filter(each ->
                                !each.name().equals(owner)
                                        && !each.facts().dataPath().equals(address))
                        .findFirst();
        if (second.isPresent() && (holders.size() > 1 || !macs.isEmpty())) {
            Address own = held(second.get(), address).orElseThrow();
            String seen =
                    second.get().name()
                            + " has "
                            + address
                            + " on "
                            + own.device()
                            + ", which belongs to "
                            + owner;
            Finding mended =
                    Finding.mended(
                            Cause.ADDRESS_CONFLICT,
                            second.get().name(),
                            List.of(seen),
                            List.of("ip address del " + own.address() + " dev " + own.device()));
            return Optional.of(
                    new Finding(
                            mended.cause(),
                            List.of(owner, second.get().name()),
                            mended.evidence(),
                            mended.command(),
                            true));
        }
        // a cloud's router may answer in place of the machine, but not beside it
        return several && !macs.isEmpty()
                ? Optional.of(
                        Finding.of(
                                Cause.ADDRESS_CONFLICT,
                                List.of(owner),
                                "several machines respond at "
                                        + address
                                        + (holders.isEmpty()
                                                ? ": "
                                                : ", in addition to " + owner + ": ")
                                        + String.join(", ", macs)))
                : Optional.empty();
    }

    private static Optional<Address> held(ExaminedNode node, String address) {
        return node.facts().addresses().stream()
                .filter(each -> each.address().startsWith(address + "/"))
                .findFirst();
    }

    private static Stream<String> heldOrSeen(ExaminedNode node) {
        return Stream.concat(
                node.facts().addresses().stream().map(each -> each.address().split("/", 2)[0]),
                node.ways().report().claims().keySet().stream());
    }
}
