package belt.linux;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/// Exchanges two paths atomically, which Java cannot do.
public final class FileExchange {
    private static final int AT_FDCWD = -100;
    private static final int RENAME_EXCHANGE = 2;
    private static final MethodHandle RENAMEAT2 =
            Native.link(
                    "renameat2",
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT,
                            ValueLayout.JAVA_INT,
                            ValueLayout.ADDRESS,
                            ValueLayout.JAVA_INT,
                            ValueLayout.ADDRESS,
                            ValueLayout.JAVA_INT));

    private FileExchange() {}

    /// @return false if nothing was changed, for example because the file system does not support it
    public static boolean attempt(Path one, Path other) {
        try (Arena arena = Arena.ofConfined()) {
            return Native.call(
                            "renameat2",
                            RENAMEAT2,
                            AT_FDCWD,
                            arena.allocateFrom(one.toString()),
                            AT_FDCWD,
                            arena.allocateFrom(other.toString()),
                            RENAME_EXCHANGE)
                    == 0;
        }
    }
}
