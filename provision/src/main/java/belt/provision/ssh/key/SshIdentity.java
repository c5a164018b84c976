package belt.provision.ssh.key;

import belt.core.Secret;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// An identity to log in with.
public sealed interface SshIdentity {
    /// A private key in a file, in OpenSSH's or PEM form. A certificate beside it (`-cert.pub`) is used too.
    ///
    /// @param file the private key
    /// @param passphrase decrypts the key; null if it has none, or is to be asked for
    record KeyFile(Path file, @Nullable Secret passphrase) implements SshIdentity {}

    /// A private key that is in no file.
    ///
    /// @param name for messages
    /// @param key in OpenSSH's form, without a passphrase
    record InMemory(String name, Secret key) implements SshIdentity {}

    /// An optional key, like those that ssh(1) tries by default: skipped if the file is missing or of an unsupported
    /// format. With only the public part in the file or beside it (`.pub`), an agent must hold the private one.
    record Candidate(Path file) implements SshIdentity {}

    /// A certificate for one of the other keys, as `CertificateFile` names it. It is skipped if the file is missing.
    record Certificate(Path file) implements SshIdentity {}

    /// A running SSH agent. Only its keys are tried.
    ///
    /// @param socket its Unix socket, the value of `SSH_AUTH_SOCK`
    /// @param named whether to try only those of its keys that a file among the identities names
    record Agent(Path socket, boolean named) implements SshIdentity {
        /// All keys that it holds.
        public Agent(Path socket) {
            this(socket, false);
        }
    }

    /// A key file without a passphrase, or with one to be asked for.
    static SshIdentity keyFile(Path file) {
        return new KeyFile(file, null);
    }
}
