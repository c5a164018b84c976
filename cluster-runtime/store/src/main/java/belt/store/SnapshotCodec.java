package belt.store;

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
import belt.model.PastChange;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.Task;
import belt.model.VolumeClaim;
import java.util.Comparator;

/// Encodes snapshots: a magic word, the format, the counters, then one tagged record per object. Contains only
/// replicated state, in a fixed order: managers with the same state write the same bytes.
final class SnapshotCodec {
    /// The newest that this version writes; it reads this and all older ones.
    static final int FORMAT = 7;

    /// The format without secrets, configs, networks and rotations. Clusters that have none write it, so that older
    /// managers can read it.
    private static final int WITHOUT_FILES = 1;

    /// The format with secrets or configs, without networks.
    private static final int WITHOUT_NETWORKS = 2;

    /// The format with networks, without a replacement of the cluster's CA.
    private static final int WITHOUT_ROTATION = 3;

    /// The format with these and with an encrypted log, without operators' certificates.
    private static final int WITHOUT_OPERATORS = 4;

    /// The format with these, without the cluster's history.
    private static final int WITHOUT_HISTORY = 5;

    /// The format with it, without claims on volumes.
    private static final int WITHOUT_CLAIMS = 6;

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
    private static final int END = 99;

    private record StoredSpec(ServiceId service, long version, ServiceSpec spec) {}

    private SnapshotCodec() {}

    static byte[] encode(Tables tables) {
        var out = new WireWriter(1 << 16);
        out.writeString(MAGIC);
        out.writeVarint(format(tables));
        out.writeVarint(tables.version);
        out.writeVarint(tables.nextNodeNumber);
        out.writeVarint(tables.nextTaskNumber);
        Cluster cluster = tables.cluster();
        if (cluster != null) {
            put(out, CLUSTER, cluster);
        }
        tables.nodes().stream()
                .sorted(Comparator.comparingLong(Node::number))
                .forEach(node -> put(out, NODE, SoftState.replicated(node)));
        // before all objects that have addresses on them
        tables.networks().stream()
                .sorted(Comparator.comparing(Network::id))
                .forEach(network -> put(out, NETWORK, tables.addresses().withLast(network)));
        tables.attachedContainers().stream()
                .sorted(Comparator.comparing(AttachedContainer::id))
                .forEach(container -> put(out, ATTACHED, container));
        tables.services().stream()
                .sorted(Comparator.comparing(Service::id))
                .forEach(service -> put(out, SERVICE, service));
        tables.specs().entrySet().stream()
                .map(each ->
                        new StoredSpec(
                                each.getKey().service(), each.getKey().version(), each.getValue()))
                .sorted(
                        Comparator.comparing(StoredSpec::service)
                                .thenComparingLong(StoredSpec::version))
                .forEach(spec -> put(out, SPEC, spec));
        tables.tasks().stream()
                .filter(task -> task.number() != 0)
                .sorted(Comparator.comparingLong(Task::number))
                .forEach(task -> put(out, TASK, SoftState.replicated(task)));
        tables.tickets().stream()
                .sorted(Comparator.comparing(JoinTicket::id))
                .forEach(ticket -> put(out, TICKET, ticket));
        tables.files().stream()
                .sorted(Comparator.comparing(StoredFile::id))
                .forEach(file -> put(out, FILE, file));
        tables.history().forEach(change -> put(out, CHANGE, change));
        tables.claims().forEach(claim -> put(out, CLAIM, claim));
        out.writeVarint(END);
        return out.toArray();
    }

    private static int format(Tables tables) {
        Cluster cluster = tables.cluster();
        if (!tables.claims().isEmpty()) {
            return FORMAT;
        }
        if (!tables.history().isEmpty()) {
            return WITHOUT_CLAIMS;
        }
        if (cluster != null && !cluster.operators().isEmpty()) {
            return WITHOUT_HISTORY;
        }
        if (cluster != null && (cluster.hasOtherSigner() || cluster.lock() != null)) {
            return WITHOUT_OPERATORS;
        }
        return !tables.networks().isEmpty()
                ? WITHOUT_ROTATION
                : tables.files().isEmpty() ? WITHOUT_FILES : WITHOUT_NETWORKS;
    }

    private static void put(WireWriter out, int tag, Record object) {
        out.writeVarint(tag);
        int start = out.beginNested();
        RecordCodec.of(object.getClass()).write(out, object);
        out.endNested(start);
    }

    static void decode(byte[] bytes, Tables tables) {
        var in = new WireReader(bytes);
        try {
            if (!in.readString().equals(MAGIC)) {
                throw new MalformedException("it does not begin with " + MAGIC);
            }
            long format = in.readVarint();
            if (format > FORMAT) {
                throw new BeltException.OperationFailed(
                        StoreProblem.NEWER_FORMAT,
                        "the snapshot has format " + format + ", this beltd reads up to " + FORMAT);
            }
            read(in, new Tables()); // dry run: a damaged snapshot must not be loaded in part
            tables.clear();
            read(start(bytes), tables);
        } catch (MalformedException | IllegalArgumentException e) {
            throw new BeltException.OperationFailed(
                    StoreProblem.DAMAGED, "the snapshot cannot be read: " + e.getMessage(), e);
        }
    }

    private static WireReader start(byte[] bytes) {
        var in = new WireReader(bytes);
        in.readString();
        in.readVarint();
        return in;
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
                case TASK -> tables.put(RecordCodec.of(Task.class).read(object));
                case TICKET -> tables.put(RecordCodec.of(JoinTicket.class).read(object));
                case FILE -> tables.put(RecordCodec.of(StoredFile.class).read(object));
                case NETWORK -> tables.add(RecordCodec.of(Network.class).read(object));
                case ATTACHED -> tables.put(RecordCodec.of(AttachedContainer.class).read(object));
                case CHANGE -> tables.add(RecordCodec.of(PastChange.class).read(object));
                case CLAIM -> tables.put(RecordCodec.of(VolumeClaim.class).read(object));
                default -> throw new MalformedException("no table has the number " + tag);
            }
        }
    }
}
