package belt.model.setting;

import java.util.Collection;
import java.util.List;

/// The volumes with which a service's tasks stay. Names may contain templates.
///
/// @param declared whether the service specifies its claims; an empty declaration opts out of default claims
/// @param overlapping the volumes that several of its tasks may have open at the same time
/// @param byDefault those of `volumes` that belt claimed without being asked
public record Claims(
        boolean declared, List<String> volumes, List<String> overlapping, List<String> byDefault) {
    public static final Claims NONE = new Claims(false, List.of(), List.of(), List.of());

    public Claims {
        declared |= !volumes.isEmpty();
        volumes = List.copyOf(volumes);
        overlapping = List.copyOf(overlapping);
        byDefault = List.copyOf(byDefault);
    }

    /// An empty collection removes the declaration.
    public Claims withVolumes(Collection<String> other) {
        return new Claims(false, List.copyOf(other), overlapping, byDefault);
    }

    /// Declares exactly these volumes, even if there are none.
    public Claims declaring(List<String> other) {
        return new Claims(true, other, overlapping, byDefault);
    }

    public Claims withOverlapping(List<String> other) {
        return new Claims(declared, volumes, other, byDefault);
    }

    public Claims withDefaults(List<String> other) {
        return new Claims(declared, volumes, overlapping, other);
    }
}
