package belt.store;

import belt.model.Cluster;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.model.UpdateStatus;
import belt.model.VolumeClaim;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Applies transactions to the tables, with the same result on every manager. Nothing stored here may depend on the
/// soft state, which only the leader has: an old status that is carried over is the {@link SoftState#replicated} one.
final class Applier {
    private static final String NODE_DELETED = "Task belonged to a node that has been deleted";

    private final Tables tables;
    private final RemovedServices removed;
    private final Tickets tickets;
    private final StoredFiles files;
    private final StoredNetworks networks;
    private final StoredClaims claims;

    // Tasks that change together share these objects.
    private Meta lastMeta = Meta.NEW;
    private TaskStatus lastStatus = TaskStatus.of(TaskState.NEW, Instant.EPOCH);

    Applier(Tables tables) {
        this.removed = new RemovedServices(tables);
        this.tables = tables;
        this.tickets = new Tickets(tables);
        this.files = new StoredFiles(tables);
        this.networks = new StoredNetworks(tables);
        this.claims = new StoredClaims(tables);
    }

    RemovedServices removed() {
        return removed;
    }

    TxResult apply(List<Action> transaction, Instant at, List<Change> changes) {
        for (Action action : transaction) {
            Optional<String> conflict = conflict(action, at);
            if (conflict.isPresent()) {
                return new TxResult.Conflict(conflict.get());
            }
        }
        tables.version++;
        for (Action action : transaction) {
            apply(action, at, changes);
        }
        return new TxResult.Committed(tables.version);
    }

    private Optional<String> conflict(Action action, Instant at) {
        return switch (action) {
            case Action.PutCluster(var cluster, var expected) ->
                    versions(
                            "cluster " + cluster.id(),
                            Optional.ofNullable(tables.cluster()).map(c -> c.meta()),
                            expected);
            case Action.PutNode(var node, var expected) ->
                    versions("node " + node.id(), tables.node(node.id()).map(Node::meta), expected);
            case Action.SetNodeSpec(var id, _, var expected) ->
                    versions("node " + id, tables.node(id).map(Node::meta), expected)
                            .or(() -> missing(id));
            case Action.PutService(var service, var expected) ->
                    versions(
                                    "service " + service.spec().name(),
                                    tables.service(service.id()).map(Service::meta),
                                    expected)
                            .or(() -> nameTaken(service))
                            .or(() -> networks.refusal(service));
            case Action.UseTicket(var ticket, var use) -> tickets.refusal(ticket, use, at);
            case Action.PutFile(var file, var expected) ->
                    versions(
                                    file.kind() + " " + file.name(),
                                    tables.file(file.id()).map(StoredFile::meta),
                                    expected)
                            .or(() -> files.nameTaken(file))
                            .or(() -> files.alreadyMigrated(file));
            case Action.RemoveFile(var id) -> files.inUse(id);
            case Action.RequireFiles(var ids) -> files.missing(ids);
            case Action.PutNetwork(var network, var expected) ->
                    versions(
                                    "network " + network.spec().name(),
                                    tables.network(network.id()).map(Network::meta),
                                    expected)
                            .or(() -> networks.refusal(network));
            case Action.RemoveNetwork(var id) -> networks.inUse(id);
            case Action.RequireNetworks(var ids) -> networks.missing(ids);
            case Action.AttachContainer(var container) -> networks.refusal(container);
            case Action.ClaimVolume(var volume, var node) -> claims.refusal(volume, node);
            case Action.PutClaim(var claim, var expected) ->
                    claimVersions(claim.volume(), expected);
            case Action.RemoveClaim(var volume, var expected) -> claimVersions(volume, expected);
            case Action.PutResource(var resource, var expected) ->
                    resourceVersions(resource.kind(), resource.name(), expected);
            case Action.RemoveResource(var kind, var name, var expected) ->
                    resourceVersions(kind, name, expected)
                            .or(() ->
                                    tables.resources()
                                            .find(kind, name)
                                            .map(StoredResource::secretId)
                                            .filter(id -> !id.isEmpty())
                                            .flatMap(files::inUse));
            case Action.MigrateSecrets(var secrets) -> files.changedSince(secrets);
            case Action.ResealFile(var id, var expected, _) ->
                    versions("file " + id, tables.file(id).map(StoredFile::meta), expected);
            case Action.ResealResource(var kind, var name, var expected, _) ->
                    resourceVersions(kind, name, expected);
            case Action.SetNodeRole _,
                    Action.DescribeNode _,
                    Action.SetNodeDown _,
                    Action.RemoveNode _,
                    Action.SetUpdateStatus _,
                    Action.RemoveService _,
                    Action.AssignTasks _,
                    Action.ReportTasks _,
                    Action.DesireTasks _,
                    Action.RemoveTasks _,
                    Action.PutTicket _,
                    Action.RemoveTicket _,
                    Action.DetachContainers _,
                    Action.RecordChange _ ->
                    Optional.empty();
        };
    }

