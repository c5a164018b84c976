package belt.provision.ssh.hostkey;

import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshPublicKey;

/// Decides about a host key that is not pinned.
@FunctionalInterface
public interface FirstContact {
    /// Decides about a host without pinned keys.
    ///
    /// Called on the connecting thread, so concurrently if several machines are new; it may ask a person, and meanwhile
    /// only the server's own time-out applies (two minutes by default). Returning true pins the key.
    ///
    /// @param target the host that answered
    /// @param key its host key; show its {@link SshPublicKey#fingerprint()}
    boolean accept(SshTarget target, SshPublicKey key);

    /// Whether a trusted source confirms that this key has replaced the host's pinned first-boot key.
    default boolean confirmsSuccessor(SshTarget target, SshPublicKey key) {
        return false;
    }

    /// Rejects every unpinned host: for machines whose keys the provider knows.
    static FirstContact never() {
        return (_, _) -> false;
    }
}
