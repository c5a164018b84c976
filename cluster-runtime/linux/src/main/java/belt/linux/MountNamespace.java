package belt.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// The mounts that another process sees.
///
/// @param pid that process
public record MountNamespace(long pid) {
    private static final int CLONE_FS = 0x200;
    private static final int CLONE_NEWNS = 0x20000;
    private static final int O_PATH = 0x200000;
    private static final long AT_FDCWD = -100;
    private static final long OPEN_TREE = 428;
    private static final long OPEN_TREE_CLONE = 1;
    private static final long MOVE_MOUNT = 429;
    private static final long FROM_DESCRIPTOR_FOLLOWING_LINKS = 0x4 | 0x10;
    private static final int MNT_DETACH = 2;
    private static final long REMOUNT_BIND_READ_ONLY = 0x20 | 0x1000 | 0x1;

    private static final ValueLayout INT = ValueLayout.JAVA_INT;
    private static final ValueLayout LONG = ValueLayout.JAVA_LONG;
    private static final ValueLayout POINTER = ValueLayout.ADDRESS;
    private static final MethodHandle UNSHARE =
            Native.link("unshare", FunctionDescriptor.of(INT, INT));
    private static final MethodHandle UMOUNT =
            Native.link("umount2", FunctionDescriptor.of(INT, POINTER, INT));
    private static final MethodHandle MOUNT =
            Native.link(
                    "mount", FunctionDescriptor.of(INT, POINTER, POINTER, POINTER, LONG, POINTER));
    private static final MethodHandle SYSCALL =
            Native.link(
                    "syscall",
                    FunctionDescriptor.of(LONG, LONG, LONG, POINTER, LONG, POINTER, LONG),
                    Linker.Option.firstVariadicArg(1));

    /// Whether a path there leads to a file of this process. Below `/proc/PID/root` an absolute link, such as `/var/run`,
    /// would lead back out.
    public boolean isSameFile(String there, Path here) throws IOException, InterruptedException {
        int file =
                check(
                        "opening " + there,
                        inside(() -> Native.open(there, O_PATH | Descriptors.CLOSE_ON_EXEC, 0)));
        try {
            return Files.isSameFile(Path.of("/proc/self/fd/" + file), here);
        } finally {
            Native.close(file);
        }
    }

    /// Mounts a file of this process in place of the one that is mounted there.
    ///
    /// @throws IOException before Linux 5.2, and then changes nothing
    public void replace(String there, Path here, boolean readOnly)
            throws IOException, InterruptedException {
        Arena arena = Arena.ofAuto();
        MemorySegment target = arena.allocateFrom(there);
        MemorySegment empty = arena.allocateFrom("");
        int tree =
                check(
                        "open_tree",
                        Native.call(
                                "open_tree",
                                SYSCALL,
                                OPEN_TREE,
                                AT_FDCWD,
                                arena.allocateFrom(here.toString()),
                                OPEN_TREE_CLONE | Descriptors.CLOSE_ON_EXEC,
                                empty,
                                0L));
        try {
            check(
                    "mounting " + there,
                    inside(() -> {
                        // nothing can be mounted on top of a file that has lost its name
                        int result = Native.call("umount2", UMOUNT, target, MNT_DETACH);
                        if (result == 0) {
                            result =
                                    Native.call(
                                            "move_mount",
                                            SYSCALL,
                                            MOVE_MOUNT,
                                            (long) tree,
                                            empty,
                                            AT_FDCWD,
                                            target,
                                            FROM_DESCRIPTOR_FOLLOWING_LINKS);
                        }
                        return result == 0 && readOnly
                                ? Native.call(
                                        "mount",
                                        MOUNT,
                                        empty,
                                        target,
                                        empty,
                                        REMOUNT_BIND_READ_ONLY,
                                        MemorySegment.NULL)
                                : result;
                    }));
        } finally {
            Native.close(tree);
        }
    }

    /// Makes system calls on a thread that enters the namespace and ends there. It must not wake the caller, since a
    /// carrier that it started would inherit the namespace: a second platform thread stands in between. An interrupt
    /// waits for the calls, which use the caller's descriptors.
    private int inside(IntSupplier calls) throws InterruptedException {
        String file = "/proc/" + pid + "/ns/mnt";
        Executor ownThread = work -> Thread.ofPlatform().name("mounts of " + pid).start(work);
        Supplier<Integer> entering =
                () -> {
                    int entered = enter(file);
                    return entered < 0 ? entered : calls.getAsInt();
                };
        if (Thread.interrupted()) {
            throw new InterruptedException("entering " + file);
        }
        return CompletableFuture.supplyAsync(
                        () -> CompletableFuture.supplyAsync(entering, ownThread).join(), ownThread)
                .join();
    }

    private static int enter(String file) {
        // threads share their root folder, which entering changes
        int result = Native.call("unshare", UNSHARE, CLONE_FS);
        int namespace = result < 0 ? result : Native.open(file, Native.O_RDONLY_CLOEXEC, 0);
        if (namespace < 0) {
            return namespace;
        }
        result = Native.setns(namespace, CLONE_NEWNS);
        Native.close(namespace);
        return result;
    }

    private static int check(String what, int result) throws IOException {
        if (result < 0) {
            throw new IOException(what + " failed with error " + -result);
        }
        return result;
    }
}
