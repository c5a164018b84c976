package belt.operations.workspace.invocation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/// What a command keeps open until it ends, so that all its parts use the same connections. Thread-safe: the object's lock
/// guards the map.
public final class Connections implements AutoCloseable {
    /// Something that can be kept.
    public interface Kept {
        /// Ends its connections.
        void end();
    }

    private final Map<Object, Kept> kept = new HashMap<>();

    /// The one that is kept under a key; made if there is none.
    public synchronized <T extends Kept> T of(Object key, Class<T> type, Supplier<T> maker) {
        Kept known = kept.get(key);
        if (known == null) { // not computeIfAbsent: the maker may ask for other entries
            known = maker.get();
            kept.put(key, known);
        }
        return type.cast(known);
    }

    @Override
    public synchronized void close() {
        kept.values().forEach(Kept::end);
        kept.clear();
    }
}
