package belt.provision.ssh.hostkey;

import static java.nio.charset.StandardCharsets.US_ASCII;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.core.TextFile;
import belt.core.shell.HostKeyScripts;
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
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster's `known_hosts`: the pinned host keys. The file has OpenSSH's form, so that `ssh -o UserKnownHostsFile=…`
/// works with it. First contact appends a line, by one write; every other change is written beside the file and
/// renamed. Thread-safe; a lock is held while that small file is written. Processes that change lines hold the
/// cluster's lock; those that only append need none.
public final class KnownHosts {
    private static final FileAttribute<Set<PosixFilePermission>> MODE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    /// The prefix of the comment of a line whose key replaced another one.
    private static final String INSTEAD_OF = "instead-of:";

    private final Path file;
    private final ReentrantLock lock = new ReentrantLock();

    private record Version(@Nullable Object inode, FileTime modified, long size) {}

    /// The file as it was last read; the object's monitor guards both fields.
    private KnownLines last = KnownLines.NONE;

    private @Nullable Version version;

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
        SortedMap<Integer, KnownHostsEntry> pins = pins(read(), target);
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
    private SortedMap<Integer, KnownHostsEntry> pins(KnownLines known, SshTarget target) {
        SortedMap<Integer, KnownHostsEntry> pins = entries(known, target);
        pins.values().removeIf(KnownHostsEntry::marked);
        if (pins.values().stream().anyMatch(pin -> pin.comment().contains(INSTEAD_OF))) {
            pins.values().removeIf(KnownHosts::isFirstBoot);
        }
        return pins;
    }

    private static boolean isFirstBoot(KnownHostsEntry pin) {
        return pin.comment().equals(HostKeyScripts.FIRST_BOOT);
    }

    /// Returns false if the file has no first-boot key. This is much faster than parsing thousands of lines.
    public boolean mayHaveFirstBootKeys() {
        try {
            return TextFile.read(file).contains(HostKeyScripts.FIRST_BOOT);
        } catch (IOException _) {
            return Files.exists(file);
        }
    }

    /// Whether the host's only pinned key is the one from its user data.
    public boolean hasFirstBootKey(SshTarget target) {
        Collection<KnownHostsEntry> pins = pins(read(), target).values();
        return !pins.isEmpty() && pins.stream().allMatch(KnownHosts::isFirstBoot);
    }

    /// Whether this key has overridden a first-boot key whose line remains. OpenSSH accepts both until {@link #succeed} removes it.
    public boolean hasSupersededKey(SshTarget target, SshPublicKey own) {
        return entries(read(), target).values().stream()
                        .anyMatch(each -> !each.marked() && isFirstBoot(each))
                && keysOf(target).equals(List.of(own));
    }

    /// Overrides a first-boot key by appending a line, which does not require the cluster's lock.
    public void supersedeFirstBootKey(SshTarget target, SshPublicKey own) {
        lock.lock();
        try {
            if (hasFirstBootKey(target)) {
                append(
                        target.knownHostsName()
                                + " "
                                + own
                                + " "
                                + INSTEAD_OF
                                + keysOf(target).getFirst().fingerprint());
            }
        } catch (IOException e) {
            throw unwritable(e);
        } finally {
            lock.unlock();
        }
    }

    /// Whether a key is marked `@revoked` for this host.
    public boolean isRevoked(SshTarget target, SshPublicKey key) {
        return entries(read(), target).values().stream()
                .anyMatch(entry -> entry.revoked() && entry.key().equals(key));
    }

