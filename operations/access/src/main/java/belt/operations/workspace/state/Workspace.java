package belt.operations.workspace.state;

import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.core.Nearest;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The folder `.belt/`, found upwards from the working directory: which clusters there are and which is in use. Reading
/// makes nothing; the folder is created with the first cluster.
///
/// @param folder the `.belt` folder, which need not exist yet
/// @param access whether anything in it may be changed
/// @param store where a project's new cluster directories are kept
public record Workspace(Path folder, Access access, Optional<ClusterStore> store) {
    public static final String FOLDER = ".belt";

    /// What `belt create` uses where nothing is set up.
    public static final String DEFAULT_CLUSTER = "default";

    /// What a cluster uses if nobody chose a provider.
    public static final String DEFAULT_DRIVER = "local";

    /// One that holds its cluster directories itself.
    public Workspace(Path folder, Access access) {
        this(folder, access, Optional.empty());
    }

    /// One that may be changed.
    public Workspace(Path folder) {
        this(folder, Access.READ_WRITE);
    }

    /// As {@link #find(Path, Access)}, to be changed.
    public static Workspace find(Path directory) {
        return find(directory, Access.READ_WRITE);
    }

    /// The workspace of a working directory: the nearest `.belt` upwards, else the one that would be made in it.
    public static Workspace find(Path directory, Access access) {
        for (Path at = directory.toAbsolutePath().normalize(); at != null; at = at.getParent()) {
            if (Files.isDirectory(at.resolve(FOLDER))) {
                return new Workspace(at.resolve(FOLDER), access);
            }
        }
        return new Workspace(directory.toAbsolutePath().normalize().resolve(FOLDER), access);
    }

    public Workspace withStore(ClusterStore other) {
        return new Workspace(folder, access, Optional.of(other));
    }

