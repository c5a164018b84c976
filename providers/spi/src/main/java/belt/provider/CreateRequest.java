package belt.provider;

import java.util.List;
import java.util.Set;

/// A request for machines.
///
/// @param names machine names, already expanded, each once
/// @param spec the spec of each, in the operator's words
/// @param regions regions to distribute them over, round-robin; empty for {@link MachineSpec#region} alone
/// @param spread names of machines that should not fail together, whether they exist or are requested here: the cluster's
///     managers. A provider puts the requested ones into other zones or on other hosts than the rest, as far as it can
public record CreateRequest(
        List<String> names, MachineSpec spec, List<String> regions, Set<String> spread) {
    public CreateRequest {
        names = List.copyOf(names);
        regions = List.copyOf(regions);
        spread = Set.copyOf(spread);
    }

    public CreateRequest(List<String> names, MachineSpec spec, List<String> regions) {
        this(names, spec, regions, Set.of());
    }

    /// All in one region.
    public static CreateRequest of(List<String> names, MachineSpec spec) {
        return new CreateRequest(names, spec, List.of());
    }

    public CreateRequest withSpec(MachineSpec other) {
        return new CreateRequest(names, other, regions, spread);
    }

    public CreateRequest withNames(List<String> others) {
        return new CreateRequest(others, spec, regions, spread);
    }

    public CreateRequest withSpread(Set<String> managers) {
        return new CreateRequest(names, spec, regions, managers);
    }
}
