package belt.playbooks.inventory;

import belt.playbooks.task.Inherited;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Nodes with their groups and variables, as Ansible's inventories hold them.
///
/// @param hosts every node's own variables, by name, in the file's order
/// @param groups by name, without `all`, which has every node
/// @param vars the variables of `all`
/// @param folder of the file, where `group_vars` and `host_vars` are looked for; empty without a file
public record Inventory(
        Map<String, Map<String, @Nullable Object>> hosts,
        Map<String, Group> groups,
        Map<String, @Nullable Object> vars,
        Optional<Path> folder) {
    /// @param hosts the nodes that it names itself
    /// @param children groups whose nodes belong to it, too
    public record Group(
            Set<String> hosts, Set<String> children, Map<String, @Nullable Object> vars) {
        static Group empty() {
            return new Group(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashMap<>());
        }
    }

    /// Nodes without groups and variables.
    public static Inventory of(Collection<String> nodes) {
        Map<String, Map<String, @Nullable Object>> hosts = new LinkedHashMap<>();
        nodes.forEach(node -> hosts.put(node, Map.of()));
        return new Inventory(hosts, Map.of(), Map.of(), Optional.empty());
    }

    /// The same groups and variables for these nodes only, also for those that it does not name.
    public Inventory with(Collection<String> nodes) {
        Map<String, Map<String, @Nullable Object>> chosen = new LinkedHashMap<>();
        nodes.forEach(node -> chosen.put(node, hosts.getOrDefault(node, Map.of())));
        return new Inventory(chosen, groups, vars, folder);
    }

    /// The nodes that a pattern means, as a play's `hosts` has it.
    ///
    /// @throws belt.core.BeltException.InvalidInput if a range in it is none
    public List<String> matching(String pattern) {
        return HostPattern.of(pattern).matching(this);
    }

    /// Whether a pattern names the operator's machine, `localhost`.
    public static boolean namesOperator(String pattern) {
        return HostPattern.of(pattern).namesOperator();
    }

    /// The same with these nodes, which it may not name.
    public Inventory including(Collection<String> nodes) {
        Map<String, Map<String, @Nullable Object>> all = new LinkedHashMap<>(hosts);
        nodes.forEach(node -> all.putIfAbsent(node, Map.of()));
        return new Inventory(all, groups, vars, folder);
    }

    /// The same with a host in further groups and with further variables; the host and the groups may be new.
    public Inventory adding(
            String host, List<String> toGroups, Map<String, @Nullable Object> more) {
        Map<String, Map<String, @Nullable Object>> allHosts = new LinkedHashMap<>(hosts);
        allHosts.put(host, Inherited.merged(hosts.getOrDefault(host, Map.of()), more));
        Map<String, Group> allGroups = new LinkedHashMap<>(groups);
        for (String name : toGroups) {
            Group group = groups.getOrDefault(name, Group.empty());
            var members = new LinkedHashSet<>(group.hosts());
            members.add(host);
            allGroups.put(name, new Group(members, group.children(), group.vars()));
        }
        allGroups.keySet().removeAll(Set.of("all", ""));
        return new Inventory(allHosts, allGroups, vars, folder);
    }

    /// The nodes of a group and of those below it, in the order in which they name them. Empty if there is no such group.
    public List<String> members(String group) {
        return listed(group).stream().filter(hosts::containsKey).toList();
    }

    /// The same with those that were not chosen.
    List<String> listed(String group) {
        if (group.equals("all")) {
            return List.copyOf(hosts.keySet());
        }
        if (group.equals("ungrouped")) {
            var ungrouped = new LinkedHashSet<>(hosts.keySet());
            groups.values().forEach(each -> each.hosts().forEach(ungrouped::remove));
            return List.copyOf(ungrouped);
        }
        var found = new LinkedHashSet<String>();
        collect(group, found, new LinkedHashSet<>());
        return List.copyOf(found);
    }

    private void collect(String name, Set<String> hostsFound, Set<String> seen) {
        Group group = groups.get(name);
        if (group != null && seen.add(name)) {
            hostsFound.addAll(group.hosts());
            group.children().forEach(child -> collect(child, hostsFound, seen));
        }
    }

    /// The groups of a node, outer ones first, so that the variables of inner ones win.
    public List<String> groupsOf(String host) {
        var found = new ArrayList<String>();
        for (String group : groups.keySet()) {
            if (contains(group, host, new LinkedHashSet<>())) {
                found.add(group);
            }
        }
        found.sort(
                Comparator.comparingInt(this::depth)
                        .thenComparingLong(this::priority)
                        .thenComparing(Comparator.naturalOrder()));
        return found;
    }

    private boolean contains(String name, String host, Set<String> seen) {
        Group group = groups.get(name);
        return group != null
                && seen.add(name)
                && (group.hosts().contains(host)
                        || group.children().stream()
                                .anyMatch(child -> contains(child, host, seen)));
    }

    private long priority(String group) {
        Group known = groups.get(group);
        String text =
                String.valueOf(known == null ? null : known.vars().get("ansible_group_priority"));
        return text.matches("-?\\d{1,9}") ? Long.parseLong(text) : 1;
    }

    private int depth(String group) {
        return 1
                + groups.entrySet().stream()
                        .filter(each -> each.getValue().children().contains(group))
                        .mapToInt(each -> depth(each.getKey()))
                        .max()
                        .orElse(0);
    }
}