    /// The names of the clusters, in natural order.
    public List<String> clusters() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var entries = Files.list(folder)) {
            return entries.filter(ClusterState::isOne)
                    .map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted(NaturalOrder.INSTANCE)
                    .toList();
        } catch (IOException e) {
            throw StateFiles.failed("cannot list", folder, e);
        }
    }

    /// The cluster in use; empty if none is.
    public Optional<String> active() {
        return ActiveFile.read(folder.resolve("active"), "cluster");
    }

    /// Puts a cluster in use.
    ///
    /// @throws BeltException.NotFound naming the nearest clusters
    public void use(String cluster) {
        require(cluster);
        ActiveFile.write(access, folder.resolve("active"), "cluster", cluster);
    }

    /// Takes whichever cluster is in use out of use.
    public void useNone() {
        StateFiles.delete(access, folder.resolve("active"));
    }

    /// A cluster that exists.
    ///
    /// @throws BeltException.NotFound naming the nearest clusters
    public ClusterState require(String cluster) {
        Path path = folder.resolve(ClusterName.check(cluster));
        // A file system that ignores case also finds "Prod" for "prod", but providers' tags differ.
        if (ClusterState.isOne(path) && clusters().contains(cluster)) {
            return new ClusterState(path, access);
        }
        refuseBrokenLink(path);
        String hint = Nearest.hint(cluster, clusters());
        var problem =
                new BeltException.NotFound(
                        StateProblem.NO_CLUSTER,
                        "there is no cluster named '" + cluster + "' in " + folder);
        if (isNewClone()) {
            throw withImportHint(problem);
        }
        throw (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt cluster ls");
    }

    private boolean isNewClone() {
        return clusters().isEmpty()
                && Stream.of("belt.yaml", "belt.yml", "belt.yaml.peb")
                        .map(folder::resolveSibling)
                        .anyMatch(Files::exists);
    }

    private static BeltException withImportHint(BeltException problem) {
        return problem.withDetail(
                        "create it with belt up, or, if it exists, ask an admin for the output of belt operator create NAME --print-credential")
                .withRemedy("belt use --import FILE");
    }

    /// The cluster to work on: the one named by `--context`, else the one in use.
    ///
    /// @throws BeltException.NotFound if neither is there
    public ClusterState current(Optional<String> context) {
        Optional<String> name = context.or(this::active);
        if (name.isPresent()) {
            return require(name.get());
        }
        List<String> all = clusters();
        var problem =
                new BeltException.NotFound(StateProblem.NO_ACTIVE, "there is no active cluster");
        if (isNewClone()) {
            throw withImportHint(problem);
        }
        throw all.isEmpty()
                ? problem.withDetail("no clusters found in " + folder)
                        .withRemedy("belt up quickstart")
                : problem.withDetail("clusters: " + String.join(", ", all))
                        .withRemedy("belt use " + all.getFirst());
    }

    /// As {@link #current}; empty where that fails.
    public Optional<ClusterState> findCurrent(Optional<String> context) {
        try {
            return context.or(this::active).map(this::require);
        } catch (BeltException _) {
            return Optional.empty();
        }
    }

    /// The state that a new cluster would begin with: nothing is there yet, and nothing can be written.
    ///
    /// @throws BeltException.Conflict if there is one of this name
    public ClusterState planned(String cluster) {
        return new ClusterState(requireFree(cluster), Access.READ_ONLY);
    }

    /// Makes a cluster's folder.
    ///
    /// @param driver the provider's name
    /// @param defines its options
    /// @throws BeltException.Conflict if there is one of this name
    public ClusterState create(String cluster, String driver, Map<String, String> defines) {
        ClusterState state = prepare(cluster);
        state.save(new ClusterConfig(driver, defines));
        return state;
    }

    /// Makes a folder that is a cluster's once its configuration is saved.
    ///
    /// @throws BeltException.Conflict if there is one of this name
    public ClusterState prepare(String cluster) {
        Path path = requireFree(cluster);
        access.require("create the directory " + path);
        makeFolder();
        if (!Files.exists(path)) {
            store.filter(each -> each.serves(folder)).ifPresent(each -> each.create(path));
        }
        StateFiles.makeFolder(access, path, StateFiles.PLAIN_FOLDER);
        return new ClusterState(path, access);
    }

    private Path requireFree(String cluster) {
        PipelineCredential.refuse(folder, "create the cluster " + cluster);
        Path path = folder.resolve(ClusterName.check(cluster));
        if (ClusterState.isOne(path)) {
            throw new BeltException.Conflict(
                            StateProblem.CLUSTER_EXISTS,
                            "a cluster named '" + cluster + "' already exists")
                    .withRemedy("belt cluster config " + cluster);
        }
        refuseBrokenLink(path);
        return path;
    }

    /// Whether a cluster is known to be absent.
    ///
    /// @throws BeltException.NotFound if its directory is a link that cannot be followed
    public boolean lacks(String cluster) {
        refuseBrokenLink(folder.resolve(cluster));
        return !clusters().contains(cluster);
    }

    /// The cluster may well exist, so its name is not free.
    private static void refuseBrokenLink(Path path) {
        if (!Files.isSymbolicLink(path) || Files.exists(path)) {
            return;
        }
        try {
            throw new BeltException.NotFound(
                            StateProblem.BROKEN_LINK,
                            path
                                    + " is a link to "
                                    + Files.readSymbolicLink(path)
                                    + ", which is missing or belongs to another user")
                    .withRemedy("belt help state.broken-link");
        } catch (IOException e) {
            throw StateFiles.failed("cannot read", path, e);
        }
    }

    /// Removes the folder itself once no cluster is left in it.
    public void removeIfEmpty() {
        if (!Files.isDirectory(folder) || !clusters().isEmpty()) {
            return;
        }
        StateFiles.delete(access, folder.resolve("active"));
        StateFiles.delete(access, folder.resolve(".gitignore"));
        try {
            Files.delete(folder);
        } catch (DirectoryNotEmptyException e) {
            makeFolder(); // it holds other files
        } catch (IOException e) {
            throw StateFiles.failed("cannot remove", folder, e);
        }
    }

    void makeFolder() {
        StateFiles.makeFolder(access, folder, StateFiles.PLAIN_FOLDER);
        if (!Files.exists(folder.resolve(".gitignore"))) {
            StateFiles.write(access, folder.resolve(".gitignore"), "*\n", StateFiles.PLAIN_FILE);
        }
    }
}
