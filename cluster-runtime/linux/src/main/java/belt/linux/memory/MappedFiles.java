package belt.linux.memory;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The files in this process's address space.
public final class MappedFiles {
    private static final int MADV_DONTNEED = 4;

    /// A mapping of a file that cannot be written.
    private static final Pattern READ_ONLY =
            Pattern.compile("([0-9a-f]+)-([0-9a-f]+) r-[-x]p \\S+ \\S+ [1-9].*");

    private static final Pattern UNCHANGED = Pattern.compile("Anonymous: +0 kB");

    @SuppressWarnings("restricted") // native access is allowed in this module
    private static final MethodHandle MADVISE =
            Linker.nativeLinker()
                    .downcallHandle(
                            Linker.nativeLinker().defaultLookup().findOrThrow("madvise"),
                            FunctionDescriptor.of(
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_LONG,
                                    ValueLayout.JAVA_LONG,
                                    ValueLayout.JAVA_INT));

    private MappedFiles() {}

    /// Leaves the pages of read-only files to the kernel's cache, where they are the first to go. Those that are still used come back by
    /// themselves. A mapping that was written to earlier, as by the loader, stays: its changes would be lost.
    public static void release() throws IOException {
        Matcher mapping = null;
        for (String line :
                Files.readAllLines(Path.of("/proc/self/smaps"), StandardCharsets.ISO_8859_1)) {
            if (line.startsWith("Anonymous:")) {
                if (mapping != null && UNCHANGED.matcher(line).matches()) {
                    long start = Long.parseUnsignedLong(mapping.group(1), 16);
                    release(start, Long.parseUnsignedLong(mapping.group(2), 16) - start);
                }
                mapping = null;
            } else if (line.indexOf('/') > 0) {
                Matcher head = READ_ONLY.matcher(line);
                mapping = head.matches() ? head : null;
            }
        }
    }

    private static void release(long start, long length) throws IOException {
        try {
            int _ = (int) MADVISE.invokeExact(start, length, MADV_DONTNEED);
        } catch (Throwable e) {
            throw new IOException("the call of madvise was refused", e);
        }
    }
}