    /// Adds a key to those of a host. Idempotent.
    public void pin(SshTarget target, SshPublicKey key) {
        lock.lock();
        try {
            if (pins(read(), target).values().stream()
                    .noneMatch(pin -> pin.intact() && pin.key().equals(key))) {
                append(target.knownHostsName() + " " + key);
            }
        } catch (IOException e) {
            throw unwritable(e);
        } finally {
            lock.unlock();
        }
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
        boolean open;
        try (var channel = FileChannel.open(file)) {
            var end = ByteBuffer.allocate(1);
            open = channel.read(end, Math.max(0, channel.size() - 1)) == 1 && end.get(0) != '\n';
        }
        var bytes = ByteBuffer.wrap(((open ? "\n" : "") + line + "\n").getBytes(US_ASCII));
        try (var channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    /// Makes these the only keys of their hosts. For keys from the provider, which take precedence over any earlier contact.
    /// A provider's key that the machine has replaced since is not restored.
    public void replace(Map<SshTarget, List<SshPublicKey>> keys) {
        replace(keys, Set.of());
    }

    /// @param firstBoot the hosts whose keys came from user data
    public void replace(Map<SshTarget, List<SshPublicKey>> keys, Set<SshTarget> firstBoot) {
        rewrite(known -> {
            var changed =
                    new LinkedHashMap<
                            String, SshTarget>(); // of two machines at one address the last counts
            keys.keySet().forEach(target -> changed.put(target.knownHostsName(), target));
            changed.values()
                    .removeIf(target ->
                            has(
                                    pins(known, target).values(),
                                    keys.getOrDefault(target, List.of())));
            List<String> all = known.without(changed.values());
            changed.forEach((name, target) ->
                    keys.getOrDefault(target, List.of())
                            .forEach(key ->
                                    all.add(
                                            name
                                                    + " "
                                                    + key
                                                    + (firstBoot.contains(target)
                                                            ? " " + HostKeyScripts.FIRST_BOOT
                                                            : ""))));
            return all;
        });
    }

    /// Whether pins are these keys, or the successor of one.
    private static boolean has(Collection<KnownHostsEntry> pins, List<SshPublicKey> given) {
        return pins.stream().map(KnownHostsEntry::key).toList().equals(given)
                || pins.stream()
                        .anyMatch(pin ->
                                given.stream()
                                        .anyMatch(key ->
                                                pin.comment()
                                                        .contains(INSTEAD_OF + key.fingerprint())));
    }

    /// Makes the machines' own keys their only ones, and records their predecessors, so that {@link #replace} does not restore them.
    public void succeed(Map<SshTarget, SshPublicKey> keys) {
        rewrite(known -> {
            List<String> all = known.without(keys.keySet());
            keys.forEach((target, own) -> {
                var line = new StringBuilder(target.knownHostsName() + " " + own);
                for (KnownHostsEntry pin : pins(known, target).values()) {
                    if (pin.comment().contains(INSTEAD_OF)) {
                        line.append(' ').append(pin.comment().strip());
                    } else if (pin.intact() && !pin.key().equals(own)) {
                        line.append(' ').append(INSTEAD_OF).append(pin.key().fingerprint());
                    }
                }
                all.add(line.toString());
            });
            return all;
        });
    }

    /// Moves the keys of hosts to new addresses. All at once: one host may get another one's former address.
    ///
    /// @param moves old target → new target
    public void move(Map<SshTarget, SshTarget> moves) {
        rewrite(known -> {
            var moved = new ArrayList<String>();
            moves.forEach((from, to) ->
                    pins(known, from)
                            .values()
                            .forEach(entry -> moved.add(entry.lineFor(to.knownHostsName()))));
            if (moved.isEmpty()) {
                return known.lines();
            }
            List<String> all =
                    known.without(
                            Stream.concat(moves.keySet().stream(), moves.values().stream())
                                    .toList());
            all.addAll(moved);
            return all;
        });
    }

    /// Removes the keys of hosts after their machines were removed: their addresses may be reused by others.
    public void forget(Collection<SshTarget> targets) {
        rewrite(known ->
                known.without(
                        targets.stream()
                                .filter(target -> !pins(known, target).isEmpty())
                                .toList()));
    }

    /// Those of a host, by the numbers of their lines.
    private SortedMap<Integer, KnownHostsEntry> entries(KnownLines known, SshTarget target) {
        known.findBroken()
                .ifPresent(number -> {
                    throw broken(number, "not a host key line");
                });
        SortedMap<Integer, KnownHostsEntry> entries = known.of(target);
        entries.entrySet()
                .removeIf(each ->
                        known.isOpen(each.getKey())
                                && !each.getValue().intact()
                                && !each.getValue().revoked());
        return entries;
    }

    private BeltException broken(int line, String what) {
        return new BeltException.InvalidInput(
                        SshProblem.KNOWN_HOSTS_UNREADABLE, file + ":" + line + ": " + what)
                .withRemedy("sed -n " + line + "p " + ShellWords.quote(file.toString()));
    }

    /// Every login asks for keys, so an unchanged file is not read again.
    private synchronized KnownLines read() {
        try {
            if (!Files.exists(file)) {
                return KnownLines.NONE;
            }
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            var found =
                    new Version(
                            attributes.fileKey(), attributes.lastModifiedTime(), attributes.size());
            if (!found.equals(version)) {
                last = last.next(TextFile.read(file));
                version = found;
            }
            return last;
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    SshProblem.KNOWN_HOSTS_UNREADABLE, "cannot read " + file + ": " + e, e);
        }
    }

    private void rewrite(Function<KnownLines, List<String>> change) {
        lock.lock();
        try {
            KnownLines before = read();
            List<String> after = change.apply(before);
            if (!after.equals(before.lines())) {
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
