package belt.operations.access.mirror;

import belt.client.mirror.MirrorParts;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.cluster.RetiredKeys;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Brings a folder and the cluster's mirror of it in line. Only what has changed travels. The caller holds the folder's lock, and for
/// {@link #push} the lease.
final class Mirror {
    /// Less than a manager takes at once.
    private static final int MAX_WRITE_BYTES = 512 << 10;

    private final ClusterState cluster;
    private final Share share;
    private final Reporter out;
    private final InstantSource clock;
    private final FolderEntries folder;

    /// The inputs of the last complete push. A lease pushes every few seconds, usually without a change.
    private volatile List<?> pushed = List.of();

    Mirror(ClusterState cluster, Share share, Reporter out, InstantSource clock) {
        this.cluster = cluster;
        this.share = share;
        this.out = out;
        this.clock = clock;
        this.folder = new FolderEntries(cluster, share, clock);
    }

    /// What a manager has that a folder lacks.
    ///
    /// @param known the folder's mark when it asked
    /// @param whole whether all parts have come with their content
    record News(Agreed.Mark known, MirrorParts parts, boolean whole) {
        boolean exists() {
            return Head.revision(parts) > 0;
        }

        boolean isEmpty() {
            return !exists() || !whole && Head.revision(parts) == known.revision();
        }
    }

    /// A manager's answer to a question for the mirror.
    @FunctionalInterface
    interface Source {
        /// As {@link belt.client.MirrorClient#read}.
        MirrorParts parts(List<String> classes, long since);
    }

    /// Needs no lock.
    News fetch(Source manager) {
        Agreed.Mark known = Agreed.markOf(cluster);
        MirrorParts parts = manager.parts(share.classes(), known.revision());
        long revision = Head.revision(parts);
        boolean follows =
                revision == 0
                        || revision == known.revision()
                        || Head.find(parts)
                                .filter(head -> head.epoch().equals(known.epoch()))
                                .isPresent();
        return known.revision() == 0 || follows
                ? new News(known, parts, known.revision() == 0)
                : new News(known, manager.parts(share.classes(), 0), true);
    }

    /// Writes the changes of others into the folder. Its own stay, and stay to be pushed.
    void pull(News news) {
        if (news.isEmpty()) {
            return;
        }
        MirrorParts parts = news.parts();
        String epoch = Head.find(parts).orElseThrow().epoch();
        Map<String, String> own = folder.read();
        Map<String, String> theirs = Entries.unpackAll(parts.contents().values());
        Predicate<String> fetched =
                key ->
                        news.whole()
                                || parts.contents().containsKey(Entries.partOf(key))
                                || !parts.versions().containsKey(Entries.partOf(key));
        Agreed before = Agreed.of(cluster);
        boolean behind =
                epoch.equals(before.mark().epoch())
                        && Head.revision(parts) < before.mark().revision();
        if (!behind) { // else the cluster has lost changes that this folder has seen
            Merge merge =
                    Merge.of(
                            epoch.equals(before.mark().epoch()) ? before : assumed(before, own),
                            own,
                            theirs,
                            fetched);
            merge.displaced().forEach(this::warnOfTwin);
            if (!merge.entries().equals(own)) {
                folder.recordRemovals(own, merge);
                folder.write(own, merge.entries());
                cluster.markShared();
            }
        }
        var digests = new HashMap<>(before.digests());
        digests.keySet().removeIf(key -> !share.has(key) || fetched.test(key));
        digests.putAll(Agreed.digestsOf(theirs));
        new Agreed(
                        new Agreed.Mark(epoch, Head.revision(parts), parts.managers()),
                        digests,
                        Map.of())
                .save(cluster);
    }

    /// For a mirror that the folder meets for the first time. An owner's folder forgets no machine. A personal one began as a copy, and the
    /// cluster knows better.
    private Agreed assumed(Agreed before, Map<String, String> own) {
        if (share == Share.OWNER) {
            return Agreed.NONE;
        }
        if (!before.digests().isEmpty()) {
            return before;
        }
        Map<String, String> digests = Agreed.digestsOf(own);
        digests.keySet().removeIf(key -> Entries.fileOf(key).equals(Entries.JOURNAL));
        return new Agreed(Agreed.Mark.NONE, digests, Map.of());
    }

    private void warnOfTwin(String key) {
        out.warn(
                "another operator also created a machine named "
                        + Entries.subjectOf(key)
                        + ", which remains in the inventory; yours ("
                        + key.substring(key.lastIndexOf('\t') + 1)
                        + ") still exists and is listed by belt gc");
    }

