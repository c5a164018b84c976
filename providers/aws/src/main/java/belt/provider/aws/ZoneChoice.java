package belt.provider.aws;

import belt.provider.Batch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Assigns the batches of one region to zones. Managers go where the fewest managers are. Other machines share a zone, since traffic
/// between zones is billed, unless the option `zone` names several. Not thread-safe.
final class ZoneChoice {
    /// Marks the batch of a manager in its resolved values.
    static final String SPREAD = "spread";

    private static final String FALLBACKS = "fallback-subnets";

    private final List<Network.Place> places;
    private final boolean roundRobin;
    private final List<String> managerZones;
    private int turn;

    /// @param managerZones the zone of each existing manager
    ZoneChoice(List<Network.Place> places, AwsSettings settings, List<String> managerZones) {
        this.places = places;
        this.roundRobin = !settings.zones().isEmpty();
        this.managerZones = new ArrayList<>(managerZones);
    }

    /// Adds a subnet to the batch, and the others to try if that zone has no capacity.
    Batch assign(Batch batch) {
        var resolved = new HashMap<>(batch.spec().resolved());
        var order = new ArrayList<>(places);
        if (resolved.containsKey(SPREAD)) {
            order.sort(
                    Comparator.comparingInt(
                            place -> Collections.frequency(managerZones, place.zone())));
            managerZones.add(order.getFirst().zone());
            // The next managers take the zones at the front, so an unused one at the back is the
            // better fallback.
            List<Network.Place> others = order.subList(1, order.size());
            Collections.reverse(others);
            others.sort(
                    Comparator.comparingInt(
                            place -> Collections.frequency(managerZones, place.zone())));
        } else if (roundRobin) {
            Collections.rotate(order, -turn);
            turn++;
        }
        resolved.putAll(order.getFirst().resolved());
        resolved.put(
                FALLBACKS,
                order.stream().skip(1).map(Network.Place::subnet).collect(Collectors.joining(" ")));
        return batch.withSpec(batch.spec().withResolved(resolved));
    }

    /// A warning if the failure of one zone would cost the managers of this region their majority.
    Optional<String> findWarning() {
        return managerZones.stream()
                .filter(zone ->
                        managerZones.size() > 2
                                && 2 * Collections.frequency(managerZones, zone)
                                        >= managerZones.size())
                .findFirst()
                .map(zone ->
                        Collections.frequency(managerZones, zone)
                                + " of "
                                + managerZones.size()
                                + " managers share zone "
                                + zone
                                + "; to survive its failure, use an odd number of managers in three zones (options zone and subnet-id)");
    }

    /// The batch for each of its subnets, in order of preference. Each has its own token, which is the same after a crash.
    static List<Batch> attempts(Batch batch) {
        var attempts = new ArrayList<>(List.of(batch));
        for (String subnet : batch.spec().resolved().getOrDefault(FALLBACKS, "").split(" ")) {
            if (!subnet.isEmpty()) {
                var resolved = new HashMap<>(batch.spec().resolved());
                resolved.put("subnet", subnet);
                attempts.add(
                        new Batch(
                                batch.id(),
                                batch.token() + "-" + attempts.size(),
                                batch.names(),
                                batch.spec().withResolved(resolved),
                                batch.price()));
            }
        }
        return attempts;
    }
}
