package belt.provision.ssh.hostkey;

import static java.nio.charset.StandardCharsets.US_ASCII;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.core.TextFile;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshPublicKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A cluster's `known_hosts`: the pinned host keys. The file has OpenSSH's form, so that `ssh -o UserKnownHostsFile=…`
/// works with it. First contact appends a line, by one write; every other change is written beside the file and
/// renamed. Thread-safe; the only lock is held while that small file is written. Processes that change lines hold the
/// cluster's lock; those that only append need none.
public final class KnownHosts {
    private static final FileAttribute<Set<PosixFilePermission>> MODE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    /// The prefix of the comment of a line whose key replaced another one.
    private static final String INSTEAD_OF = "instead-of:";

    private final Path file;
    private final ReentrantLock lock = new ReentrantLock();

    /// @param file need not exist yet; its folder must
    public KnownHosts(Path file) {
        this.file = file;
    }

    /// The option of OpenSSH that names a file, as one word: there a blank separates files, and `%` begins a token.
    public static String option(Path file) {
        String value = file.toAbsolutePath().toString().replace("%", "%%");
        return "UserKnownHostsFile=" + (value.contains(" ") ? '"' + value + '"' : value);
    }

    /// The file's path.
    public Path file() {
        return file;
    }

    /// The pinned keys of a host, in the file's order; empty if it is unknown.
    ///
    /// @throws BeltException.InvalidInput if it has only damaged keys: it must not pass for a new host
    public List<SshPublicKey> keysOf(SshTarget target) {
        SortedMap<Integer, KnownHostsEntry> pins = pins(target);
        List<SshPublicKey> keys =
                pins.values().stream()
                        .filter(KnownHostsEntry::intact)
                        .map(KnownHostsEntry::key)
                        .toList();
        if (keys.isEmpty() && !pins.isEmpty()) {
            throw broken(pins.firstKey(), "the key of " + target.knownHostsName() + " is damaged");
        }
        return keys;
    }

    /// The entries that pin a key of a host, damaged ones too, by the numbers of their lines.
    private SortedMap<Integer, KnownHostsEntry> pins(SshTarget target) {
        SortedMap<Integer, KnownHostsEntry> pins = entries();
        pins.values().removeIf(entry -> entry.marked() || !entry.matches(target.knownHostsName()));
        return pins;
    }

    private List<SshPublicKey> writtenKeysOf(SshTarget target) {
        return pins(target).values().stream().map(KnownHostsEntry::key).toList();
    }

    /// Whether a key is marked `@revoked` for this host.
    public boolean isRevoked(SshTarget target, SshPublicKey key) {
        return entries().values().stream()
                .anyMatch(entry ->
                        entry.revoked()
                                && entry.matches(target.knownHostsName())
                                && entry.key().equals(key));
    }

    /// Adds a key to those of a host. Idempotent.
    public void pin(SshTarget target, SshPublicKey key) {
        rewrite(lines -> {
            var line = target.knownHostsName() + " " + key;
            var all = new ArrayList<>(lines);
            if (pins(target).values().stream()
                    .noneMatch(pin -> pin.intact() && pin.key().equals(key))) {
                all.add(line);
            }
            return all;
        });
    }

    /// Adds the first key of a host.
    ///
    /// @return false if the host has other keys by now; nothing was written then
    public boolean pinFirst(SshTarget target, SshPublicKey key) {
        lock.lock();
        try {
            List<SshPublicKey> there = keysOf(target);
            if (there.isEmpty()) {
                append(target.knownHostsName() + " " + key);
            }
            return there.isEmpty() || there.contains(key);
        } catch (IOException e) {
            throw unwritable(e);
        } finally {
            lock.unlock();
        }
    }

