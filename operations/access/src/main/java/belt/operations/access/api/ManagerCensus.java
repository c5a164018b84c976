package belt.operations.access.api;

import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.api.Apis.Reached;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds all managers when no leader can list them. Every member knows the managers' addresses, so only a few likely machines and those
/// at these addresses are contacted.
///
/// @param reached the machines that responded, the managers first
/// @param skipped the names of the machines that were not contacted
/// @param complete whether every manager's address belongs to a machine, so that no skipped machine is a manager
public record ManagerCensus(List<Reached> reached, Set<String> skipped, boolean complete) {
    static ManagerCensus take(
            ApiCandidates candidates,
            NodePings pings,
            List<Machine> machines,
            List<Reached> earlier)
            throws InterruptedException {
        List<Machine> ordered = candidates.managersFirst(machines);
        int likely = Math.min(ApiCandidates.LIKELY, ordered.size());
        var reached = new ArrayList<>(earlier);
        reached.addAll(pings.answering(ordered.subList(0, likely)));
        List<Machine> rest = ordered.subList(likely, ordered.size());

        Set<String> reported = rest.isEmpty() ? Set.of() : managerHosts(reached);
        var unmatched = new HashSet<>(reported);
        candidates.all().stream().flatMap(ManagerCensus::hosts).forEach(unmatched::remove);
        // A manager that has a new address is among the likely machines only if its name is
        // recorded.
        boolean located =
                !reported.isEmpty() && (unmatched.isEmpty() || candidates.knowsManagers());
        var next = new ArrayList<Machine>();
        var skipped = new HashSet<String>();
        for (Machine machine : rest) {
            if (located && hosts(machine).noneMatch(reported::contains)) {
                skipped.add(machine.name());
            } else {
                next.add(machine);
            }
        }
        reached.addAll(pings.answering(next));
        reached.sort(Comparator.comparingInt(Reached::rank));
        return new ManagerCensus(reached, skipped, unmatched.isEmpty());
    }

    /// Several members are asked, because one that was disconnected has an outdated list.
    private static Set<String> managerHosts(List<Reached> reached) throws InterruptedException {
        List<Fanout.Job<List<String>>> jobs =
                reached.stream()
                        .filter(each -> each.manager() || each.standing().worker())
                        .map(each ->
                                new Fanout.Job<>(
                                        each.machine().name(),
                                        () -> each.client().system().node().managers()))
                        .toList();
        var hosts = new HashSet<String>();
        for (Outcome<List<String>> outcome : new Fanout(ApiCandidates.LIKELY).run(jobs)) {
            if (outcome instanceof Outcome.Done<List<String>>(_, var addresses)) {
                addresses.forEach(each -> hosts.add(each.replaceAll("^\\[|]?:\\d+$", "")));
            }
        }
        return hosts;
    }

    private static Stream<String> hosts(Machine machine) {
        return Stream.concat(
                machine.addresses().stream(),
                Stream.of(machine.network().clusterAddress(), machine.network().publicAddress()));
    }
}
