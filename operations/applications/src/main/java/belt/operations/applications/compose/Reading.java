package belt.operations.applications.compose;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.state.StoredSecret;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads a project before the cluster has said which secrets it stores, and again if that matters. Projects without stored secrets are read once,
/// while the command connects.
public final class Reading<T> {
    public interface Reader<T> {
        T read(StoredNames names) throws InterruptedException;
    }

    public interface Cluster {
        Set<String> storedNames() throws InterruptedException;
    }

    private final Reader<T> reader;
    private final StoredNames names;
    private final T result;

    private Reading(Reader<T> reader, StoredNames names) throws InterruptedException {
        this.reader = reader;
        this.names = names;
        this.result = reader.read(names);
    }

    public static <T> T of(Reader<T> reader, Cluster cluster) throws InterruptedException {
        return begin(reader, cluster).settle(cluster);
    }

    /// @param cluster is asked only if the files have an error
    public static <T> Reading<T> begin(Reader<T> reader, Cluster cluster)
            throws InterruptedException {
        StoredNames names = StoredNames.atLeast(Set.of());
        try {
            return new Reading<>(reader, names);
        } catch (BeltException.InvalidInput e) {
            if (!names.matter()) {
                throw e;
            }
            Set<String> stored;
            try {
                stored = cluster.storedNames();
            } catch (BeltException _) {
                stored = Set.of();
            }
            return new Reading<>(reader, StoredNames.of(stored));
        }
    }

    /// If not, the stored secrets do not matter.
    public boolean usesVariables() {
        return names.matter();
    }

    /// It may have references to secrets that the cluster lacks, or the operator's values for some that it has.
    public T provisional() {
        return result;
    }

    /// Asks the cluster only if the files use variables.
    public T settle(Cluster cluster) throws InterruptedException {
        if (!usesVariables()) {
            return result;
        }
        Set<String> stored;
        try {
            stored = cluster.storedNames();
        } catch (BeltException.InvalidInput | BeltException.NotFound e) {
            settle(Set::of); // There is no cluster that could have a missing variable.
            throw e;
        }
        return names.differFrom(stored) ? reader.read(StoredNames.of(stored)) : result;
    }

    public static Set<String> storedNames(ClusterClient manager, String project) {
        return manager.resources().list(StoredSecret.KIND, StoredSecret.prefix(project)).stream()
                .map(each -> each.value().name())
                .collect(Collectors.toSet());
    }
}
