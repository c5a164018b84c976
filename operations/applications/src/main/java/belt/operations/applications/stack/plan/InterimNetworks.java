package belt.operations.applications.stack.plan;

import belt.client.NetworkSummary;
import belt.model.NetworkSpec;
import belt.net.Cidr;
import belt.operations.applications.stack.merge.Reconciler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The networks on which services wait while their own is replaced.
final class InterimNetworks {
    private static final String SUFFIX = "-interim";

    /// The label with the name of the network that it stands in for.
    private static final String MARK = Reconciler.MARKS + "replaces";

    private InterimNetworks() {}

    static Optional<NetworkSummary> find(List<NetworkSummary> networks, String name) {
        return networks.stream().filter(each -> name.equals(each.labels().get(MARK))).findFirst();
    }

    static NetworkSpec specFor(NetworkStep.ReplaceNetwork step, List<NetworkSummary> networks) {
        NetworkSpec before = step.before().spec();
        var labels = new HashMap<>(before.labels());
        labels.put(MARK, before.name());
        NetworkSpec interim =
                before.withoutAllocations().withName(before.name() + SUFFIX).withLabels(labels);
        if (step.spec().ranges().isEmpty()) {
            return interim;
        }
        // The cluster's pool might give it the very subnet that the new network asks for.
        List<Cidr> taken =
                Stream.concat(Stream.of(step.spec()), networks.stream().map(NetworkSummary::spec))
                        .flatMap(spec -> spec.ranges().stream())
                        .flatMap(range -> Cidr.find(range.subnet()).stream())
                        .toList();
        return IntStream.range(0, 32)
                .mapToObj(i -> "198.%d.%d.0/20".formatted(18 + i / 16, i % 16 * 16)) // RFC 2544
                .filter(subnet -> taken.stream().noneMatch(Cidr.parse(subnet)::overlaps))
                .findFirst()
                .map(subnet ->
                        interim.withRanges(
                                List.of(new NetworkSpec.Range(subnet, "", "", Map.of()))))
                .orElse(interim);
    }
}
