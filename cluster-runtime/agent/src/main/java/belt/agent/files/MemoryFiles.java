package belt.agent.files;

import belt.agent.problem.AgentProblem;
import belt.agent.task.TaskFiles;
import belt.agent.task.TaskWork;
import belt.api.TaskMessage.FileReply;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.codec.RecordCodec;
import belt.linux.Command;
import belt.linux.MountTable;
import belt.model.ContainerSpec;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.SecretValues;
import belt.model.TaskId;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Secrets and configs as files in memory, a folder for each task. They survive a restart of beltd, as the tasks do,
/// but not a reboot.
///
/// The lock guards the folder's content and its mount; it is not held during requests to the leader.
public final class MemoryFiles implements TaskFiles {
    private static final Set<String> MEMORY = Set.of("tmpfs", "ramfs");
    private static final String UNFINISHED = ".new";

    private final Path folder;
    private final FileRequests requests;
    private final ReentrantLock lock = new ReentrantLock();

    /// @param folder where to keep them; if it is on a disk, a tmpfs is mounted there while it is needed
    public MemoryFiles(Path folder, FileRequests requests) {
        this.folder = folder;
        this.requests = requests;
    }

    /// @param path its path in a container
    private record Content(FileReference file, String path, Bytes bytes) {}

    @Override
    public Path place(TaskWork work) throws InterruptedException {
        Path home = home(work.id());
        if (Files.isDirectory(home)) {
            return home; // it was moved there atomically
        }
        List<Content> contents = fetch(work);
        lock.lockInterruptibly();
        try {
            requireMemory();
            Path fresh = folder.resolve(work.id() + UNFINISHED);
            try {
                delete(fresh);
                for (Content each : contents) {
                    write(fresh, each);
                }
                openToReaders(fresh);
                Files.move(fresh, home, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                delete(fresh);
            }
            return home;
        } catch (ClosedByInterruptException e) {
            throw new InterruptedException("interrupted while files were written");
        } catch (IOException e) {
            throw unusable(e);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public SecretValues storedSecrets(TaskWork work) throws InterruptedException {
        return RecordCodec.of(SecretValues.class)
                .decode(requests.ask(work.id(), SecretValues.FILE).content().toArray());
    }

    @Override
    public void link(TaskId creator, TaskId task) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            delete(home(creator));
            Files.createSymbolicLink(home(creator), Path.of(task.value()));
        } catch (IOException e) {
            throw unusable(e);
        } finally {
            lock.unlock();
        }
    }

    private Path home(TaskId task) {
        return folder.resolve(task.value());
    }

    private List<Content> fetch(TaskWork work) throws InterruptedException {
        Map<String, FileReply> replies = new HashMap<>();
        Map<String, Bytes> raw = new HashMap<>();
        ContainerSpec container = work.spec().task().container();
        for (FileReference file : container.files().toList()) {
            if (!replies.containsKey(file.id())) {
                FileReply reply = requests.ask(work.id(), file.id());
                replies.put(file.id(), reply);
                raw.put(file.id(), reply.content());
            }
        }
        boolean templated =
                replies.values().stream().anyMatch(reply -> !reply.template().isEmpty());
        var template =
                new FileTemplate(work, raw, templated ? work.storedSecrets() : SecretValues.NONE);
        var contents = new ArrayList<Content>();
        for (FileKind kind : FileKind.values()) {
            for (FileReference file :
                    kind == FileKind.SECRET ? container.secrets() : container.configs()) {
                FileReply reply = replies.get(file.id());
                Bytes bytes = reply == null ? Bytes.empty() : reply.content();
                boolean filled = reply != null && !reply.template().isEmpty();
                contents.add(
                        new Content(
                                file,
                                kind.path(file.target()),
                                filled ? template.fill(file, bytes) : bytes));
            }
        }
        return contents;
    }

    private static void write(Path home, Content content) throws IOException {
        FileReference file = content.file();
        Path at = home.resolve(content.path().substring(1)).normalize();
        if (at.equals(home) || !at.startsWith(home)) {
            throw new BeltException.InvalidInput(
                    AgentProblem.UNSUPPORTED,
                    "cannot mount " + file.name() + ": invalid target path " + content.path());
        }
        Files.createDirectories(at.getParent());
        Files.write(at, content.bytes().toArray());
        Files.setAttribute(at, "unix:uid", number(file, file.uid()));
        Files.setAttribute(at, "unix:gid", number(file, file.gid()));
        Files.setAttribute(at, "unix:mode", (int) file.mode() & 07777);
    }

    private static int number(FileReference file, String owner) {
        try {
            return owner.isEmpty() ? 0 : Integer.parseUnsignedInt(owner);
        } catch (NumberFormatException e) {
            throw new BeltException.InvalidInput(
                    AgentProblem.UNSUPPORTED,
                    "cannot set the owner of "
                            + file.name()
                            + " to "
                            + owner
                            + ": the UID and GID must be numeric");
        }
    }

    /// The files' own modes control read access; only root can enter the parent folder.
    private static void openToReaders(Path home) throws IOException {
        try (Stream<Path> all = Files.walk(home)) {
            for (Path each : all.filter(Files::isDirectory).toList()) {
                Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
    }

    private void requireMemory() throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        boolean inMemory =
                MountTable.own()
                        .holding(folder.toRealPath())
                        .filter(mount -> MEMORY.contains(mount.type()))
                        .isPresent();
        if (!inMemory) {
            Command.of(
                            "mount",
                            "-t",
                            "tmpfs",
                            "-o",
                            "mode=0700,nosuid,nodev",
                            "belt-files",
                            folder.toString())
                    .output();
        }
    }

    @Override
    public void forget(TaskId task) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            // A link belongs to the task that it points to.
            for (String name : children()) {
                Path child = folder.resolve(name);
                String owner =
                        Files.isSymbolicLink(child)
                                ? Files.readSymbolicLink(child).toString()
                                : name;
                if (owner.equals(task.value())) {
                    delete(child);
                }
            }
            releaseMemory();
        } catch (IOException e) {
            throw unusable(e);
        } finally {
            lock.unlock();
        }
    }

    /// Files mounted by a container stay until it ends.
    private void releaseMemory() throws IOException, InterruptedException {
        if (Files.isDirectory(folder)
                && children().isEmpty()
                && MountTable.own().isMountPoint(folder.toRealPath())) {
            Command.of("umount", folder.toString()).output();
        }
    }

    @Override
    public void sweep(Predicate<TaskId> held) throws InterruptedException {
        List<String> found;
        lock.lockInterruptibly();
        try {
            found = children();
        } catch (IOException e) {
            throw unusable(e);
        } finally {
            lock.unlock();
        }
        for (String task : found) {
            if (!task.endsWith(UNFINISHED) && !held.test(new TaskId(task))) {
                forget(new TaskId(task));
            }
        }
    }

    private List<String> children() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(each -> each.getFileName().toString()).toList();
        }
    }

    private static void delete(Path tree) throws IOException {
        if (!Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    private BeltException unusable(IOException cause) {
        return new BeltException.OperationFailed(
                        AgentProblem.FILES_UNUSABLE,
                        "cannot store secrets and configs in " + folder,
                        cause)
                .withDetail(cause.toString());
    }
}
