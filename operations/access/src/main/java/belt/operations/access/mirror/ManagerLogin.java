package belt.operations.access.mirror;

import belt.client.ChangePolicy;
import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.link.Patience;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.operations.access.ssh.ApiRoutes;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.operations.workspace.state.Workspace;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provider.sshconfig.SshConfig;
import belt.provider.sshconfig.SshHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A manager that the operator can log in to without any folder: with ssh_config, the agent, the usual keys, or a key file.
///
/// @param user empty for what ssh_config says, else root
/// @param host a name or an address
/// @param port 0 for what ssh_config says, else 22
public record ManagerLogin(String user, String host, int port) {
    private static final Pattern FORM =
            Pattern.compile(
                    "(?:ssh://)?(?:(\\w[\\w.-]*)@)?(?:\\[([0-9A-Fa-f:.]+)]|(\\w[\\w.-]*))(?::([1-9][0-9]{0,4}))?");
    private static final int MAX_PORT = 65_535;

    /// Reads `USER@HOST[:PORT]` or `ssh://[USER@]HOST[:PORT]`; empty for any other text.
    public static Optional<ManagerLogin> find(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || parts.group(1) == null && !text.startsWith("ssh://")) {
            return Optional.empty();
        }
        int port = parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4));
        return port > MAX_PORT
                ? Optional.empty()
                : Optional.of(
                        new ManagerLogin(
                                Objects.requireNonNullElse(parts.group(1), ""),
                                parts.group(2) == null ? parts.group(3) : parts.group(2),
                                port));
    }

    /// Reads the mirror at the manager's socket. Nothing is written to the operator's workspace.
    ///
    /// @param key a private key to try first; null for none
    /// @throws BeltException.NotFound if the cluster has no mirror
    public MirroredFolder fetch(
            Function<ClusterState, ApiRoutes> routesFor,
            Environment environment,
            Duration timeout,
            @Nullable Path key) {
        Path scratch = temporaryFolder();
        // the first contact is pinned in a folder of its own, also in a plan

        var folder = new ClusterState(scratch.resolve("login"), Access.READ_WRITE);
        folder.makeSecretFolder(folder.folder());
        try (var routes = routesFor.apply(folder)) {
            Machine machine = machine(environment, key);
            // the socket asks for no certificate, but a client has one
            new ClusterKeys(folder, environment.clock()).ensureClientCertificate("nobody");
            try (var client =
                    ClusterClient.of(
                            Credentials.read(folder.certificates()),
                            host,
                            ClusterClient.PORT,
                            _ -> routes.socketOf(machine),
                            Patience.of(timeout, timeout),
                            ChangePolicy.READ_ONLY)) {
                return MirroredFolder.fetch(client);
            }
        } finally {
            folder.remove();
            new Workspace(scratch).removeIfEmpty();
        }
    }

    private Machine machine(Environment environment, @Nullable Path key) {
        SshHost configured =
                SshConfig.read(SshConfig.Operator.of(environment.env()))
                        .host(host, user.isEmpty() ? null : user, port);
        return Machine.named(host, host, "generic", "")
                .addresses(List.of(configured.name()))
                .ssh(
                        Objects.requireNonNullElse(configured.user(), "root"),
                        configured.port(),
                        key == null ? null : key.toString())
                .sshAlias(host)
                .state(MachineState.ACTIVE, null)
                .build();
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("belt-adopt-"); // mode 0700
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    StateProblem.FILES,
                    "cannot create a temporary directory: " + FileFailure.reason(e),
                    e);
        }
    }
}
