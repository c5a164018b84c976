package belt.playbooks.inventory;

import belt.core.yaml.Place;
import belt.playbooks.task.Keywords;
import belt.playbooks.yaml.AnsibleYaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The variables of nodes and groups in the folders `group_vars` and `host_vars`. Each file is read once. Not
/// thread-safe.
public final class FolderVars {
    private final List<Path> folders;
    private final Map<Path, Map<String, @Nullable Object>> known = new HashMap<>();

    /// @param folders with those two: that of the inventory, then that of the playbook, which wins
    public FolderVars(List<Path> folders) {
        this.folders = folders;
    }

    /// All variables of a node that come from the inventory and these folders: `all`, its groups from the outermost to
    /// the innermost, then its own.
    public Map<String, @Nullable Object> of(String host, Inventory inventory) {
        Map<String, @Nullable Object> vars = new LinkedHashMap<>(inventory.vars());
        vars.putAll(read("group_vars", "all"));
        List<String> groups = inventory.groupsOf(host);
        for (String group : groups) {
            Inventory.Group known = inventory.groups().get(group);
            if (known != null) {
                vars.putAll(known.vars());
            }
        }
        groups.forEach(group -> vars.putAll(read("group_vars", group)));
        vars.putAll(inventory.hosts().getOrDefault(host, Map.of()));
        vars.putAll(read("host_vars", host));
        return vars;
    }

    private Map<String, @Nullable Object> read(String kind, String name) {
        Map<String, @Nullable Object> vars = new LinkedHashMap<>();
        for (Path folder : folders) {
            for (String end : List.of("", ".yml", ".yaml", ".json")) {
                Path path = folder.resolve(kind).resolve(name + end);
                if (Files.isDirectory(path) && end.isEmpty()) {
                    files(path).forEach(file -> vars.putAll(read(file)));
                } else if (Files.isRegularFile(path)) {
                    vars.putAll(read(path));
                    break;
                }
            }
        }
        return vars;
    }

    /// The files of a folder and of those below it, by name; hidden ones and copies of editors do not count.
    private static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.getFileName().toString().matches("[^.].*\\.ya?ml|[^.~]+"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, @Nullable Object> read(Path file) {
        return known.computeIfAbsent(
                file,
                path -> {
                    var start = new Place(path.toString(), 1, 1);
                    return Keywords.vars(AnsibleYaml.readFile(path, start), path.toString());
                });
    }
}
