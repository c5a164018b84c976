package belt.operations.access.mirror;

import belt.client.ClusterClient;
import belt.client.mirror.MirrorParts;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.NaturalOrder;
import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.cluster.RetiredKeys;
import belt.operations.workspace.cluster.SharedSettings;
import belt.operations.workspace.state.ClusterConfig;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.operations.workspace.state.Workspace;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// All that is mirrored of a cluster's folder at one moment, from which a folder can be made anew.
public final class MirroredFolder {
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

    /// The mirror with the cluster's keys.
    ///
    /// @throws BeltException.NotFound if there is none
    public static MirroredFolder fetch(ClusterClient manager) {

        MirrorParts parts = manager.mirror().read(Share.OWNER.classes(), 0);
        Head head =
                Head.find(parts)
                        .orElseThrow(() ->
                                new BeltException.NotFound(
                                        StateProblem.NO_MIRROR,
                                        "the cluster of "
                                                + manager.place()
                                                + " has no state mirror"));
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
    public static MirroredFolder of(
            ClusterState cluster, InstantSource clock, ManagerFinder finder) {
        Share share = Share.of(cluster);
        var entries = new HashMap<>(new FolderEntries(cluster, share, clock).read());
        if (share != Share.OWNER) {

            entries.putAll(finder.enableBorrowing().all());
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

    /// The same without the cluster's keys.
    public MirroredFolder forAdmin() {
        var shared = new HashMap<>(entries);
        shared.keySet().removeIf(key -> !Share.ADMIN.has(key));
        var digests = new HashMap<>(agreed.digests());
        digests.keySet().removeIf(key -> !Share.ADMIN.has(key));
        return new MirroredFolder(name, shared, new Agreed(agreed.mark(), digests, Map.of()));
    }

    /// The cluster's name.
    public String name() {
        return name;
    }

    /// Whether a folder trusts the same operator CA or its successor, which a new cluster with the same name does not.
    public boolean hasCaOf(ClusterState folder) {
        String ca = entries.getOrDefault(LentKeys.CA, "").strip();
        return findFile(LentKeys.CA).filter(RetiredKeys.of(folder)::contains).isPresent()
                || folder.read(LentKeys.CA)
                        .or(() -> folder.read("certs/ca.pem"))
                        .map(String::strip)
                        .filter(ca::equals)
                        .isPresent();
    }

    /// Whether the folder's SSH key, operator CA or node CA was rotated after this copy was made.
    public boolean predatesRotation(ClusterState folder) {
        return !RetiredKeys.parse(findFile(RetiredKeys.FILE).orElse(""))
                .digests()
                .containsAll(RetiredKeys.of(folder).digests());
    }

    /// The content of a file that is mirrored as a whole.
    public Optional<String> findFile(String file) {
        return Optional.ofNullable(entries.get(file));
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
                    "the state mirror of " + name + " does not contain the operator CA");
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
        new SharedSettings(cluster)
                .receive(MirroredSettings.changes(cluster, clock, Map.of(), entries));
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
