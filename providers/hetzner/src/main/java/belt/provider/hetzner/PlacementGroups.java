package belt.provider.hetzner;

import belt.core.json.JsonObject;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Assigns the new servers of one plan to placement groups, whose members run on different hosts. Not thread-safe.
final class PlacementGroups {
    private static final int MAX_SERVERS = 10;
    private static final int MAX_GROUPS = 50;

    /// Contains a space, so that it is not the stem of any machine name.
    private static final String MANAGERS = "role manager";

    private final CreateRequest request;
    private final Set<String> notes;

    /// The machine names in each group, by the group's name without the cluster's prefix.
    private final Map<String, List<String>> members = new TreeMap<>();

    private final List<String> managers;
    private final int foreignGroups;
    private final boolean fewWorkers;

    /// @param groups all groups of the project
    /// @param notes receives a warning when managers cannot be separated
    PlacementGroups(
            CreateRequest request,
            List<JsonObject> groups,
            List<Machine> existing,
            Names names,
            Set<String> notes) {
        this.request = request;
        this.notes = notes;
        Map<String, String> byId =
                existing.stream().collect(Collectors.toMap(Machine::id, Machine::name));
        String prefix = names.shared("");
        for (JsonObject group : groups) {
            if (group.text("name").startsWith(prefix)) {
                members.put(
                        group.text("name").substring(prefix.length()),
                        new ArrayList<>(
                                group.list("servers").stream()
                                        .map(id -> byId.getOrDefault(String.valueOf(id), ""))
                                        .toList()));
            }
        }
        this.foreignGroups = groups.size() - members.size();
        this.managers =
                new ArrayList<>(
                        existing.stream()
                                .map(Machine::name)
                                .filter(request.spread()::contains)
                                .toList());
        this.fewWorkers =
                request.names().stream().filter(name -> !request.spread().contains(name)).count()
                        <= MAX_SERVERS;
    }

    /// Managers join the group that has the most managers. Workers of a small order are grouped by the stem of their names.
    Optional<String> assign(String machine) {
        boolean manager = request.spread().contains(machine);
        Optional<String> group =
                (manager
                                ? members.keySet().stream()
                                        .filter(each -> hasRoom(each) && managersIn(each) > 0)
                                        .max(Comparator.comparingLong(this::managersIn))
                                        .or(() -> Optional.of(MANAGERS))
                                : Optional.of(machine.replaceFirst("[-.]?[0-9]+$", ""))
                                        .filter(_ -> fewWorkers))
                        .filter(this::hasRoom);
        if (manager) {
            List<String> apart = group.map(this::membersOf).orElse(List.of());
            List<String> others = managers.stream().filter(each -> !apart.contains(each)).toList();
            if (!others.isEmpty()) {
                notes.add(
                        "manager "
                                + machine
                                + " may share a host with "
                                + String.join(", ", others)
                                + ": they have no placement group in common");
            }
            managers.add(machine);
        }
        group.ifPresent(name -> members.computeIfAbsent(name, _ -> new ArrayList<>()).add(machine));
        return group;
    }

    private List<String> membersOf(String group) {
        return members.getOrDefault(group, List.of());
    }

    private long managersIn(String group) {
        return membersOf(group).stream().filter(request.spread()::contains).count();
    }

    private boolean hasRoom(String group) {
        return members.containsKey(group)
                ? membersOf(group).size() < MAX_SERVERS
                : foreignGroups + members.size() < MAX_GROUPS;
    }
}