    private static Optional<String> versions(String what, Optional<Meta> stored, long expected) {
        long version = stored.map(Meta::version).orElse(0L);
        return expected == Action.ANY_VERSION || version == expected
                ? Optional.empty()
                : Optional.of(what + " has version " + version + ", expected " + expected);
    }

    private Optional<String> claimVersions(String volume, long expected) {
        return versions("volume " + volume, tables.claim(volume).map(VolumeClaim::meta), expected);
    }

    private Optional<String> resourceVersions(String kind, String name, long expected) {
        return versions(
                kind + " " + name,
                tables.resources().find(kind, name).map(StoredResource::meta),
                expected);
    }

    private Optional<String> missing(NodeId id) {
        return tables.node(id).isPresent()
                ? Optional.empty()
                : Optional.of("node " + id + " is gone");
    }

    private Optional<String> nameTaken(Service service) {
        return tables.serviceByName(service.spec().name())
                .filter(other -> !other.id().equals(service.id()))
                .map(other -> "service " + service.spec().name() + " exists as " + other.id());
    }

    private void apply(Action action, Instant at, List<Change> changes) {
        switch (action) {
            case Action.PutCluster(var cluster, _) -> putCluster(cluster, at, changes);
            case Action.PutNode(var node, _) -> {
                long number =
                        tables.node(node.id())
                                .map(Node::number)
                                .orElseGet(() -> tables.nextNodeNumber++);
                putNode(node.withNumber(number), at, changes);
            }
            case Action.SetNodeSpec(var id, var spec, _) ->
                    changeNode(id, at, changes, node -> node.withSpec(spec));
            case Action.SetNodeRole(var id, var role, var manager) ->
                    changeNode(id, at, changes, node -> node.withRole(role, manager));
            case Action.DescribeNode(var id, var description, var address) ->
                    changeNode(
                            id,
                            at,
                            changes,
                            node ->
                                    node.withDescription(description)
                                            .withStatus(
                                                    new NodeStatus(
                                                            node.status().state(),
                                                            node.status().message(),
                                                            address)));
            case Action.SetNodeDown down -> setNodeDown(down, at, changes);
            case Action.RemoveNode(var id) -> removeNode(id, at, changes);
            case Action.PutService(var service, _) -> putService(service, at, changes);
            case Action.SetUpdateStatus(var id, var status) ->
                    setUpdateStatus(id, status, at, changes);
            case Action.RemoveService(var id) ->
                    tables.service(id).ifPresent(service -> removed.remove(service, at, changes));
            case Action.AssignTasks assign -> assign(assign, at, changes);
            case Action.ReportTasks(var reports) ->
                    reports.forEach(report -> report(report, at, changes));
            case Action.DesireTasks(var numbers, var desired) ->
                    numbers.forEach(number ->
                            findTask(number, changes)
                                    .ifPresent(task -> desire(task, desired, at, changes)));
            case Action.RemoveTasks(var numbers) ->
                    numbers.forEach(number ->
                            findTask(number, changes).ifPresent(task -> removeTask(task, changes)));
            case Action.PutTicket(var ticket) -> tickets.put(ticket, at);
            case Action.UseTicket(var ticket, var use) -> tickets.use(ticket, use);
            case Action.RemoveTicket(var id) -> tables.removeTicket(id);
            case Action.PutFile(var file, _) -> files.put(file, at, changes);
            case Action.RemoveFile(var id) -> files.remove(id, changes);
            case Action.PutNetwork(var network, _) -> networks.put(network, at, changes);
            case Action.RemoveNetwork(var id) -> networks.remove(id, changes);
            case Action.AttachContainer(var container) -> networks.attach(container, changes);
            case Action.DetachContainers(var ids) ->
                    ids.forEach(id -> networks.detach(id, changes));
            case Action.RecordChange(var change) -> tables.add(change, at);
            case Action.ClaimVolume(var volume, var node) ->
                    claims.claim(volume, node, at, changes);
            case Action.PutClaim(var claim, _) -> claims.put(claim, at, changes);
            case Action.RemoveClaim(var volume, _) -> claims.remove(volume, changes);
            case Action.PutResource(var resource, _) ->
                    tables.resources().put(resource, tables.version, at, changes);
            case Action.RemoveResource(var kind, var name, _) ->
                    tables.resources().remove(kind, name, changes);
            case Action.MigrateSecrets(var secrets) -> secrets.forEach(files::migrate);
            case Action.ResealFile(var id, _, var sealed) ->
                    tables.file(id).ifPresent(file -> tables.put(file.withSealed(sealed)));
            case Action.ResealResource(var kind, var name, _, var sealed) ->
                    tables.resources().reseal(kind, name, sealed);
            case Action.RequireFiles _, Action.RequireNetworks _ -> {}
        }
    }

