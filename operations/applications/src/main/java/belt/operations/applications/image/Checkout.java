package belt.operations.applications.image;

import belt.core.tar.TarEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/// The owner and umask with which a project's files were created. Git records neither, so they differ between checkouts of one commit.
public record Checkout(int uid, int gid, int umask) {
    private static final int STANDARD_UMASK = 022;

    /// Leaves all modes unchanged.
    public static final Checkout STANDARD = new Checkout(0, 0, STANDARD_UMASK);

    /// Reads them from the compose file, because the directory is often created separately, and the process may have another umask.
    public static Checkout of(Path project) {
        try (Stream<Path> files = Files.list(project)) {
            Path sample =
                    files.filter(file ->
                                    project.relativize(file)
                                            .toString()
                                            .matches("[^.]*(compose|stack|belt).*\\.ya?ml"))
                            .filter(Files::isRegularFile)
                            .max(Comparator.naturalOrder())
                            .orElse(project);
            Map<String, Object> stat = Files.readAttributes(sample, "unix:mode,uid,gid");
            int denied = ~(int) stat.getOrDefault("mode", 0) & 066;
            return new Checkout(
                    (int) stat.getOrDefault("uid", 0),
                    (int) stat.getOrDefault("gid", 0),
                    denied | ((denied & 044) >> 2));
        } catch (IOException | UncheckedIOException _) {
            return STANDARD; // Files can be readable in a directory that cannot be listed.
        }
    }

    /// An entry's owner and mode, without what follows from this checkout.
    public String describe(TarEntry entry) {
        int mode =
                switch (entry.type()) {
                    case SYMBOLIC_LINK -> 0;
                    case DIRECTORY -> entry.mode() & ~02000; // Directories inherit the setgid bit.
                    case FILE, OTHER -> entry.mode();
                };
        return "%s:%s %o"
                .formatted(
                        entry.uid() == uid ? "" : entry.uid(),
                        entry.gid() == gid ? "" : entry.gid(),
                        mode == created(mode, umask) ? created(mode, STANDARD_UMASK) : mode);
    }

    /// The mode that counts in a build's digest. This checkout's default and the standard one are swapped, so that different modes
    /// stay different. A stricter umask always counts, because it decides whether the image's user can read the files.
    int buildMode(int mode) {
        int local = created(mode, umask & STANDARD_UMASK);
        int standard = created(mode, STANDARD_UMASK);
        if (mode == local) {
            return standard;
        }
        return mode == standard ? local : mode;
    }

    private static int created(int mode, int umask) {
        return ((mode & 0100) == 0 ? 0666 : 0777) & ~umask;
    }
}
