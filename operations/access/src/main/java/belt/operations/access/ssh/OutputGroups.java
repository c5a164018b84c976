package belt.operations.access.ssh;

import belt.core.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Collects the outputs of a command on many machines. Of equal ones only one is kept in memory. Thread-safe.
public final class OutputGroups {
    /// What all outputs together may take; belt runs with a heap of 192 MB.
    private static final int BUDGET = 16 * 1024 * 1024;

    private static final int MAX_BYTES = 1024 * 1024;
    private static final int MIN_BYTES = 4 * 1024;

    /// Machines whose commands printed the same and ended the same way.
    ///
    /// @param machines their names, in natural order
    public record Group(List<String> machines, CommandOutput output) {
        public Group {
            machines = List.copyOf(machines);
        }
    }

    /// The first output of a kind, and the machines that have it.
    private record Kept(CommandOutput output, List<String> machines) {}

    private final Map<CommandOutput.Key, Kept> kept = new HashMap<>();

    /// How many bytes of each stream may be kept if a command runs on so many machines.
    public static int limit(int machines) {
        return Math.clamp(BUDGET / Math.max(1, machines) / 2, MIN_BYTES, MAX_BYTES);
    }

    /// Takes the output of a machine.
    ///
    /// @return what it has in common with equal ones
    public CommandOutput.Key add(String machine, CommandOutput output) {
        CommandOutput.Key key = output.key();
        synchronized (this) {
            kept.computeIfAbsent(key, _ -> new Kept(output, new ArrayList<>()))
                    .machines()
                    .add(machine);
        }
        return key;
    }

    /// The groups, the largest first.
    public synchronized List<Group> list() {
        var groups = new ArrayList<Group>();
        for (Kept each : kept.values()) {
            var sorted = new ArrayList<>(each.machines());
            sorted.sort(NaturalOrder.INSTANCE);
            groups.add(new Group(sorted, each.output()));
        }
        groups.sort(
                Comparator.<Group>comparingInt(group -> -group.machines().size())
                        .thenComparing(
                                group -> group.machines().getFirst(), NaturalOrder.INSTANCE));
        return groups;
    }
}
