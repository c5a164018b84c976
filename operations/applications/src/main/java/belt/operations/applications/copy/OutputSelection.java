package belt.operations.applications.copy;

import belt.model.WrittenFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Decides which of the files that changed during a command are its output. The others may be the live data of a service.
///
/// @param target the mount's path in the container
/// @param explicit whether `--volume` added the mount
public record OutputSelection(String target, boolean explicit, List<String> command) {
    /// Whether a command line has a path, or one below it.
    public static boolean names(List<String> command, Path path) {
        return command.stream()
                .anyMatch(
                        Pattern.compile(
                                        "(?<![\\w./-])"
                                                + Pattern.quote(path.toString())
                                                + "(?![\\w.-])")
                                .asPredicate());
    }

    /// Whether a file is directly in the mount, or in a directory that the command line names.
    boolean isNearby(WrittenFiles.Entry file) {
        return !file.name().contains("/")
                || names(command, Path.of(target, file.name()).resolveSibling(""));
    }

    /// @param shared whether running containers can write to the volume
    /// @param data whether the file is declared as data, and so may belong to an unknown kind of database
    /// @param local whether the checkout has a file with this name
    boolean includes(WrittenFiles.Entry file, boolean shared, boolean data, boolean local) {
        if (file.created() && local && data && !explicit) {
            return false; // The local file was never uploaded, so it may be the only copy.
        }
        Path path = Path.of(target, file.name());
        boolean fresh = file.created() && !local;
        if (file.database()) {
            return fresh && !file.journaled() && names(command, path);
        }
        boolean direct = !file.name().contains("/");
        return (fresh && !data && names(command, path.resolveSibling("")))
                || names(command, path)
                || (explicit && direct)
                || (!data && (!shared || (direct && fresh)));
    }
}