    /// The data key and the last VXLAN segment are kept once they are set: a writer that read the cluster before must
    /// not reset them.
    private void putCluster(Cluster cluster, Instant at, List<Change> changes) {
        Cluster before = tables.cluster();
        Meta meta = before == null ? cluster.meta() : before.meta();
        boolean keyless = cluster.dataKey().reveal().isEmpty();
        Cluster keyed = keyless && before != null ? cluster.withDataKey(before.dataKey()) : cluster;
        var after =
                (before == null ? keyed : keyed.withLastVni(before.lastVni()))
                        .withMeta(meta.next(tables.version, at));
        tables.put(after);
        changes.add(new Change.OfCluster(before, after));
    }

    private void setUpdateStatus(
            ServiceId id, @Nullable UpdateStatus status, Instant at, List<Change> changes) {
        tables.service(id)
                .ifPresent(before -> {
                    var after =
                            before.withUpdateStatus(status)
                                    .withMeta(before.meta().next(tables.version, at));
                    tables.put(after);
                    changes.add(new Change.OfService(before, after));
                });
    }

    private void putNode(Node node, Instant at, List<Change> changes) {
        Node before = tables.node(node.id()).orElse(null);
        Node after =
                node.withMeta((before == null ? Meta.NEW : before.meta()).next(tables.version, at));
        tables.put(after);
        changes.add(new Change.OfNode(before, after));
    }

    private void setNodeDown(Action.SetNodeDown wanted, Instant at, List<Change> changes) {
        NodeState state = wanted.down() ? NodeState.DOWN : NodeState.UNKNOWN;
        changeNode(
                wanted.id(),
                at,
                changes,
                node ->
                        node.withStatus(
                                new NodeStatus(state, wanted.message(), node.status().address())));
    }

    private void changeNode(
            NodeId id, Instant at, List<Change> changes, UnaryOperator<Node> change) {
        tables.node(id).ifPresent(node -> putNode(change.apply(node), at, changes));
    }

    private void removeNode(NodeId id, Instant at, List<Change> changes) {
        tables.node(id)
                .ifPresent(node -> {
                    tables.remove(node);
                    changes.add(new Change.OfNode(node, null));
                    networks.detachAll(id, changes);
                    for (Task listed : List.copyOf(tables.tasksOn(id))) {
                        Task task = removed.current(listed, changes);
                        if (!task.state().terminal()) {
                            TaskStatus last = SoftState.replicated(task).status();
                            putTask(
                                    task,
                                    task.withStatus(
                                            new TaskStatus(
                                                    TaskState.ORPHANED,
                                                    at,
                                                    NODE_DELETED,
                                                    "",
                                                    last.container(),
                                                    List.of()),
                                            task.meta().next(tables.version, at)),
                                    changes);
                        }
                    }
                });
    }

