package belt.transport;

import belt.core.Secret;
import java.nio.file.Path;
import java.util.Optional;

/// Files over HTTPS, which also machines speak that are not nodes yet. Which credential a client needs is up to the implementation.
@FunctionalInterface
public interface Downloads {
    /// No files: clients that request HTTP are rejected in the handshake.
    Downloads NONE = _ -> Optional.empty();

    /// A request for a file.
    ///
    /// @param path from its first slash on, with the query
    /// @param bearer the credential; empty text if there was none
    /// @param host the client's address
    /// @param member whether it has presented the certificate of a node
    record Request(String path, Secret bearer, String host, boolean member) {}

    /// Where the client gets the file.
    sealed interface Source {}

    /// From here.
    record LocalFile(Path path) implements Source {}

    /// From another server.
    record Elsewhere(String url) implements Source {}

    /// From nowhere yet: the client is asked to return.
    record Later() implements Source {}

    /// Finds a file. Called on a thread that may block.
    ///
    /// @return empty if there is no such file
    /// @throws NotAllowed if this credential gives access to no file
    Optional<Source> find(Request request) throws NotAllowed;

    /// The credential gives access to no file.
    final class NotAllowed extends Exception {
        private static final long serialVersionUID = 1L;

        public NotAllowed(String message) {
            super(message);
        }
    }
}
