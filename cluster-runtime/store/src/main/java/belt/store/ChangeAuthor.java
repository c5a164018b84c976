package belt.store;

import belt.model.Deployment;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Who asked for the changes that a thread proposes, for the cluster's history.
///
/// @param name an operator's, or that of a user of a node
/// @param command the command line, or the request
/// @param deployment the deployment that the changes are part of; null if none
public record ChangeAuthor(String name, String command, @Nullable Deployment deployment) {
    private static final ThreadLocal<@Nullable ChangeAuthor> CURRENT = new ThreadLocal<>();

    public ChangeAuthor(String name, String command) {
        this(name, command, null);
    }

    /// A part of a thread's work.
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    /// From now on this thread proposes what this author asked for, until the scope is closed.
    public Scope begin() {
        CURRENT.set(this);
        return CURRENT::remove;
    }

    /// The author of what this thread proposes; empty for the cluster's own work.
    public static Optional<ChangeAuthor> current() {
        return Optional.ofNullable(CURRENT.get());
    }
}
