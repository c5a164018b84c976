package belt.provision.step;

import static belt.core.ShellWords.quote;

import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.system.NodePaths;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Compares belt's own jars in a node bundle with those that machines have. A former jar is read from the first machine
/// that has it; the others wait for that, by the lock.
final class JarDeltas {
    /// The group is the name without its version.
    private static final Pattern OWN_JAR =
            Pattern.compile("(?:.*/)?lib/(belt[a-z-]*)-[0-9][^/]*\\.jar");

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Optional<JarDelta>> deltas = new HashMap<>();

    /// @param from the former jar, below `/opt/belt`
    /// @param fromSha256 its digest
    record Patch(String from, String fromSha256, JarDelta delta) {}

    /// @param path of a file in the bundle
    /// @param there the machine's files: digest → path below `/opt/belt`
    /// @return empty if the file must be sent
    Optional<Patch> find(
            SshSession session, NodeBundle bundle, String path, Map<String, String> there)
            throws IOException, InterruptedException {
        Optional<String> name = name(path);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        for (var file : there.entrySet()) {
            if (!file.getValue().contains(name.get()) || !name.equals(name(file.getValue()))) {
                continue;
            }
            String key = bundle.sha256() + path + file.getKey();
            lock.lockInterruptibly();
            try {
                Optional<JarDelta> delta = deltas.get(key);
                if (delta == null) {
                    byte[] wanted = content(bundle, path);
                    delta =
                            read(session, file.getValue())
                                    .filter(former -> Sha256.ofBytes(former).equals(file.getKey()))
                                    .map(former -> JarDelta.between(former, wanted));
                    deltas.put(key, delta);
                }
                return delta.map(found -> new Patch(file.getValue(), file.getKey(), found));
            } finally {
                lock.unlock();
            }
        }
        return Optional.empty();
    }

    private static Optional<String> name(String path) {
        Matcher own = OWN_JAR.matcher(path);
        return own.matches() ? Optional.of(own.group(1)) : Optional.empty();
    }

    private static Optional<byte[]> read(SshSession session, String path)
            throws InterruptedException {
        var content = new ByteArrayOutputStream();
        ExecResult result =
                session.run(
                        RemoteCommand.of("head -c 8388608 " + quote(NodePaths.BUNDLES + "/" + path))
                                .root()
                                .to("compare its node bundle")
                                .writing(content, OutputStream.nullOutputStream()));
        return result.ok() ? Optional.of(content.toByteArray()) : Optional.empty();
    }

    private static byte[] content(NodeBundle bundle, String path) throws IOException {
        try (InputStream in = bundle.openTar()) {
            var entries = new TarInput(in);
            for (var next = entries.next(); next.isPresent(); next = entries.next()) {
                TarEntry entry = next.get();
                if (entry.path().equals(path)) {
                    return entries.readAllBytes();
                }
            }
        }
        throw new IOException(bundle.archive() + " has no " + path);
    }
}
