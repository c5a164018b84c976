package belt.operations.mirror;

import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.mirror.MirrorParts;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.FileFailure;
import belt.core.NaturalOrder;
import belt.operations.cluster.ClusterContext;
import belt.operations.cluster.LentKeys;
import belt.operations.cluster.Nodes;
import belt.operations.invocation.Invocation;
import belt.operations.state.ClusterConfig;
import belt.operations.state.ClusterState;
import belt.operations.state.StateProblem;
import belt.operations.state.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// All that is mirrored of a cluster's folder at one moment, from which a folder can be made anew.
public final class MirroredFolder {
    private static final List<String> CERTIFICATE_FILES = List.of("ca.pem", "key.pem", "cert.pem");

    /// Before the keys of what was agreed, in a backup.
    private static final String AGREED = "agreed:";

    private final String name;
    private final Map<String, String> entries;
    private final Agreed agreed;

    private MirroredFolder(String name, Map<String, String> entries, Agreed agreed) {
        this.name = name;
        this.entries = entries;
        this.agreed = agreed;
    }

    /// Fills an empty folder from the cluster, as a personal one: it gets the certificate, and borrows the cluster's keys when it needs them.
    /// The cluster is put in use unless another one is.
    ///
    /// @param certificates a folder with `ca.pem`, `cert.pem` and `key.pem` of an operator with the role `admin`
    /// @param manager the address of a manager, one that its certificate names
    /// @return the cluster in the invocation's workspace
    /// @throws BeltException.Conflict if the workspace has a cluster of that name
    /// @throws BeltException.NotFound if the cluster has no mirror
    public static ClusterState fill(Invocation invocation, Path certificates, String manager) {
        var files = new LinkedHashMap<String, byte[]>();
        try (var client =
                ClusterClient.of(
                        Credentials.read(certificates),
                        manager,
                        Nodes.apiPort(invocation),
                        invocation.limits().timeout())) {
            for (String file : CERTIFICATE_FILES) {
                files.put(file, Files.readAllBytes(certificates.resolve(file)));
            }
            return fetch(client, Share.ADMIN)
                    .write(
                            invocation.workspace(),
                            Share.ADMIN,
                            files,
                            invocation.environment().clock());
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    StateProblem.FILES,
                    "the certificates in "
                            + certificates
                            + " cannot be read: "
                            + FileFailure.reason(e),
                    e);
        }
    }

    /// The mirror with the cluster's keys.
    ///
    /// @throws BeltException.NotFound if there is none
    public static MirroredFolder fetch(ClusterClient manager) {
        return fetch(manager, Share.OWNER);
    }

    private static MirroredFolder fetch(ClusterClient manager, Share share) {
        MirrorParts parts;
        try {
            parts = manager.mirror(share.classes(), 0);
        } catch (BeltException.NotFound e) {
            throw new BeltException.NotFound(
                    StateProblem.NO_MIRROR,
                    "the leader of " + manager.place() + " is too old to keep a copy of the folder",
                    e);
        }
        Head head =
                Head.find(parts)
                        .orElseThrow(() ->
                                new BeltException.NotFound(
                                        StateProblem.NO_MIRROR,
                                        "the cluster of "
                                                + manager.place()
                                                + " has no copy of the folder"));
        Map<String, String> entries = Entries.unpackAll(parts.contents().values());
        return new MirroredFolder(
                head.cluster(),
                entries,
                new Agreed(
                        new Agreed.Mark(head.epoch(), Head.revision(parts), parts.managers()),
                        Agreed.digestsOf(entries),
                        Map.of()));
    }

    /// A folder as it is, with the keys that a personal one borrows.
    public static MirroredFolder of(ClusterContext context) {
        ClusterState cluster = context.cluster();
        Share share = Share.of(cluster);
        var entries =
                new HashMap<>(
                        new FolderEntries(cluster, share, context.environment().clock()).read());
        if (share != Share.OWNER) {
            ManagerFinder.of(context, cluster);
            entries.putAll(LentKeys.of(context, cluster).all());
        }
        return new MirroredFolder(cluster.name(), entries, Agreed.of(cluster));
    }

    /// What {@link #pack} gave.
    public static MirroredFolder unpack(Bytes packed) {
        Map<String, String> all = Entries.unpack(packed);
        var digests = new HashMap<String, String>();
        all.forEach((key, value) -> {
            if (key.startsWith(AGREED)) {
                digests.put(key.substring(AGREED.length()), value);
            }
        });
        Head head = Head.of(packed);
        String revision = all.getOrDefault("revision", "");
        var mark =
                new Agreed.Mark(
                        head.epoch(),
                        revision.matches("[0-9]{1,18}") ? Long.parseLong(revision) : 0,
                        List.of());
        return new MirroredFolder(
                head.cluster(),
                Entries.unpackAll(List.of(packed)),
                new Agreed(mark, digests, Map.of()));
    }

    /// For a backup. With what was agreed, a folder made from it learns of machines that were removed since.
    public Bytes pack() {
        var all = new HashMap<>(entries);
        all.putAll(Entries.unpack(new Head(agreed.mark().epoch(), name).pack()));
        all.put("revision", Long.toString(agreed.mark().revision()));
        agreed.digests().forEach((key, digest) -> all.put(AGREED + key, digest));
        return Entries.pack(all);
    }

    /// The cluster's name.
    public String name() {
        return name;
    }

    /// The names of its machines.
    public List<String> machines() {
        return entries.keySet().stream()
                .filter(key -> Entries.fileOf(key).equals(Entries.MACHINES))
                .map(Entries::subjectOf)
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }

    /// Makes the folder of the cluster's owner, with its keys.
    ///
    /// @throws BeltException.Conflict if the workspace has a cluster of that name
    public ClusterState writeOwn(Workspace workspace, InstantSource clock) {
        if (!entries.containsKey(LentKeys.CA_KEY)) {
            throw new BeltException.NotFound(
                    StateProblem.NO_MIRROR,
                    "the copy of the folder of " + name + " lacks the operator CA");
        }
        return write(workspace, Share.OWNER, Map.of(), clock);
    }

    /// Makes the folder of an operator with the role `admin`, without the cluster's keys.
    ///
    /// @param certificates the content of `ca.pem`, `key.pem` and `cert.pem`
    public ClusterState writePersonal(
            Workspace workspace, Map<String, byte[]> certificates, InstantSource clock) {
        return write(workspace, Share.ADMIN, certificates, clock);
    }

    /// The configuration is the last: with it a folder counts as a cluster's, and until then this can be repeated.
    private ClusterState write(
            Workspace workspace,
            Share share,
            Map<String, byte[]> certificates,
            InstantSource clock) {
        ClusterConfig config =
                ClusterConfig.parse(
                        entries.getOrDefault(Entries.CONFIG, ""),
                        "the cluster's " + Entries.CONFIG);
        ClusterState cluster = workspace.prepare(name);
        var rest = new HashMap<>(entries);
        rest.remove(Entries.CONFIG);
        new FolderEntries(cluster, share, clock).write(Map.of(), rest);
        certificates.forEach(
                (file, text) -> cluster.writeSecret(cluster.certificates().resolve(file), text));
        var digests = new HashMap<>(agreed.digests());
        digests.keySet().removeIf(key -> !share.has(key));
        new Agreed(agreed.mark(), digests, Map.of()).save(cluster);
        cluster.markShared();
        cluster.save(config);
        if (workspace.active().isEmpty()) {
            workspace.use(name);
        }
        return cluster;
    }
}