    private void putService(Service wanted, Instant at, List<Change> changes) {
        Service before = tables.service(wanted.id()).orElse(null);
        Meta meta = (before == null ? Meta.NEW : before.meta()).next(tables.version, at);
        // credentials are not compared: older managers, which do not know them, must count versions
        // the same way
        boolean sameSpec = before != null && before.spec().asksForTheSameAs(wanted.spec());
        long specVersion = sameSpec && before != null ? before.specVersion() : tables.version;
        ServiceSpec previous = wanted.previousSpec();
        long previousVersion =
                previous == null
                        ? 0
                        : before != null && previous.equals(before.spec()) && !sameSpec
                                ? before.specVersion()
                                : wanted.previousSpecVersion();
        var after =
                new Service(
                        wanted.id(),
                        meta,
                        wanted.spec(),
                        specVersion,
                        previous,
                        previousVersion,
                        wanted.ports(),
                        wanted.updateStatus(),
                        wanted.jobIteration(),
                        networks.virtualAddresses(wanted),
                        wanted.lastScaling());
        tables.put(after);
        changes.add(new Change.OfService(before, after));
    }

    private Optional<Task> findTask(long number, List<Change> changes) {
        return tables.taskByNumber(number).map(task -> removed.current(task, changes));
    }

    private void assign(Action.AssignTasks assign, Instant at, List<Change> changes) {
        ServiceId service = tables.service(assign.serviceId()).map(Service::id).orElse(null);
        Optional<ServiceSpec> spec =
                tables.replicatedSpec(assign.serviceId(), assign.specVersion());
        if (service == null || spec.isEmpty()) {
            return;
        }
        List<Network> own = networks.of(spec.get());
        var meta = new Meta(tables.version, at, at);
        var assigned = TaskStatus.of(TaskState.ASSIGNED, at);
        for (Action.NewTask wanted : assign.tasks()) {
            Node node = tables.nodeByNumber(wanted.nodeNumber()).orElse(null);
            Task before = tables.task(wanted.id()).orElse(null);
            if (node == null || (before != null && before.number() != 0)) {
                continue;
            }
            Optional<List<NetworkAttachment>> addresses = networks.forTask(own, node);
            if (addresses.isEmpty()) {
                continue;
            }
            putTask(
                    before,
                    new Task(
                            before == null ? wanted.id() : before.id(),
                            tables.nextTaskNumber++,
                            meta,
                            service,
                            assign.specVersion(),
                            wanted.slot(),
                            node.id(),
                            assigned,
                            wanted.desired(),
                            assign.jobIteration(),
                            addresses.get()),
                    changes);
        }
    }

    private void report(Action.TaskReport report, Instant at, List<Change> changes) {
        findTask(report.number(), changes)
                .ifPresent(task -> {
                    boolean soft = report.state().before(TaskState.RUNNING);
                    if (soft || !report.state().after(task.state())) {
                        return;
                    }
                    TaskStatus last = SoftState.replicated(task).status();
                    String message =
                            !report.message().isEmpty()
                                    ? report.message()
                                    : report.state().message().isEmpty()
                                            ? last.message()
                                            : report.state().message();
                    var status =
                            new TaskStatus(
                                    report.state(),
                                    report.at(),
                                    message,
                                    report.error(),
                                    report.container() == null
                                            ? last.container()
                                            : report.container(),
                                    report.ports());
                    lastStatus = status.equals(lastStatus) ? lastStatus : status;
                    putTask(task, task.withStatus(lastStatus, nextMeta(task, at)), changes);
                });
    }

    private void desire(Task task, TaskState desired, Instant at, List<Change> changes) {
        if (desired.after(task.desired())) {
            putTask(task, task.withDesired(desired, nextMeta(task, at)), changes);
        }
    }

    private Meta nextMeta(Task task, Instant at) {
        Meta next = task.meta().next(tables.version, at);
        lastMeta = next.equals(lastMeta) ? lastMeta : next;
        return lastMeta;
    }

    private void putTask(@Nullable Task before, Task after, List<Change> changes) {
        tables.put(after);
        changes.add(new Change.OfTask(before, after));
    }

    private void removeTask(Task task, List<Change> changes) {
        tables.remove(task);
        changes.add(new Change.OfTask(task, null));
    }
}
