package belt.operations.applications.bind;

import belt.operations.applications.image.Withheld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The secret files and dumps of a project. A file that Git tracks is no dump, because the user has made it a source. Not thread-safe.
public final class PrivateFiles implements Withheld.Files {
    public static final Withheld.Files NONE = _ -> Optional.empty();

    private final Set<Path> secrets = new HashSet<>();
    private final Set<Path> foreign;
    private final List<Path> dumpDirectories;
    private final Predicate<Path> remembered;
    private final Map<Path, Set<String>> tracked = new HashMap<>();

    /// @param secrets the files and directories under `secrets`, whether or not a service uses them
    /// @param foreign the real paths of other environments' variable files
    /// @param writable the sources of writable bind mounts, where dumps may be that were not copied on this computer
    public PrivateFiles(
            Collection<Path> secrets, Set<Path> foreign, Collection<Path> writable, Dumps dumps) {
        this.foreign = Set.copyOf(foreign);
        secrets.forEach(each -> this.secrets.add(real(each)));
        dumpDirectories =
                writable.stream().filter(Dumps::isDumpDirectory).map(PrivateFiles::real).toList();
        remembered = dumps.read();
    }

    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return path.normalize(); // What cannot be resolved cannot be shipped either.
        }
    }

    @Override
    public Optional<Withheld> find(Path path) {
        if (foreign.contains(path)) {
            return Optional.of(Withheld.OTHER_ENVIRONMENT);
        }
        if (secrets.contains(path)) {
            return Optional.of(Withheld.SECRET);
        }
        boolean dump =
                (dumpDirectories.stream().anyMatch(path::startsWith) && Dumps.isData(path))
                        || remembered.test(path);
        return dump && Files.isRegularFile(path) && !isTracked(path)
                ? Optional.of(Withheld.DUMP)
                : Optional.empty();
    }

    /// The files that exist and that Git does not track.
    public List<Path> untracked(Stream<Path> files) {
        return files.filter(file -> Files.isRegularFile(file) && !isTracked(real(file))).toList();
    }

    private boolean isTracked(Path file) {
        return tracked.computeIfAbsent(file.resolveSibling(""), UntrackedFiles::tracked)
                .contains(String.valueOf(file.getFileName()));
    }
}
