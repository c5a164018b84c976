package belt.operations.applications.stack.plan;

import belt.client.NetworkSummary;
import belt.core.StackLabel;
import belt.model.NetworkSpec;
import belt.net.Cidr;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.workspace.plan.Phrase;
import belt.spec.json.SpecCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// The settings of a network that differ from the defaults. They are taken from the spec's encoding, so no field can be left out.
///
/// @param values by their path in the API's form, such as `Options.encrypted`
record NetworkSettings(SortedMap<String, String> values) {
    private static final String SEGMENT = "Options." + NetworkSpec.VNI_OPTION;

    static NetworkSettings of(NetworkSpec spec) {
        var labels = Reconciler.withoutMarks(spec.labels());
        labels.remove(StackLabel.NAME);
        SortedMap<String, String> values =
                SpecCodec.NETWORK.flatten(spec.withLabels(labels).withRanges(List.of()));
        for (NetworkSpec.Range range : spec.ranges()) {
            Cidr.find(range.subnet()).ifPresent(subnet -> add(values, subnet, range));
        }
        return new NetworkSettings(values);
    }

    /// The settings of an existing network. What the cluster has assigned counts only if the new spec asks for it.
    static NetworkSettings of(NetworkSummary network, NetworkSpec wanted) {
        SortedMap<String, String> asked = of(wanted).values;
        NetworkSpec spec = network.spec();
        List<NetworkSpec.Range> ranges =
                spec.ranges().stream()
                        .filter(range ->
                                network.requestedSubnets().contains(range.subnet())
                                        || asked.containsKey("Subnet " + range.subnet()))
                        .toList();
        NetworkSettings settings = of(spec.withRanges(ranges));
        if (!asked.containsKey(SEGMENT)) {
            settings.values.remove(SEGMENT);
        }
        return settings;
    }

    /// Addresses have several spellings, and the cluster fills in the gateway and the range.
    private static void add(Map<String, String> values, Cidr subnet, NetworkSpec.Range range) {
        String path = "Subnet " + subnet;
        values.put(
                path,
                "gateway "
                        + (range.gateway().isEmpty()
                                ? subnet.addressAt(1)
                                : address(range.gateway())));
        if (!range.addresses().isEmpty()) {
            values.put(
                    path + " range",
                    Cidr.find(range.addresses()).map(Cidr::toString).orElse(range.addresses()));
            values.remove(path + " range", subnet.toString());
        }
        range.reserved().forEach((name, each) -> values.put(path + " " + name, address(each)));
    }

    private static String address(String text) {
        return Cidr.find(text).map(each -> each.addressAt(0)).orElse(text);
    }

    /// The settings that the other network lacks, such as `Internal: true`.
    List<String> missingFrom(NetworkSettings other) {
        return except(other).stream().map(each -> each.getKey() + ": " + each.getValue()).toList();
    }

    /// The removed and the added values, a line each.
    List<Phrase> changesTo(NetworkSettings next) {
        var lines = new ArrayList<Phrase>();
        except(next).forEach(each -> lines.add(Phrase.removed(each.getKey(), each.getValue())));
        next.except(this).forEach(each -> lines.add(Phrase.added(each.getKey(), each.getValue())));
        return lines;
    }

    private List<Map.Entry<String, String>> except(NetworkSettings other) {
        return values.entrySet().stream()
                .filter(each -> !other.values.entrySet().contains(each))
                .toList();
    }
}