    /// Lets the folder's entries take the place of whatever the mirror has, with the next {@link #push}.
    ///
    /// @param parts all of the mirror
    void beginAnew(MirrorParts parts) {
        cluster.noteMadeByUp(clock);
        Map<String, String> digests =
                Agreed.digestsOf(Entries.unpackAll(parts.contents().values()));
        Entries.CLUSTER_KEYS.forEach(digests::remove);
        new Agreed(new Agreed.Mark(RandomId.next(), 0, parts.managers()), digests, Map.of())
                .save(cluster);
    }

    /// Sends the parts in which the folder differs from what was agreed, which must be the mirror's present state.
    ///
    /// @param managers the cluster's at present
    /// @param write stores parts, and returns their version
    void push(List<String> managers, ToLongFunction<Map<String, Bytes>> write) {
        folder.noteLocalMachines();
        Map<String, String> sources = folder.sources();
        if (List.of(managers, sources, cluster.read(Agreed.FILE)).equals(pushed)) {
            return;
        }
        String digest = digestOf(managers, sources);
        if (!digest.equals(Agreed.pushedSources(cluster))) {
            Agreed agreed = sendChanges(managers, write);
            // The command may have changed a file after it was hashed.
            boolean unchanged = sources.equals(folder.sources());
            agreed.save(cluster, unchanged ? digest : "");
            if (!unchanged) {
                return;
            }
        }
        pushed = List.of(managers, sources, cluster.read(Agreed.FILE));
    }

    private String digestOf(List<String> managers, Map<String, String> sources) {
        return Sha256.ofText(
                share + " " + managers + " " + new TreeMap<>(Agreed.digestsOf(sources)));
    }

    private Agreed sendChanges(List<String> managers, ToLongFunction<Map<String, Bytes>> write) {
        Agreed agreed = Agreed.of(cluster);
        Map<String, String> own = folder.read();
        Map<String, String> digests = Agreed.digestsOf(own);
        keepMirroredKeys(agreed, own, digests);
        var sent = new HashMap<String, List<String>>();
        Stream.concat(digests.keySet().stream(), agreed.digests().keySet().stream())
                .filter(key ->
                        share.has(key) && !agreed.digest(key).equals(digests.getOrDefault(key, "")))
                .forEach(key -> sent.put(key, List.of(digests.getOrDefault(key, ""))));
        long revision = agreed.mark().revision();
        if (!sent.isEmpty() || revision == 0) {
            // first: after a crash the folder must not take its own change for another's
            new Agreed(agreed.mark(), agreed.digests(), sent).save(cluster);
            revision =
                    send(
                            sent.keySet(),
                            own,
                            new Head(agreed.mark().epoch(), cluster.name()),
                            write);
        }
        var mark = new Agreed.Mark(agreed.mark().epoch(), revision, managers);
        return mark.equals(agreed.mark()) ? agreed : new Agreed(mark, digests, Map.of());
    }

    /// No key is ever removed from the mirror, and no retired key is sent. Machines accept the SSH key that the mirror received first,
    /// so only a rotation replaces that one.
    private static void keepMirroredKeys(
            Agreed agreed, Map<String, String> own, Map<String, String> digests) {
        RetiredKeys retired = RetiredKeys.parse(own.getOrDefault(RetiredKeys.FILE, ""));
        for (String key : Entries.CLUSTER_KEYS) {
            String content = own.get(key);
            String mirrored = agreed.digest(key);
            boolean replaceable =
                    mirrored.isEmpty()
                            || !key.startsWith(LentKeys.SSH_KEY)
                            || retired.containsDigest(mirrored);
            if (content == null || retired.contains(content) || !replaceable) {
                digests.compute(key, (_, _) -> mirrored.isEmpty() ? null : mirrored);
            }
        }
    }

    private static long send(
            Set<String> changed,
            Map<String, String> own,
            Head head,
            ToLongFunction<Map<String, Bytes>> write) {
        var parts = new TreeMap<String, Map<String, String>>();
        changed.forEach(key -> parts.put(Entries.partOf(key), new HashMap<>()));
        own.forEach((key, value) -> {
            Map<String, String> part = parts.get(Entries.partOf(key));
            if (part != null) {
                part.put(key, value);
            }
        });
        var batch = new HashMap<>(Map.of(Head.PART, head.pack()));
        int bytes = 0;
        for (Map.Entry<String, Map<String, String>> part : parts.entrySet()) {
            Bytes content = Entries.pack(part.getValue());
            if (bytes > 0 && bytes + content.length() > MAX_WRITE_BYTES) {
                var _ = write.applyAsLong(batch); // the last version counts
                batch = new HashMap<>(Map.of(Head.PART, head.pack()));
                bytes = 0;
            }
            batch.put(part.getKey(), content);
            bytes += content.length();
        }
        return write.applyAsLong(batch);
    }
}
