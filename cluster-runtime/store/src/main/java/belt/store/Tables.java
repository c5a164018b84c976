package belt.store;

import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.FileKind;
import belt.model.JoinTicket;
import belt.model.LocalVolume;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.PastChange;
import belt.model.ResourceType;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The tables and their indexes, kept consistent. Not thread-safe: {@link Store} guards them.
final class Tables implements View {
    /// All managers must keep the same number of them.
    private static final int KEPT_CHANGES = 200;

    record SpecKey(ServiceId service, long version) {}

    private @Nullable Cluster cluster;
    private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    private final Map<Long, NodeId> nodeNumbers = new HashMap<>();
    private final Map<NodeId, Node> managers = new LinkedHashMap<>();
    private final Map<ServiceId, Service> services = new LinkedHashMap<>();
    private final Map<String, ServiceId> serviceNames = new HashMap<>();
    private final Map<SpecKey, ServiceSpec> specs = new LinkedHashMap<>();
    private final Map<SpecKey, Integer> specUsers = new HashMap<>();
    // old specs that only the leader's soft tasks still use: no other manager has them
    private final Map<SpecKey, ServiceSpec> softSpecs = new HashMap<>();
    private final Map<SpecKey, Integer> softSpecUsers = new HashMap<>();
    private final StoredTasks tasks = new StoredTasks();
    private final Map<String, JoinTicket> tickets = new LinkedHashMap<>();
    private final Map<String, VolumeClaim> claims = new TreeMap<>();
    private final StoredResources resources = new StoredResources();
    private final Map<String, StoredFile> files = new LinkedHashMap<>();
    private final Map<String, Network> networks = new LinkedHashMap<>();
    private final Map<String, String> networkNames = new HashMap<>();
    private final Map<String, AttachedContainer> attached = new LinkedHashMap<>();
    private final Deque<PastChange> history = new ArrayDeque<>();
    private final AddressIndex addresses = new AddressIndex();
    private @Nullable String ingress;
    long version;
    long nextNodeNumber = 1;
    long nextTaskNumber = 1;

    void put(Cluster value) {
        cluster = value;
    }

    void put(Node node) {
        nodes.put(node.id(), node);
        nodeNumbers.put(node.number(), node.id());
        if (node.role() == Role.MANAGER || node.manager() != null) {
            managers.put(node.id(), node);
        } else {
            managers.remove(node.id());
        }
    }

    void remove(Node node) {
        nodes.remove(node.id());
        nodeNumbers.remove(node.number());
        managers.remove(node.id());
    }

    void put(Service service) {
        Service before = services.put(service.id(), service);
        if (before != null) {
            serviceNames.remove(nameKey(before.spec().name()));
        }
        serviceNames.put(nameKey(service.spec().name()), service.id());
        hold(before == null ? List.of() : before.virtualAddresses(), service.virtualAddresses());
        specs.put(new SpecKey(service.id(), service.specVersion()), service.spec());
        if (service.previousSpec() != null) {
            specs.put(
                    new SpecKey(service.id(), service.previousSpecVersion()),
                    service.previousSpec());
        }
        if (before != null) {
            dropUnusedSpec(before.id(), before.specVersion());
            dropUnusedSpec(before.id(), before.previousSpecVersion());
        }
    }

    void putSpec(ServiceId id, long specVersion, ServiceSpec spec) {
        specs.put(new SpecKey(id, specVersion), spec);
    }

    void remove(Service service) {
        services.remove(service.id());
        serviceNames.remove(nameKey(service.spec().name()));
        hold(service.virtualAddresses(), List.of());
        dropUnusedSpec(service.id(), service.specVersion());
        dropUnusedSpec(service.id(), service.previousSpecVersion());
    }

