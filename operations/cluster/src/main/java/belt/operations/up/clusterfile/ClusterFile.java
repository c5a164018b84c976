package belt.operations.up.clusterfile;

import belt.model.Availability;
import belt.model.ServiceSpec;
import belt.model.kernel.KernelPolicy;
import belt.model.state.ProxySettings;
import belt.operations.applications.stack.merge.Ownership;
import belt.operations.applications.stack.merge.PartialOwnership;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.PoolRequest;
import belt.operations.workspace.invocation.ProjectSettings;
import belt.provision.system.SystemRelease;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a cluster's file asks for. `docs/reference/belt-yaml.md` describes every key.
///
/// @param name the cluster's name
/// @param machines groups of machines, in the file's order
/// @param services services, in the file's order
/// @param compose paths of compose files that describe the application; each is laid over those before it
/// @param project the directory of a Compose project, instead of stack files
/// @param pool where the subnets of networks come from
/// @param rules those of its machines whose number changes
/// @param source how it came about
public record ClusterFile(
        String name,
        List<Machines> machines,
        List<Service> services,
        List<String> compose,
        Optional<String> project,
        ProxySettings proxy,
        Optional<KernelPolicy> kernel,
        PoolRequest pool,
        GroupRules rules,
        List<AlertEntry> alerts,
        Optional<DnsEntry> dns,
        Source source) {
    public ClusterFile {
        alerts = List.copyOf(alerts);
        machines = List.copyOf(machines);
        services = List.copyOf(services);
        compose = List.copyOf(compose);
    }

    /// How many managers all groups make together.
    public long managers() {
        return machines.stream()
                .filter(Machines::manager)
                .mapToLong(group -> group.names().size())
                .sum();
    }

    /// The same with as many machines of each {@link Group} as `belt up` is to have.
    ///
    /// @param existing names of machines
    public ClusterFile sized(Set<String> existing) {
        return withGroups(group -> group.namesAmong(existing));
    }

    /// The same with each {@link Group} at its `max`.
    public ClusterFile largest() {
        return withGroups(group -> group.machines().names().subList(0, group.max()));
    }

    private ClusterFile withGroups(Function<Group, List<String>> names) {
        Set<String> autoscaled = autoscaledNames();
        Stream<Machines> groups =
                rules.groups().stream()
                        .map(group ->
                                group.machines()
                                        .with(names.apply(group), group.machines().options()))
                        .filter(group -> !group.names().isEmpty());
        return new ClusterFile(
                name,
                Stream.concat(
                                machines.stream()
                                        .filter(each ->
                                                !autoscaled.contains(each.names().getFirst())),
                                groups)
                        .toList(),
                services,
                compose,
                project,
                proxy,
                kernel,
                pool,
                rules,
                alerts,
                dns,
                source);
    }

    /// The names that the machines of a {@link Group} can have.
    public Set<String> autoscaledNames() {
        return rules.groups().stream()
                .flatMap(group -> group.machines().names().stream())
                .collect(Collectors.toSet());
    }

    /// @param project what the file says about its Compose project
    /// @param credentials looks up the variables that hold the credentials under `dns` and `alerts`
    /// @param templated whether the file's text alone does not determine its meaning
    public record Source(
            ProjectSettings project,
            Function<String, Optional<String>> credentials,
            RenderedFile rendered,
            boolean templated) {}

    /// All machine names, in the file's order.
    public List<String> names() {
        return machines.stream().flatMap(group -> group.names().stream()).toList();
    }

    /// A group of like machines.
    ///
    /// @param names expanded names
    /// @param manager whether they become managers
    /// @param roleGiven whether the file names the role; workers need not be named
    /// @param provider the provider's name
    /// @param size in the provider's spelling
    /// @param sizeGiven whether the file has the key `size`; a default applies only to new machines
    /// @param region empty = the provider's default
    /// @param image empty = the provider's default
    /// @param system whose packages they use; empty for what they say of themselves
    /// @param engine whether they get a container engine
    /// @param engineOptions as {@link belt.provision.EngineOptions#text}; empty for none
    /// @param availability empty if the file does not set it
    /// @param labels node labels
    /// @param options more options of the provider
    /// @param where the place in the file, for messages
    /// @param spread the names of all managers of the file, in a group that is about to be ordered
    public record Machines(
            List<String> names,
            boolean manager,
            boolean roleGiven,
            String provider,
            String size,
            boolean sizeGiven,
            String region,
            String image,
            Optional<SystemRelease> system,
            boolean engine,
            String engineOptions,
            Optional<Availability> availability,
            Map<String, String> labels,
            Map<String, String> options,
            String where,
            Set<String> spread) {
        public Machines {
            names = List.copyOf(names);
            labels = Map.copyOf(labels);
            options = Map.copyOf(options);
        }

        public Machines(
                List<String> names,
                boolean manager,
                boolean roleGiven,
                String provider,
                String size,
                boolean sizeGiven,
                String region,
                String image,
                Optional<SystemRelease> system,
                boolean engine,
                String engineOptions,
                Optional<Availability> availability,
                Map<String, String> labels,
                Map<String, String> options,
                String where) {
            this(
                    names,
                    manager,
                    roleGiven,
                    provider,
                    size,
                    sizeGiven,
                    region,
                    image,
                    system,
                    engine,
                    engineOptions,
                    availability,
                    labels,
                    options,
                    where,
                    Set.of());
        }

        /// Whether the file lets them receive new tasks.
        public boolean schedulable() {
            return availability.orElse(Availability.ACTIVE) == Availability.ACTIVE;
        }

        /// The labels that their provider keeps.
        public Map<String, String> machineLabels() {
            var kept = new HashMap<String, String>();
            if (!engine) {
                kept.put(MachineLabels.ENGINE, MachineLabels.NO_ENGINE);
            }
            system.ifPresent(release -> kept.put(MachineLabels.SYSTEM, release.text()));
            return kept;
        }

        public Machines withSpread(Set<String> managers) {
            return new Machines(
                    names,
                    manager,
                    roleGiven,
                    provider,
                    size,
                    sizeGiven,
                    region,
                    image,
                    system,
                    engine,
                    engineOptions,
                    availability,
                    labels,
                    options,
                    where,
                    Set.copyOf(managers));
        }

        /// As many machines as these names, of the same kind.
        public Machines with(List<String> others, Map<String, String> theirOptions) {
            return new Machines(
                    others,
                    manager,
                    roleGiven,
                    provider,
                    size,
                    sizeGiven,
                    region,
                    image,
                    system,
                    engine,
                    engineOptions,
                    availability,
                    labels,
                    theirOptions,
                    where,
                    spread);
        }
    }

    /// A service, with details that only the file has.
    ///
    /// @param wanted the service; of keys that are missing the default
    /// @param given the file's short keys, and the {@link belt.spec.ServiceField#key} of each field that it sets with those of compose
    /// @param where the place in the file, for messages
    public record Service(ServiceSpec wanted, Set<String> given, String where) {
        public Service {
            given = Set.copyOf(given);
        }

        public String name() {
            return wanted.name();
        }

        public Ownership ownership() {
            return new PartialOwnership(Map.of(name(), given));
        }
    }
}
