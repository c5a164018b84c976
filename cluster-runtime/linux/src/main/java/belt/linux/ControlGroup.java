package belt.linux;

import belt.core.BeltException;
import belt.core.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One group of processes in every hierarchy of the host. Creating, limiting and removing are idempotent.
public final class ControlGroup {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final int SIGKILL = 9;

    private final CgroupLayout layout;
    private final String path;

    ControlGroup(CgroupLayout layout, String path) {
        this.layout = layout;
        this.path = path;
    }

    /// Its folder in one hierarchy.
    public Path folder(CgroupLayout.Hierarchy hierarchy) {
        return hierarchy.root().resolve(path);
    }

    /// Its folders in all hierarchies, the one that tracks processes first.
    public List<Path> folders() {
        return layout.hierarchies().stream().map(this::folder).toList();
    }

    /// Whether it exists.
    public boolean exists() {
        return folders().stream().anyMatch(Files::isDirectory);
    }

    /// Creates the group in every hierarchy and sets its limits.
    ///
    /// @throws BeltException.OperationFailed if a limit cannot be set on this host
    public void create(CgroupLimits limits) {
        for (CgroupLayout.Hierarchy hierarchy : layout.hierarchies()) {
            new CgroupFolder(hierarchy, path).create(limits);
        }
    }

    /// Moves a process into the group; its future children belong to it too.
    public void add(long pid) {
        for (Path folder : folders()) {
            try {
                PseudoFile.write(folder.resolve("cgroup.procs"), Long.toString(pid));
            } catch (IOException e) {
                throw new BeltException.OperationFailed(
                        LinuxProblem.CGROUP, "process " + pid + " cannot enter " + folder, e);
            }
        }
    }

    /// The live processes in the group and its subgroups, without zombies.
    public List<Long> processes() {
        if (layout.hierarchies().isEmpty()) {
            return List.of();
        }
        var pids = new ArrayList<Long>();
        for (Path folder : subfolders(folder(layout.hierarchies().getFirst()))) {
            PseudoFile.read(folder.resolve("cgroup.procs")).stream()
                    .flatMap(String::lines)
                    .map(Long::parseLong)
                    .filter(pid -> pid > 0 && ProcessId.find(pid).isPresent())
                    .forEach(pids::add);
        }
        return List.copyOf(pids);
    }

    /// Freezes its processes; `thaw` resumes them.
    public void freeze() {
        setFrozen(true);
    }

    public void thaw() {
        setFrozen(false);
    }

    /// Kills all processes in the group, and returns once they are gone.
    ///
    /// @throws BeltException.OperationFailed if some remain after the timeout
    public void kill(Duration timeout) throws InterruptedException {
        if (!exists()) {
            return;
        }
        setFrozen(false);
        if (!Deadline.in(timeout).await(POLL_INTERVAL, this::killOnce)) {
            throw new BeltException.OperationFailed(
                    LinuxProblem.CGROUP,
                    "processes "
                            + processes()
                            + " of "
                            + path
                            + " outlived SIGKILL for "
                            + timeout.toSeconds()
                            + " s");
        }
    }

    /// Removes the group and its subgroups, which must have no processes. The parent group is removed too if it has
    /// become empty.
    public void remove(Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.in(timeout);
        for (Path folder : folders()) {
            if (!deadline.await(POLL_INTERVAL, () -> removeOnce(folder))) {
                throw new BeltException.OperationFailed(
                        LinuxProblem.CGROUP, "control group " + folder + " is still in use");
            }
        }
        for (CgroupLayout.Hierarchy hierarchy : layout.hierarchies()) {
            Path parent = folder(hierarchy).getParent();
            if (parent != null && !parent.equals(hierarchy.root())) {
                // the kernel still counts the removed group for a moment
                deadline.await(POLL_INTERVAL, () -> removeParentOnce(parent));
            }
        }
    }

    private boolean killOnce() {
        List<Long> left = processes();
        left.forEach(pid -> Native.kill(pid.intValue(), SIGKILL));
        if (!left.isEmpty()) {
            thawSubgroups();
        }
        return left.isEmpty();
    }

    /// With version 1, a frozen process, such as one in a paused container, dies only once its own group is thawed.
    private void thawSubgroups() {
        for (Path folder :
                layout.find("freezer").map(each -> subfolders(folder(each))).orElse(List.of())) {
            try {
                PseudoFile.write(folder.resolve("freezer.state"), "THAWED");
            } catch (IOException e) {
                return; // a group of version 2, or one that was just removed: the caller tries
                // again
            }
        }
    }

    private void setFrozen(boolean frozen) {
        for (CgroupLayout.Hierarchy hierarchy : layout.hierarchies()) {
            Path folder = folder(hierarchy);
            try {
                if (Files.exists(folder.resolve("freezer.state"))) {
                    PseudoFile.write(folder.resolve("freezer.state"), frozen ? "FROZEN" : "THAWED");
                } else if (Files.exists(folder.resolve("cgroup.freeze"))) {
                    PseudoFile.write(folder.resolve("cgroup.freeze"), frozen ? "1" : "0");
                }
            } catch (IOException e) {
                throw new BeltException.OperationFailed(
                        LinuxProblem.CGROUP, folder + " cannot be frozen or thawed", e);
            }
        }
    }

    private static boolean removeOnce(Path folder) {
        for (Path each : subfolders(folder).reversed()) {
            removeIfEmpty(each);
        }
        return !Files.isDirectory(folder);
    }

    /// @return whether it is gone, or has another group in it, whose removal will remove it
    private static boolean removeParentOnce(Path parent) {
        removeIfEmpty(parent);
        return subfolders(parent).size() != 1;
    }

    private static void removeIfEmpty(Path folder) {
        try {
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            // Busy: the kernel has not released a process yet, or there is a subgroup. The caller
            // tries again.
            return;
        }
    }

    /// The folder and its subfolders, parents first. A subgroup that is removed during the listing does not hide the others.
    private static List<Path> subfolders(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        var found = new ArrayList<>(List.of(folder));
        entries(folder).forEach(entry -> found.addAll(subfolders(entry)));
        return found;
    }

    private static List<Path> entries(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of(); // the group was just removed
        }
    }
}
