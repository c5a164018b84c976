package belt.provision.step;

import static belt.core.ShellWords.quote;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.core.tar.TarOutput;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.system.NodePaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes archives with only those files of a node bundle that a machine lacks; it copies the others from the version
/// that it has. Files are compared by digest, so this works between any two versions. Of belt's own jars only the
/// changed entries are sent. Machines with the same version share an archive. Closing it deletes them.
public final class BundleUpdates implements AutoCloseable {
    /// The cache of loaded classes changes with every class. It is larger than all of belt's classes by far, and beltd
    /// starts without it, too.
    private static final String CLASS_CACHE = "lib/beltd.aot";

    private static final Logger LOG = LoggerFactory.getLogger(BundleUpdates.class);
    private static final Predicate<String> PLAIN =
            Pattern.compile("[A-Za-z0-9._+/@$-]+").asMatchPredicate();
    private static final Pattern SEPARATOR = Pattern.compile(" [ *]\\./");

    private final Map<String, List<Part>> contents = new ConcurrentHashMap<>();
    private final Map<String, NodeBundle> archives = new ConcurrentHashMap<>();
    private final JarDeltas jars = new JarDeltas();

    private record Part(TarEntry entry, String sha256) {}

    /// A file in the archive with a line for each file that is left out: time, mode, path below `/opt/belt`, path in the bundle. A
    /// jar's line may continue with its digest and its ranges, `START:LENGTH` from 1 on: of the former jar, or with
    /// `+` in front of the archive's file `PATH.added`.
    private static final String COPIES = ".copies";

