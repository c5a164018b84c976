package belt.model.project;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A spec in the form that a preview allows.
///
/// @param spec null if nothing of it may run there
/// @param dropped what it has lost, each as a noun phrase such as `the published port 80/tcp`; it omits the default
///     capability `NET_RAW`, which every service of a closed preview loses
public record Confined<T>(@Nullable T spec, List<String> dropped) {
    /// Precedes the name of a volume that the preview has replaced with one of its own.
    public static final String SHARED_VOLUME = "the shared volume ";

    public Confined {
        dropped = List.copyOf(dropped);
    }
}
