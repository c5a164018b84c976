package belt.model;

import java.util.List;

/// The resources of a node, or the reservation or limit of a task.
///
/// @param nanoCpus processors times 10⁹; 0 = unspecified
/// @param memoryBytes 0 = unspecified
/// @param pids 0 = unspecified; limits only
/// @param generic generic resources
public record Resources(long nanoCpus, long memoryBytes, long pids, List<GenericResource> generic) {
    /// Nothing specified.
    public static final Resources NONE = new Resources(0, 0, 0, List.of());

    public Resources {
        generic = List.copyOf(generic);
    }

    public Resources withNanoCpus(long other) {
        return new Resources(other, memoryBytes, pids, generic);
    }

    public Resources withMemoryBytes(long other) {
        return new Resources(nanoCpus, other, pids, generic);
    }

    public Resources withPids(long other) {
        return new Resources(nanoCpus, memoryBytes, other, generic);
    }

    public Resources withGeneric(List<GenericResource> other) {
        return new Resources(nanoCpus, memoryBytes, pids, other);
    }
}
