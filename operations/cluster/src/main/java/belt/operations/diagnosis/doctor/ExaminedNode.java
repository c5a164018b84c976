package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts;
import belt.client.NetworkFacts.Address;
import belt.client.PathReport;
import belt.net.Cidr;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What a node said.
///
/// @param number in the examination, from 1
/// @param name the machine's
/// @param facts about its kernel
/// @param ahead by how much its clock is ahead of the operator's
/// @param uncertainty of that, in both directions: half of the time that its answer took
/// @param paths what it heard from the others and reached
/// @param ways what became of packets like those of users and tasks
public record ExaminedNode(
        int number,
        String name,
        NetworkFacts facts,
        Duration ahead,
        Duration uncertainty,
        PathReport paths,
        Ways ways) {
    /// The interface that has the advertised address.
    Optional<Address> advertised() {
        return facts.addresses().stream()
                .filter(each -> each.address().startsWith(facts.dataPath() + "/"))
                .findFirst();
    }

    /// Whether an interface's range contains another node's advertised address.
    static boolean isNear(Address address, ExaminedNode other) {
        return Cidr.find(other.facts.dataPath())
                .filter(Cidr.parse(address.address())::contains)
                .isPresent();
    }

    /// Indexes nodes by addresses, in their order.
    static Map<String, List<ExaminedNode>> byAddress(
            List<ExaminedNode> nodes, Function<ExaminedNode, Stream<String>> addresses) {
        var index = new HashMap<String, List<ExaminedNode>>();
        for (ExaminedNode node : nodes) {
            addresses
                    .apply(node)
                    .distinct()
                    .forEach(address ->
                            index.computeIfAbsent(address, _ -> new ArrayList<>()).add(node));
        }
        return index;
    }
}
