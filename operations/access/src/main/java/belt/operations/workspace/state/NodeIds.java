package belt.operations.workspace.state;

import belt.provider.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The id of the node that each machine became, as lines of the form `MACHINE-ID NAME NODE-ID`. The last line of a machine counts.
///
/// The lines are appended, so commands that do not hold the cluster's lock can record them.
public final class NodeIds {
    static final String FILE = "became-nodes";

    private final Path file;
    private final Access access;

    NodeIds(Path file, Access access) {
        this.file = file;
        this.access = access;
    }

    /// The recorded node ids of these machines, by machine name.
    public Map<String, String> of(Collection<Machine> machines) {
        var recorded = new HashMap<String, String>();
        for (String line : lines()) {
            String key = keyOf(line);
            recorded.put(key, line.substring(key.length()));
        }
        var ids = new HashMap<String, String>();
        for (Machine machine : machines) {
            String id = recorded.get(keyOf(machine));
            if (id != null) {
                ids.put(machine.name(), id);
            }
        }
        return ids;
    }

    /// Does nothing in a folder without write permission: the nodes are then found by name and address.
    public void record(Map<Machine, String> ids) {
        Map<String, String> known = of(ids.keySet());
        var text = new StringBuilder();
        ids.forEach((machine, id) -> {
            if (!id.isEmpty() && !id.equals(known.get(machine.name()))) {
                text.append(keyOf(machine)).append(id).append('\n');
            }
        });
        if (!text.isEmpty()
                && Files.isWritable(Files.exists(file) ? file : StateFiles.folderOf(file))) {
            StateFiles.appendLines(access, file, text.toString());
        }
    }

    /// Forgets all other machines. The caller holds the cluster's lock.
    void retain(Collection<Machine> machines) {
        Set<String> keys = machines.stream().map(NodeIds::keyOf).collect(Collectors.toSet());
        List<String> all = lines();
        List<String> kept =
                all.stream()
                        .filter(line -> keyOf(line).isEmpty() || keys.contains(keyOf(line)))
                        .toList();
        if (kept.size() < all.size()) {
            StateFiles.write(
                    access,
                    file,
                    kept.stream().map(line -> line + "\n").collect(Collectors.joining()),
                    StateFiles.PLAIN_FILE);
        }
    }

    private List<String> lines() {
        return StateFiles.read(file).orElse("").lines().toList();
    }

    private static String keyOf(Machine machine) {
        return machine.id() + " " + machine.name() + " ";
    }

    /// Empty for a line without a node id.
    private static String keyOf(String line) {
        return line.substring(0, line.lastIndexOf(' ') + 1);
    }
}
