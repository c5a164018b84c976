package belt.operations.up;

import belt.client.ResourceClient;
import belt.core.BeltException;
import belt.core.yaml.YamlProblem;
import belt.model.state.FileSettings;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SwarmProblem;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileKeys;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.ProviderType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Refuses edits of the keys that only apply at creation: a machine's `region`, `image`, `os`, `engine: false` and `options`, and the
/// removal of its `size` or of the address pool.
record FixedSettings(
        ClusterFile file, ClusterState cluster, Apis apis, Function<String, ProviderType> types) {
    /// A distribution and its major version, as in `debian-12-x64` or `ubuntu/images/hvm/ubuntu-noble-24.04-amd64`.
    private static final Pattern RELEASE =
            Pattern.compile(
                    "(?:.*/)?(debian|ubuntu|rocky|alma|centos|fedora|alpine)[a-z-]*-([0-9]+).*");

    /// @param has the machine's value
    /// @param wanted the file's value; empty if the key was removed
    record Difference(String key, String has, String wanted) {}

    /// @throws BeltException.InvalidInput if a node or the cluster differs from the file
    void check(CurrentState current) throws InterruptedException {
        if (current.nodes().isEmpty()) {
            return;
        }
        FileSettings stored = read();
        requirePool(stored.cluster(), CreationKeys.of(file.pool()));
        var recorded = new HashMap<String, Map<String, String>>();
        stored.machines()
                .forEach(each -> each.ids().forEach(id -> recorded.put(id, each.settings())));
        for (Member member : members(current.machines())) {
            if (current.nodes().containsKey(member.machine().name())) {
                find(member, Optional.ofNullable(recorded.get(member.machine().id())))
                        .ifPresent(difference -> {
                            throw refusal(member.group(), member.machine().name(), difference);
                        });
            }
        }
    }

    private FileSettings read() throws InterruptedException {
        try {
            return apis.recentManager()
                    .resources()
                    .find(FileSettings.KIND, FileSettings.NAME)
                    .orElse(FileSettings.NONE);
        } catch (BeltException.MissingCredentials _) {
            return FileSettings.NONE; // the role `read`, which only plans
        }
    }

    /// Stores the keys that {@link #check} has accepted, and those of new machines.
    void record() throws InterruptedException {
        if (FolderRole.findRestricted(cluster).isPresent()) {
            return;
        }
        var ids = new LinkedHashMap<Map<String, String>, List<String>>();
        for (Member member :
                members(
                        cluster.inventory().machines().stream()
                                .collect(Collectors.toMap(Machine::name, each -> each)))) {
            ids.computeIfAbsent(member.keys(), _ -> new ArrayList<>()).add(member.machine().id());
        }
        var settings =
                new FileSettings(
                        CreationKeys.of(file.pool()),
                        ids.entrySet().stream()
                                .map(each ->
                                        new FileSettings.Machines(each.getKey(), each.getValue()))
                                .toList());
        ResourceClient resources = apis.recentManager().resources();
        if (!settings.equals(read())) {
            resources.put(FileSettings.KIND, FileSettings.NAME, settings);
        }
    }

    /// @param keys those that the file gives the machine
    record Member(
            ClusterFile.Machines group,
            Machine machine,
            ProviderType type,
            Map<String, String> keys) {}

    /// Autoscaled machines come and go, so an edit applies to the next ones.
    private List<Member> members(Map<String, Machine> machines) {
        Set<String> autoscaled = file.autoscaledNames();
        var members = new ArrayList<Member>();
        for (ClusterFile.Machines group : file.machines()) {
            ProviderType type = types.apply(group.provider());
            for (int i = 0;
                    i < group.names().size() && !autoscaled.contains(group.names().get(i));
                    i++) {
                Machine machine = machines.get(group.names().get(i));
                if (machine != null && machine.provider().equals(group.provider())) {
                    members.add(
                            new Member(
                                    group,
                                    machine,
                                    type,
                                    CreationKeys.of(group, i, type.options())));
                }
            }
        }
        return members;
    }

    /// Other values are compared with the cluster itself, by {@link PoolCheck}.
    private static void requirePool(Map<String, String> recorded, Map<String, String> wanted) {
        recorded.forEach((key, value) -> {
            if (!wanted.containsKey(key)) {
                throw new BeltException.Conflict(
                                SwarmProblem.POOL_FIXED,
                                "the cluster was created with %s: %s, which cannot be removed or changed"
                                        .formatted(key, value))
                        .withDetail("restore the key in the cluster file")
                        .withRemedy("belt help " + SwarmProblem.POOL_FIXED.id());
            }
        });
    }

    /// @param recorded the keys of the last run; empty if it recorded none
    static Optional<Difference> find(Member member, Optional<Map<String, String>> recorded) {
        ClusterFile.Machines group = member.group();
        Machine machine = member.machine();
        boolean engine =
                !MachineLabels.NO_ENGINE.equals(machine.labels().get(MachineLabels.ENGINE));
        if (engine != group.engine()) {
            return Optional.of(
                    new Difference(
                            "engine", String.valueOf(engine), String.valueOf(group.engine())));
        }
        var keys = new TreeSet<>(member.keys().keySet());
        recorded.ifPresent(last -> keys.addAll(last.keySet()));
        return keys.stream().flatMap(key -> find(member, key, recorded).stream()).findFirst();
    }

    private static Optional<Difference> find(
            Member member, String key, Optional<Map<String, String>> recorded) {
        Machine machine = member.machine();
        String usual = CreationKeys.usual(key, member.group(), member.type().options());
        String given = member.keys().getOrDefault(key, "");
        String last = recorded.map(keys -> keys.getOrDefault(key, "")).orElse("");
        String wanted = given.isEmpty() ? usual : given;
        boolean statesDefault =
                last.isEmpty() && wanted.equals(usual) && key.startsWith(CreationKeys.OPTIONS);
        if (wanted.equals(last) || statesDefault || isReported(machine, key, wanted)) {
            return Optional.empty();
        }
        boolean differs =
                switch (key) {
                    // UpPlanner compares the key `size`, but not an option in its place.
                    case "size" -> !member.group().sizeGiven() && recorded.isPresent();
                    // Providers without regions report their own name.
                    case "region" ->
                            !List.of("", machine.provider()).contains(machine.region())
                                    && (recorded.isPresent()
                                            || !member.type().mayPlace(given, machine.region()));
                    // A machine lacks the label if the key was added after a failed setup.
                    case "os" ->
                            recorded.isPresent()
                                    || machine.labels().containsKey(MachineLabels.SYSTEM);
                    case "image" ->
                            recorded.isEmpty()
                                    ? isOtherImage(given, machine)
                                    : findRelease(wanted).isEmpty()
                                            || !findRelease(wanted)
                                                    .equals(findRelease(machine.image()));
                    default -> recorded.isPresent();
                };
        String has =
                switch (last.isEmpty() ? key : "") {
                    case "region" -> machine.region();
                    case "image" -> machine.image();
                    case "os" -> machine.labels().getOrDefault(MachineLabels.SYSTEM, "");
                    default -> last;
                };
        return differs ? Optional.of(new Difference(key, has, given)) : Optional.empty();
    }

    /// An edit may bring the file in line with the machine.
    private static boolean isReported(Machine machine, String key, String value) {
        return switch (key) {
            case "region" -> value.equalsIgnoreCase(machine.region());
            case "image" -> value.equals(machine.image());
            case "size" -> value.equals(machine.size());
            case "options.address" ->
                    machine.addresses().stream()
                            .anyMatch(each ->
                                    value.equals(each)
                                            || value.equals(each + ":" + machine.ssh().port()));
            case "os" -> value.equals(machine.labels().get(MachineLabels.SYSTEM));
            case "options.public-address" -> value.equals(machine.network().publicAddress());
            case "options.cluster-address" -> value.equals(machine.network().clusterAddress());
            case "options.ssh-user" -> value.equals(machine.ssh().user());
            case "options.ssh-port" -> value.equals(String.valueOf(machine.ssh().port()));
            default -> false;
        };
    }

    /// Clouds list an image under other names than they accept, so only names of the same kind are compared.
    private static boolean isOtherImage(String wanted, Machine machine) {
        String has = machine.image();
        if (wanted.isEmpty()
                || has.isEmpty()
                || wanted.equals(has)
                || machine.labels().containsValue(wanted)) {
            return false; // a label names the retired image that the provider has replaced
        }
        Optional<String> one = findRelease(wanted);
        Optional<String> other = findRelease(has);
        return one.isPresent() && other.isPresent()
                ? !one.equals(other)
                : machine.provider().equals(ClusterFileKeys.DEFAULT_PROVIDER)
                        || (wanted + has).matches("[0-9]+");
    }

    private static Optional<String> findRelease(String image) {
        Matcher name = RELEASE.matcher(image.toLowerCase(Locale.ROOT));
        return name.matches() ? Optional.of(name.group(1) + name.group(2)) : Optional.empty();
    }

    private static BeltException refusal(
            ClusterFile.Machines group, String machine, Difference difference) {
        return new BeltException.InvalidInput(
                        YamlProblem.BAD_VALUE,
                        "%s: machine %s was created %s, but the file %s"
                                .formatted(
                                        group.where(),
                                        machine,
                                        difference.has().isEmpty()
                                                ? "without " + difference.key()
                                                : "with "
                                                        + difference.key()
                                                        + ": "
                                                        + difference.has(),
                                        difference.wanted().isEmpty()
                                                ? "no longer sets it"
                                                : "specifies "
                                                        + difference.key()
                                                        + ": "
                                                        + difference.wanted()))
                .withDetail(
                        switch (difference.key()) {
                            case "options.admin-cidr" ->
                                    "this option applies only to a new firewall: keep the old value, and run belt firewall apply --admin-cidr RANGE";
                            case "options.address", "options.public-address" ->
                                    "change the server's address first; see belt help provider-generic";
                            default ->
                                    "machines are never recreated automatically: keep the old value for this machine, and put the new one in an entry with new names";
                        })
                .withRemedy("belt help belt.yaml");
    }
}
