package belt.provider.sshconfig;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The settings for one host.
///
/// @param alias the requested name, by which entries are matched
/// @param name its address: `HostName`, else the alias
/// @param port TCP port
/// @param user the account; null if none is set
/// @param keys the keys to log in with
/// @param jumps `ProxyJump`: the jump hosts in connection order; empty for a direct connection
public record SshHost(
        String alias, String name, int port, @Nullable String user, Keys keys, List<Jump> jumps) {
    public static final int DEFAULT_PORT = 22;

    public SshHost {
        jumps = List.copyOf(jumps);
    }

    /// @param files the private keys' files, in order; they need not exist
    /// @param only whether an agent's keys are used only if one of the files names them (`IdentitiesOnly`)
    /// @param agent the agent's socket; null for none
    /// @param certificates the files of `CertificateFile`
    public record Keys(
            List<Path> files, boolean only, @Nullable Path agent, List<Path> certificates) {
        public Keys(List<Path> files, boolean only, @Nullable Path agent) {
            this(files, only, agent, List.of());
        }

        public Keys {
            certificates = List.copyOf(certificates);
            files = List.copyOf(files);
        }
    }

    /// A jump host, as `ProxyJump` names it.
    ///
    /// @param host its alias or address
    /// @param port 0 if unset
    /// @param user null if unset
    public record Jump(String host, int port, @Nullable String user) {}
}
