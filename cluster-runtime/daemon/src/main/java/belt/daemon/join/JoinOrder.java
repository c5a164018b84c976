package belt.daemon.join;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.yaml.YamlValues;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `join.yaml` in the state folder, written by the machine's first boot: the request to join a cluster without a login
/// on the machine. It is executed at every start until it has succeeded, and then removed.
///
/// @param managers the managers to contact, host:port
/// @param ticket the join ticket
/// @param ownHostKey whether to replace the first-boot SSH host key
public record JoinOrder(List<String> managers, Secret ticket, boolean ownHostKey) {
    public JoinOrder {
        managers = List.copyOf(managers);
    }

    public static Path file(DaemonConfig config) {
        return config.stateDir().resolve("join.yaml");
    }

    /// @throws BeltException.InvalidInput if the file is invalid
    public static Optional<JoinOrder> find(DaemonConfig config) {
        Path file = file(config);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            Object root = YamlValues.read(Files.readString(file));
            if (root instanceof Map<?, ?> map
                    && map.get("managers") instanceof List<?> managers
                    && !managers.isEmpty()
                    && map.get("ticket") instanceof String ticket) {
                return Optional.of(
                        new JoinOrder(
                                managers.stream().map(String::valueOf).toList(),
                                Secret.of(ticket),
                                String.valueOf(map.get("own-host-key")).equals("true")));
            }
            throw new BeltException.InvalidInput(
                    DaemonProblem.CONFIG, file + " is missing the managers or the ticket");
        } catch (IOException | YamlValues.Malformed e) {
            throw new BeltException.InvalidInput(
                    DaemonProblem.CONFIG, file + " cannot be read: " + e.getMessage(), e);
        }
    }

    public static void remove(DaemonConfig config) {
        try {
            Files.deleteIfExists(file(config));
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE, file(config) + " cannot be removed: " + e.getMessage(), e);
        }
    }
}