    /// One write, so that concurrent appends of several processes are not lost. If another one has half written its line,
    /// an empty line follows it.
    private void append(String line) throws IOException {
        if (!Files.exists(file)) {
            try {
                Files.createFile(file, MODE);
            } catch (FileAlreadyExistsException _) {
                // another process was faster
            }
        }
        byte[] before = Files.readAllBytes(file);
        boolean open = before.length > 0 && before[before.length - 1] != '\n';
        var bytes = ByteBuffer.wrap(((open ? "\n" : "") + line + "\n").getBytes(US_ASCII));
        try (var channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    /// Makes these the only keys of a host. For keys from the provider, which take precedence over any earlier contact.
    /// A provider's key that the machine has replaced since is not restored.
    public void replace(SshTarget target, Collection<SshPublicKey> keys) {
        if (writtenKeysOf(target).equals(List.copyOf(keys))
                || keys.stream().anyMatch(key -> isSucceeded(target, key))) {
            return;
        }
        rewrite(lines -> {
            var all = new ArrayList<>(without(lines, target));
            keys.forEach(key -> all.add(target.knownHostsName() + " " + key));
            return all;
        });
    }

    /// Replaces a key from the provider by the machine's own, and records that, so that {@link #replace} does not
    /// restore the old one.
    public void succeed(SshTarget target, SshPublicKey given, SshPublicKey own) {
        rewrite(lines -> {
            var all = new ArrayList<>(without(lines, target));
            all.add(target.knownHostsName() + " " + own + " " + INSTEAD_OF + given.fingerprint());
            return all;
        });
    }

    private boolean isSucceeded(SshTarget target, SshPublicKey given) {
        return pins(target).values().stream()
                .anyMatch(entry -> entry.comment().endsWith(INSTEAD_OF + given.fingerprint()));
    }

    /// Moves the keys of hosts to new addresses. All at once: one host may get another one's former address.
    ///
    /// @param moves old target → new target
    public void move(Map<SshTarget, SshTarget> moves) {
        if (moves.keySet().stream().allMatch(from -> pins(from).isEmpty())) {
            return;
        }
        rewrite(lines -> {
            var kept = lines;
            var moved = new ArrayList<String>();
            for (Map.Entry<SshTarget, SshTarget> move : moves.entrySet()) {
                pins(move.getKey()).values().stream()
                        .map(entry -> entry.lineFor(move.getValue().knownHostsName()))
                        .forEach(moved::add);
                kept = without(without(kept, move.getKey()), move.getValue());
            }
            var all = new ArrayList<>(kept);
            all.addAll(moved);
            return all;
        });
    }

    /// Removes a host's keys after its machine was removed: its address may be reused by another one.
    public void forget(SshTarget target) {
        if (!pins(target).isEmpty()) {
            rewrite(lines -> without(lines, target));
        }
    }

    private List<String> without(List<String> lines, SshTarget target) {
        return lines.stream()
                .filter(line ->
                        KnownHostsEntry.parse(line)
                                .filter(e -> !e.marked())
                                .filter(e -> e.matches(target.knownHostsName()))
                                .isEmpty())
                .toList();
    }

    /// By the numbers of their lines.
    private SortedMap<Integer, KnownHostsEntry> entries() {
        var entries = new TreeMap<Integer, KnownHostsEntry>();
        String[] lines = text().split("\n", -1);
        for (int number = 1; number <= lines.length; number++) {
            String line = lines[number - 1];
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            Optional<KnownHostsEntry> entry = KnownHostsEntry.parse(line);
            if (number == lines.length) { // without its end: another process may be appending it
                entry = entry.filter(each -> each.intact() || each.revoked());
            } else if (entry.isEmpty()) {
                throw broken(number, "not a host key line");
            }
            if (entry.isPresent()) {
                entries.put(number, entry.get());
            }
        }
        return entries;
    }

    private BeltException broken(int line, String what) {
        return new BeltException.InvalidInput(
                        SshProblem.KNOWN_HOSTS_UNREADABLE, file + ":" + line + ": " + what)
                .withRemedy("sed -n " + line + "p " + ShellWords.quote(file.toString()));
    }

    /// As for OpenSSH, a carriage return ends no line.
    private List<String> lines() {
        List<String> lines = List.of(text().split("\n", -1));
        return lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }

    private String text() {
        try {
            return Files.exists(file) ? TextFile.read(file) : "";
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    SshProblem.KNOWN_HOSTS_UNREADABLE, "cannot read " + file + ": " + e, e);
        }
    }

    private void rewrite(UnaryOperator<List<String>> change) {
        lock.lock();
        try {
            List<String> before = lines();
            List<String> after = change.apply(before);
            if (!after.equals(before)) {
                write(after);
            }
        } catch (IOException | UncheckedIOException e) {
            throw unwritable(e);
        } finally {
            lock.unlock();
        }
    }

    private BeltException unwritable(Exception e) {
        return new BeltException.OperationFailed(
                SshProblem.KNOWN_HOSTS_UNREADABLE, "cannot write " + file + ": " + e, e);
    }

    private void write(List<String> lines) throws IOException {
        AtomicFile.of(file)
                .withMode("rw-------")
                .ofManyWriters()
                .write(lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
    }
}
