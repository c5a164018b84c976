package belt.playbooks.inventory;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.NodePattern;
import belt.core.yaml.Place;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.task.Keywords;
import belt.playbooks.yaml.AnsibleYaml;
import belt.playbooks.yaml.Vault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads Ansible's inventories, as INI, as YAML, or from a program.
public final class InventoryFile {
    private final Map<String, Map<String, @Nullable Object>> hosts = new LinkedHashMap<>();
    private final Map<String, Inventory.Group> groups = new LinkedHashMap<>();
    private final Map<String, @Nullable Object> vars = new LinkedHashMap<>();

    private InventoryFile() {}

    /// @throws BeltException.NotFound if there is no such file
    /// @throws BeltException.InvalidInput with line and column of what is wrong
    public static Inventory read(Path file) {
        try {
            return parse(file.toString(), Vault.read(file), file.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /// The same for a file that may be a program.
    ///
    /// @param environment variables for that
    public static Inventory read(Path file, Map<String, String> environment)
            throws InterruptedException {
        try {
            if (!InventoryProgram.isOne(file)) {
                return read(file);
            }
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        var read = new InventoryFile();
        new InventoryProgram(file, environment).read(read);
        return new Inventory(
                read.hosts,
                read.groups,
                read.vars,
                Optional.ofNullable(file.toAbsolutePath().getParent()));
    }

    private static BeltException unreadable(Path file, IOException e) {
        return new BeltException.NotFound(
                PlaybookProblem.UNREADABLE,
                "cannot read the inventory " + file + ": " + FileFailure.reason(e),
                e);
    }

    /// @param name the file's name: one that ends with `.yml` or `.yaml` is YAML
    static Inventory parse(String name, String text, @Nullable Path folder) {
        var file = new InventoryFile();
        if (name.matches(".*\\.(ya?ml|json)")) {
            file.yaml(Keywords.mapping(AnsibleYaml.read(name, text), "an inventory"));
        } else {
            new InventoryIni(name, file).read(text);
        }
        return new Inventory(file.hosts, file.groups, file.vars, Optional.ofNullable(folder));
    }

    private void yaml(Mapping inventory) {
        for (YamlNode.Pair pair : inventory.pairs()) {
            yamlGroup(pair.name(), pair.value());
        }
    }

    private void yamlGroup(String name, YamlNode yaml) {
        Inventory.Group group = group(name);
        if (yaml.isNull()) {
            return;
        }
        Mapping content = Keywords.mapping(yaml, "a group");
        Keywords.check(content, Set.of("hosts", "children", "vars"), Set.of(), "a group");
        YamlNode members = content.get("hosts");
        if (members != null && !members.isNull()) {
            for (YamlNode.Pair pair : Keywords.mapping(members, "hosts").pairs()) {
                for (String host : names(pair.name(), pair.key().place())) {
                    host(host).putAll(Keywords.vars(pair.value(), host));
                    group.hosts().add(host);
                }
            }
        }
        YamlNode children = content.get("children");
        if (children != null && !children.isNull()) {
            for (YamlNode.Pair pair : Keywords.mapping(children, "children").pairs()) {
                group.children().add(pair.name());
                yamlGroup(pair.name(), pair.value());
            }
        }
        group.vars().putAll(Keywords.vars(content.get("vars"), "vars"));
    }

    /// Ansible's ranges are those of belt, `web[01:10]`.
    static List<String> names(String pattern, Place place) {
        try {
            return NodePattern.expand(pattern);
        } catch (BeltException e) {
            throw place.wrong(PlaybookProblem.FORM, String.valueOf(e.getMessage()));
        }
    }

    Map<String, @Nullable Object> host(String name) {
        return hosts.computeIfAbsent(name, _ -> new LinkedHashMap<>());
    }

    /// `all` is no group of its own: its variables are those of every node.
    Inventory.Group group(String name) {
        return name.equals("all") || name.equals("ungrouped")
                ? new Inventory.Group(
                        new LinkedHashSet<>(),
                        new LinkedHashSet<>(),
                        name.equals("all") ? vars : new LinkedHashMap<>())
                : groups.computeIfAbsent(name, _ -> Inventory.Group.empty());
    }

    boolean hasGroup(String name) {
        return groups.containsKey(name);
    }
}
