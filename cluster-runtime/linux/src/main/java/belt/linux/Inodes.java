package belt.linux;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/// The inodes of a file system, which Java does not report.
///
/// @param total 0 if the file system has no limit or cannot be read
public record Inodes(long used, long total) {
    private static final MethodHandle STATVFS =
            Native.link(
                    "statvfs",
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS));

    /// The size of `struct statvfs` and the positions of its members, in 64-bit words.
    private static final int WORDS = 14;

    private static final int F_FILES = 5;
    private static final int F_FFREE = 6;

    public static Inodes of(Path path) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment status = arena.allocate(ValueLayout.JAVA_LONG, WORDS);
            int result =
                    Native.call("statvfs", STATVFS, arena.allocateFrom(path.toString()), status);
            long total = status.getAtIndex(ValueLayout.JAVA_LONG, F_FILES);
            long free = status.getAtIndex(ValueLayout.JAVA_LONG, F_FFREE);
            return result < 0 || free < 0 || free > total
                    ? new Inodes(0, 0)
                    : new Inodes(total - free, total);
        }
    }
}