    /// Compares a bundle with a version that a machine has.
    ///
    /// @return empty if the whole bundle must be sent
    Optional<NodeBundle> find(SshSession session, Step.InstallBundle step)
            throws InterruptedException {
        Map<String, String> there = files(session, step.base());
        if (there.isEmpty()) {
            return Optional.empty();
        }
        try {
            List<Part> parts =
                    contents.computeIfAbsent(step.bundle().sha256(), _ -> read(step.bundle()));
            return Optional.of(update(session, step, parts, there));
        } catch (IOException | UncheckedIOException e) {
            LOG.info("the node bundle is sent as a whole: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /// Digest → path. The order of the listing has no effect, so equal machines get the same archive.
    private static Map<String, String> files(SshSession session, String base)
            throws InterruptedException {
        ExecResult result =
                session.run(
                        RemoteCommand.of(
                                        "cd "
                                                + quote(NodePaths.BUNDLES + "/" + base)
                                                + " && find . -type f -exec sha256sum {} +")
                                .root()
                                .to("compare its node bundle"));
        var files = new TreeMap<String, String>();
        if (result.ok()) {
            result.stdout()
                    .lines()
                    .map(line -> SEPARATOR.split(line, 2))
                    .filter(words -> words.length == 2 && PLAIN.test(words[1]))
                    .forEach(words ->
                            files.merge(
                                    words[0],
                                    base + "/" + words[1],
                                    BinaryOperator.minBy(Comparator.<String>naturalOrder())));
        }
        return files;
    }

    private NodeBundle update(
            SshSession session,
            Step.InstallBundle step,
            List<Part> parts,
            Map<String, String> there)
            throws IOException, InterruptedException {
        boolean ownRuntime = step.runtime().isEmpty();
        var missing = new ArrayList<Part>();
        var copies = new StringBuilder();
        for (Part part : parts) {
            String from = there.get(part.sha256());
            if (!ownRuntime && part.entry().path().startsWith("runtime/")) {
                continue;
            }
            if (from == null || !PLAIN.test(part.entry().path())) {
                missing.add(part);
            } else {
                copies.append(line(part, from)).append('\n');
            }
        }
        leaveCacheOut(missing);

        var whole = new HashSet<String>();
        var added = new TreeMap<String, byte[]>();
        var key = new StringBuilder(step.bundle().sha256());
        for (Part part : missing) {
            String path = part.entry().path();
            JarDeltas.Patch patch =
                    PLAIN.test(path)
                            ? jars.find(session, step.bundle(), path, there).orElse(null)
                            : null;
            key.append('\n').append(path);
            if (patch == null) {
                whole.add(path);
            } else {
                key.append(' ').append(patch.fromSha256());
                added.put(path + ".added", patch.delta().added().toArray());
                copies.append(line(part, patch)).append('\n');
            }
        }
        added.put(COPIES, copies.toString().getBytes(StandardCharsets.UTF_8));
        key.append(copies);
        NodeBundle archive =
                archives.computeIfAbsent(key.toString(), _ -> write(step.bundle(), whole, added));
        LOG.debug(
                "update from {}: {} of {} files changed, {} bytes",
                step.base(),
                missing.size(),
                parts.size(),
                Files.size(archive.archive()));
        return archive;
    }

    private static String line(Part part, String from) {
        TarEntry entry = part.entry();
        return String.join(
                " ",
                Long.toString(entry.modified().getEpochSecond()),
                Integer.toOctalString(entry.mode()),
                from,
                entry.path());
    }

    private static String line(Part part, JarDeltas.Patch patch) {
        return patch.delta().ranges().stream()
                .map(range ->
                        (range.former() ? "" : "+") + (range.offset() + 1) + ":" + range.length())
                .collect(
                        Collectors.joining(
                                " ", line(part, patch.from()) + " " + part.sha256() + " ", ""));
    }

    /// Unless so much else changed that it matters little.
    private static void leaveCacheOut(List<Part> missing) {
        long cache = 0;
        long others = 0;
        for (Part part : missing) {
            if (part.entry().path().equals(CLASS_CACHE)) {
                cache = part.entry().sizeBytes();
            } else {
                others += part.entry().sizeBytes();
            }
        }
        if (others < cache) {
            missing.removeIf(part -> part.entry().path().equals(CLASS_CACHE));
        }
    }

    private static List<Part> read(NodeBundle bundle) {
        var parts = new ArrayList<Part>();
        try (InputStream in = bundle.openTar()) {
            var entries = new TarInput(in);
            for (var next = entries.next(); next.isPresent(); next = entries.next()) {
                TarEntry entry = next.get();
                if (entry.type() == TarEntry.Type.OTHER) {
                    throw new IOException(entry.name() + " has an unsupported type");
                }
                if (entry.isFile()) {
                    MessageDigest digest = sha256();
                    entries.transferTo(
                            new DigestOutputStream(OutputStream.nullOutputStream(), digest));
                    parts.add(new Part(entry, HexFormat.of().formatHex(digest.digest())));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(parts);
    }

    /// All folders and links, these files of the bundle, and the added ones.
    private static NodeBundle write(
            NodeBundle bundle, Set<String> wanted, Map<String, byte[]> added) {
        try {
            Path archive = Files.createTempFile("belt-bundle-", ".tar.gz");
            try (InputStream in = bundle.openTar();
                    var out = new QuickGzip(Files.newOutputStream(archive))) {
                var tar = new TarOutput(out);
                var entries = new TarInput(in);
                for (var next = entries.next(); next.isPresent(); next = entries.next()) {
                    TarEntry entry = next.get();
                    if (!entry.isFile() || wanted.contains(entry.path())) {
                        tar.copy(entry, entries);
                    }
                }
                for (var file : added.entrySet()) {
                    tar.file(file.getKey(), 0600, Instant.EPOCH, file.getValue());
                }
                tar.finish();
            }
            return new NodeBundle(archive, Sha256.ofFile(archive), bundle.version(), bundle.arch());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Compresses as little as the bundle itself is: the machine waits meanwhile.
    private static final class QuickGzip extends GZIPOutputStream {
        QuickGzip(OutputStream out) throws IOException {
            super(out, 1 << 16);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new BeltException.Bug("no SHA-256", e);
        }
    }

    @Override
    public void close() {
        for (NodeBundle archive : archives.values()) {
            try {
                Files.deleteIfExists(archive.archive());
            } catch (IOException e) {
                LOG.warn("{} cannot be deleted: {}", archive.archive(), e.toString());
            }
        }
    }
}
