package belt.store;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.core.codec.WireReader;
import belt.core.codec.WireWriter;
import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.JoinTicket;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.PastChange;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.VolumeClaim;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Encodes snapshots: a magic word, the format, the counters, then one tagged record per object. Contains only
/// replicated state, in a fixed order: managers with the same state write the same bytes.
final class SnapshotCodec {
    /// The format that this version writes. Each format only adds to the one before, so one decoder reads them all.
    static final int FORMAT = 8;

    private static final String MAGIC = "BELTSNAP";
    private static final int CLUSTER = 1;
    private static final int NODE = 2;
    private static final int SERVICE = 3;
    private static final int SPEC = 4;
    private static final int TASK = 5;
    private static final int TICKET = 6;
    private static final int FILE = 7;
    private static final int NETWORK = 8;
    private static final int ATTACHED = 9;
    private static final int CHANGE = 10;
    private static final int CLAIM = 11;
    private static final int RESOURCE = 12;
    private static final int END = 99;

    private static final int CHUNK_BYTES = 32 << 10;

    private record StoredSpec(ServiceId service, long version, ServiceSpec spec) {}

    private record Tagged(int tag, Record object) {}

    private SnapshotCodec() {}

    /// Lists the objects, which are immutable, so that they can be written while the tables change.
    static AtomicFile.Content capture(Tables tables) {
        var out = new WireWriter(2 * CHUNK_BYTES);
        out.writeString(MAGIC);
        out.writeVarint(FORMAT);
        out.writeVarint(tables.version);
        out.writeVarint(tables.nextNodeNumber);
        out.writeVarint(tables.nextTaskNumber);
        var objects = new ArrayList<Tagged>();
        Cluster cluster = tables.cluster();
        if (cluster != null) {
            put(objects, CLUSTER, cluster);
        }
        tables.nodes().stream()
                .sorted(Comparator.comparingLong(Node::number))
                .forEach(node -> put(objects, NODE, SoftState.replicated(node)));
        // before all objects that have addresses on them
        tables.networks().stream()
                .sorted(Comparator.comparing(Network::id))
                .forEach(network -> put(objects, NETWORK, tables.addresses().withLast(network)));
        tables.attachedContainers().stream()
                .sorted(Comparator.comparing(AttachedContainer::id))
                .forEach(container -> put(objects, ATTACHED, container));
        tables.services().stream()
                .sorted(Comparator.comparing(Service::id))
                .forEach(service -> put(objects, SERVICE, service));
        tables.specs().entrySet().stream()
                .map(each ->
                        new StoredSpec(
                                each.getKey().service(), each.getKey().version(), each.getValue()))
                .sorted(
                        Comparator.comparing(StoredSpec::service)
                                .thenComparingLong(StoredSpec::version))
                .forEach(spec -> put(objects, SPEC, spec));
        List<Task> tasks = tables.numberedTasks();
        int beforeTasks = objects.size();
        tables.tickets().stream()
                .sorted(Comparator.comparing(JoinTicket::id))
                .forEach(ticket -> put(objects, TICKET, ticket));
        tables.files().stream()
                .sorted(Comparator.comparing(StoredFile::id))
                .forEach(file -> put(objects, FILE, file));
        tables.history().forEach(change -> put(objects, CHANGE, change));
        tables.claims().forEach(claim -> put(objects, CLAIM, claim));
        tables.resources().all().forEach(resource -> put(objects, RESOURCE, resource));
        return target -> {
            for (Tagged each : objects.subList(0, beforeTasks)) {
                write(out, each.tag(), each.object(), target);
            }
            for (Task task : tasks) {
                write(out, TASK, SoftState.replicated(task), target);
            }
            for (Tagged each : objects.subList(beforeTasks, objects.size())) {
                write(out, each.tag(), each.object(), target);
            }
            out.writeVarint(END);
            out.moveTo(target);
        };
    }

    private static void put(List<Tagged> objects, int tag, Record object) {
        objects.add(new Tagged(tag, object));
    }

    private static void write(WireWriter out, int tag, Record object, OutputStream target)
            throws IOException {
        out.writeVarint(tag);
        int start = out.beginNested();
        RecordCodec.of(object.getClass()).write(out, object);
        out.endNested(start);
        if (out.size() >= CHUNK_BYTES) {
            out.moveTo(target);
        }
    }

    static Tables decode(byte[] bytes) {
        var in = new WireReader(bytes);
        try {
            if (!in.readString().equals(MAGIC)) {
                throw new MalformedException("it does not begin with " + MAGIC);
            }
            long format = in.readVarint();
            if (format > FORMAT) {
                throw new BeltException.OperationFailed(
                        StoreProblem.NEWER_FORMAT,
                        "the snapshot has format "
                                + format
                                + ", but this beltd supports formats up to "
                                + FORMAT);
            }
            var tables = new Tables();
            read(in, tables);
            return tables;
        } catch (MalformedException | IllegalArgumentException e) {
            throw new BeltException.OperationFailed(
                    StoreProblem.DAMAGED, "the snapshot cannot be read: " + e.getMessage(), e);
        }
    }

    /// The task with the ids that its service and node already have in memory, and with what it has in common with the task before it: a manager must be able to
    /// load what it could hold.
    private static Task sharing(Task task, Tables tables) {
        Task last = tables.taskByNumber(task.number() - 1).orElse(task);
        NodeId node = task.nodeId();
        return new Task(
                task.id(),
                task.number(),
                task.meta().equals(last.meta()) ? last.meta() : task.meta(),
                tables.service(task.serviceId()).map(Service::id).orElse(task.serviceId()),
                task.specVersion(),
                task.slot(),
                node == null ? null : tables.node(node).map(Node::id).orElse(node),
                task.status().equals(last.status()) ? last.status() : task.status(),
                task.desired(),
                task.jobIteration(),
                task.attachments());
    }

    private static void read(WireReader in, Tables tables) {
        tables.version = in.readVarint();
        tables.nextNodeNumber = in.readVarint();
        tables.nextTaskNumber = in.readVarint();
        while (true) {
            int tag = (int) in.readVarint();
            if (tag == END) {
                return;
            }
            WireReader object = in.readNested();
            switch (tag) {
                case CLUSTER -> tables.put(RecordCodec.of(Cluster.class).read(object));
                case NODE -> tables.put(RecordCodec.of(Node.class).read(object));
                case SERVICE -> tables.put(RecordCodec.of(Service.class).read(object));
                case SPEC -> {
                    StoredSpec stored = RecordCodec.of(StoredSpec.class).read(object);
                    tables.putSpec(stored.service(), stored.version(), stored.spec());
                }
                case TASK -> tables.put(sharing(RecordCodec.of(Task.class).read(object), tables));
                case TICKET -> tables.put(RecordCodec.of(JoinTicket.class).read(object));
                case FILE -> tables.put(RecordCodec.of(StoredFile.class).read(object));
                case NETWORK -> tables.add(RecordCodec.of(Network.class).read(object));
                case ATTACHED -> tables.put(RecordCodec.of(AttachedContainer.class).read(object));
                case CHANGE -> tables.add(RecordCodec.of(PastChange.class).read(object));
                case CLAIM -> tables.put(RecordCodec.of(VolumeClaim.class).read(object));
                case RESOURCE ->
                        tables.resources().load(RecordCodec.of(StoredResource.class).read(object));
                default -> throw new MalformedException("no table has the number " + tag);
            }
        }
    }
}