    private static String nameKey(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    private void dropUnusedSpec(ServiceId id, long specVersion) {
        Service service = services.get(id);
        boolean current =
                service != null
                        && (service.specVersion() == specVersion
                                || service.previousSpecVersion() == specVersion);
        var key = new SpecKey(id, specVersion);
        if (!current && !specUsers.containsKey(key)) {
            ServiceSpec dropped = specs.remove(key);
            if (dropped != null && softSpecUsers.containsKey(key)) {
                softSpecs.put(key, dropped);
            }
        }
    }

    private static SpecKey specKey(Task task) {
        return new SpecKey(task.serviceId(), task.specVersion());
    }

    private Map<SpecKey, Integer> users(Task task) {
        return task.number() == 0 ? softSpecUsers : specUsers;
    }

    private void useSpec(Task task) {
        users(task).merge(specKey(task), 1, Integer::sum);
    }

    private void releaseSpec(Task task) {
        SpecKey key = specKey(task);
        if (users(task).computeIfPresent(key, (_, users) -> users == 1 ? null : users - 1)
                != null) {
            return;
        }
        if (!softSpecUsers.containsKey(key)) {
            softSpecs.remove(key);
        }
        dropUnusedSpec(task.serviceId(), task.specVersion());
    }

    void put(Task task) {
        Task before = tasks.put(task);
        hold(before == null ? List.of() : held(before), held(task));
        boolean sameUse =
                before != null
                        && (before.number() == 0) == (task.number() == 0)
                        && before.specVersion() == task.specVersion()
                        && before.serviceId().equals(task.serviceId());
        if (!sameUse) {
            useSpec(task);
        }
        if (before != null && !sameUse) {
            releaseSpec(before);
        }
    }

    void remove(Task task) {
        tasks.remove(task);
        hold(held(task), List.of());
        releaseSpec(task);
    }

    /// The addresses that a task holds: none once it has ended.
    private static List<NetworkAttachment> held(Task task) {
        return task.attachments().isEmpty() || task.state().terminal()
                ? List.of()
                : task.attachments();
    }

    private void hold(List<NetworkAttachment> before, List<NetworkAttachment> after) {
        if (!before.equals(after)) {
            addresses.release(before);
            addresses.take(after);
        }
    }

    void put(VolumeClaim claim) {
        claims.put(claim.volume(), claim);
    }

    void removeClaim(String volume) {
        claims.remove(volume);
    }

    void put(JoinTicket ticket) {
        tickets.put(ticket.id(), ticket);
    }

    void removeTicket(String id) {
        tickets.remove(id);
    }

    void put(StoredFile file) {
        files.put(file.id(), file);
    }

    void removeFile(String id) {
        files.remove(id);
    }

    void add(Network network) {
        replace(network);
        addresses.put(network);
        // a network recreated with the same id: tasks that are still stopping may have addresses on
        // the old one
        services.values().forEach(each -> addresses.take(each.virtualAddresses()));
        tasks.all().forEach(each -> addresses.take(held(each)));
        attached.values().forEach(each -> addresses.take(List.of(each.attachment())));
    }

    /// Stores another version of a network, with the same subnets.
    void replace(Network network) {
        Network before = networks.put(network.id(), network);
        if (before != null) {
            networkNames.remove(nameKey(before.spec().name()));
        }
        networkNames.put(nameKey(network.spec().name()), network.id());
        if (network.spec().ingress()) {
            ingress = network.id();
        }
    }

    void remove(Network network) {
        networks.remove(network.id());
        networkNames.remove(nameKey(network.spec().name()));
        addresses.remove(network.id());
        if (network.id().equals(ingress)) {
            ingress = null;
        }
    }

    void put(AttachedContainer container) {
        AttachedContainer before = attached.put(container.id(), container);
        hold(
                before == null ? List.of() : List.of(before.attachment()),
                List.of(container.attachment()));
    }

    void remove(AttachedContainer container) {
        attached.remove(container.id());
        hold(List.of(container.attachment()), List.of());
    }

    /// Adds a change that is made now. The oldest one makes room for it.
    void add(PastChange change, Instant at) {
        long last = history.isEmpty() ? 0 : history.getLast().number();
        add(change.stored(last + 1, at));
        if (history.size() > KEPT_CHANGES) {
            history.remove();
        }
    }

    void add(PastChange change) {
        history.add(change);
    }

    @Override
    public Collection<PastChange> history() {
        return Collections.unmodifiableCollection(history);
    }

    /// Lists the objects, which are immutable, so that empty tables can be filled with them while these change.
    Consumer<Tables> capture(List<Task> someTasks) {
        long[] counters = {version, nextNodeNumber, nextTaskNumber};
        Cluster itsCluster = cluster;
        List<Node> itsNodes = List.copyOf(nodes.values());
        List<Network> itsNetworks = List.copyOf(networks.values());
        List<Service> itsServices = List.copyOf(services.values());
        var itsSpecs = new HashMap<>(specs);
        itsSpecs.putAll(softSpecs);
        List<StoredFile> itsFiles = List.copyOf(files.values());
        List<VolumeClaim> itsClaims = List.copyOf(claims.values());
        List<StoredResource> itsResources = resources.all();
        return copy -> {
            copy.version = counters[0];
            copy.nextNodeNumber = counters[1];
            copy.nextTaskNumber = counters[2];
            copy.cluster = itsCluster;
            itsNodes.forEach(copy::put);
            itsNetworks.forEach(copy::add);
            itsServices.forEach(copy::put);
            copy.specs.putAll(itsSpecs);
            someTasks.forEach(copy::put);
            itsFiles.forEach(copy::put);
            itsClaims.forEach(copy::put);
            itsResources.forEach(copy.resources::load);
        };
    }

    AddressIndex addresses() {
        return addresses;
    }

    Map<SpecKey, ServiceSpec> specs() {
        return specs;
    }

    @Override
    public @Nullable Cluster cluster() {
        return cluster;
    }

    @Override
    public Collection<Node> nodes() {
        return Collections.unmodifiableCollection(nodes.values());
    }

    @Override
    public Collection<Node> managers() {
        return Collections.unmodifiableCollection(managers.values());
    }

    @Override
    public Optional<Node> node(NodeId id) {
        return Optional.ofNullable(nodes.get(id));
    }

    @Override
    public long removedNodes() {
        return nextNodeNumber - 1 - nodes.size();
    }

    @Override
    public Optional<Node> nodeByNumber(long number) {
        return Optional.ofNullable(nodeNumbers.get(number)).flatMap(this::node);
    }

    @Override
    public Collection<Service> services() {
        return Collections.unmodifiableCollection(services.values());
    }

    @Override
    public Optional<Service> service(ServiceId id) {
        return Optional.ofNullable(services.get(id));
    }

    @Override
    public Optional<Service> serviceByName(String name) {
        return Optional.ofNullable(serviceNames.get(nameKey(name))).flatMap(this::service);
    }

    /// The spec if every manager has it.
    Optional<ServiceSpec> replicatedSpec(ServiceId id, long specVersion) {
        return Optional.ofNullable(specs.get(new SpecKey(id, specVersion)));
    }

    @Override
    public Optional<ServiceSpec> spec(ServiceId id, long specVersion) {
        return replicatedSpec(id, specVersion)
                .or(() -> Optional.ofNullable(softSpecs.get(new SpecKey(id, specVersion))));
    }

    @Override
    public Collection<Task> tasks() {
        return tasks.all();
    }

    @Override
    public Optional<Task> task(TaskId id) {
        return Optional.ofNullable(tasks.find(id));
    }

    @Override
    public Optional<Task> taskByNumber(long number) {
        return Optional.ofNullable(tasks.find(number));
    }

    @Override
    public Collection<Task> tasksOf(ServiceId service) {
        return tasks.of(service);
    }

    @Override
    public Collection<Task> tasksOn(NodeId node) {
        return tasks.on(node);
    }

    @Override
    public int count(TaskState state) {
        return tasks.count(state);
    }

    @Override
    public int countOf(ServiceId service, TaskState state) {
        return tasks.count(service, state);
    }

    @Override
    public int countOn(NodeId node, TaskState state) {
        return tasks.count(node, state);
    }

    /// The replicated tasks, by their numbers.
    List<Task> numberedTasks() {
        return tasks.numbered();
    }

    @Override
    public Collection<VolumeClaim> claims() {
        return Collections.unmodifiableCollection(claims.values());
    }

    @Override
    public Optional<VolumeClaim> claim(String volume) {
        return Optional.ofNullable(claims.get(volume));
    }

    @Override
    public List<StoredResource> sealedResources() {
        return resources.all().stream().filter(each -> each.sealed().length() > 0).toList();
    }

    @Override
    public Map<NodeId, LocalVolume> copies(String volume) {
        return resources.copies(volume);
    }

    StoredResources resources() {
        return resources;
    }

    @Override
    public Collection<StoredResource> resources(ResourceType<?> kind) {
        return resources.of(kind.name());
    }

    @Override
    public Optional<StoredResource> resource(ResourceType<?> kind, String name) {
        return resources.find(kind.name(), name);
    }

    @Override
    public Collection<JoinTicket> tickets() {
        return Collections.unmodifiableCollection(tickets.values());
    }

    @Override
    public Optional<JoinTicket> ticket(String id) {
        return Optional.ofNullable(tickets.get(id));
    }

    @Override
    public Collection<StoredFile> files() {
        return Collections.unmodifiableCollection(files.values());
    }

    @Override
    public Optional<StoredFile> file(String id) {
        return Optional.ofNullable(files.get(id));
    }

    @Override
    public Optional<StoredFile> fileByName(FileKind kind, String name) {
        return files.values().stream()
                .filter(each -> each.kind() == kind && nameKey(each.name()).equals(nameKey(name)))
                .findFirst();
    }

    @Override
    public Collection<Service> usersOf(String file) {
        return services.values().stream()
                .filter(each ->
                        each.spec().task().container().files().anyMatch(f -> f.id().equals(file)))
                .toList();
    }

    @Override
    public Collection<Network> networks() {
        return Collections.unmodifiableCollection(networks.values());
    }

    @Override
    public Optional<Network> network(String id) {
        return Optional.ofNullable(networks.get(id));
    }

    @Override
    public Optional<Network> networkByName(String name) {
        return Optional.ofNullable(networkNames.get(nameKey(name))).flatMap(this::network);
    }

    @Override
    public Optional<Network> ingress() {
        return Optional.ofNullable(ingress).flatMap(this::network);
    }

    @Override
    public boolean hasFreeAddress(String network) {
        return addresses.hasFree(network);
    }

    @Override
    public int freeAddresses(String network) {
        return addresses.countFree(network);
    }

    @Override
    public Collection<AttachedContainer> attachedContainers() {
        return Collections.unmodifiableCollection(attached.values());
    }

    @Override
    public Optional<AttachedContainer> attachedContainer(String id) {
        return Optional.ofNullable(attached.get(id));
    }

    @Override
    public long version() {
        return version;
    }
}
