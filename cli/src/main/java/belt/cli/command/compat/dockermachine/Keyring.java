package belt.cli.command.compat.dockermachine;

import belt.client.Credentials;
import belt.operations.access.api.Endpoint;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The client certificates for requests to machines, each read once for all of them: reading costs more than a request.
final class Keyring {
    private final Map<Optional<Path>, Credentials> read = new HashMap<>();

    /// @throws belt.core.BeltException.MissingCredentials if they are not available
    synchronized Credentials of(Endpoint endpoint) {
        Optional<Path> folder = endpoint.imported();
        Credentials known = read.get(folder);
        if (known == null) {
            known = Credentials.read(endpoint.certificates());
            read.put(folder, known);
        }
        return known;
    }
}
