package belt.provision.ssh.key;

import java.util.List;
import java.util.stream.Collectors;

/// The types of keys and certificates that belt can log in with.
public final class KeyTypes {
    private static final String CERTIFICATE = "-cert-v01@openssh.com";

    /// OpenSSH's default signature algorithms. Only an agent can sign with the FIDO types, which start with `sk-`.
    private static final List<String> ALGORITHMS =
            List.of(
                    "ssh-ed25519",
                    "ecdsa-sha2-nistp256",
                    "ecdsa-sha2-nistp384",
                    "ecdsa-sha2-nistp521",
                    "sk-ssh-ed25519@openssh.com",
                    "sk-ecdsa-sha2-nistp256@openssh.com",
                    "rsa-sha2-512",
                    "rsa-sha2-256");

    private KeyTypes() {}

    /// The value of `PubkeyAcceptedAlgorithms`.
    public static String algorithms() {
        return ALGORITHMS.stream()
                .map(name -> name.replace("@openssh.com", "") + CERTIFICATE + "," + name)
                .collect(Collectors.joining(","));
    }

    static boolean isSupported(String type) {
        return plain(type).equals("ssh-rsa") || ALGORITHMS.contains(plain(type));
    }

    static boolean isFido(String type) {
        return type.startsWith("sk-");
    }

    /// The key's type or algorithm for that of a certificate. Any other name is returned unchanged.
    static String plain(String type) {
        return type.replace(CERTIFICATE, isFido(type) ? "@openssh.com" : "");
    }
}
