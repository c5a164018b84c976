package belt.provision.ssh.key;

import belt.core.BeltException;
import belt.core.Secret;
import com.jcraft.jsch.Identity;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A private key whose passphrase is requested on first use, once for all waiting threads.
public final class LockedKey {
    private final Path file;
    private final @Nullable SshPublicKey offered;
    private final KeyPassphrases passphrases;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable Identity open;
    private @Nullable BeltException refusal;

    /// @param file the private key's file
    /// @param offered the public key; null if only the private key contains it
    public LockedKey(Path file, @Nullable SshPublicKey offered, KeyPassphrases passphrases) {
        this.file = file;
        this.offered = offered;
        this.passphrases = passphrases;
    }

    public Path file() {
        return file;
    }

    @Nullable SshPublicKey offered() {
        return offered;
    }

    /// Whether it is decrypted: then it is used like any other.
    public boolean isOpen() {
        return open != null;
    }

    /// @throws BeltException.MissingCredentials if the passphrase is unknown
    public Identity open() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (refusal != null) {
                throw refusal;
            }
            Identity identity = open;
            if (identity == null) {
                Secret word = passphrases.require(file, this::opens);
                identity = KeyFiles.identity(file, word);
                open = identity;
            }
            return identity;
        } catch (BeltException e) {
            refusal = e;
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private boolean opens(Secret word) {
        return KeyFiles.opens(file, word);
    }
}
