package belt.daemon.membership;

import belt.pki.storage.DataKey;
import belt.raft.LogCipher;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Encrypts the managers' log with the cluster's log key.
/// It follows rotations. Thread-safe: the object's lock guards the last key.
public final class DiskCipher implements LogCipher {
    private static final String OWNER = "log";

    private final Supplier<Optional<DataKey>> source;
    private final SecureRandom random = new SecureRandom();
    private DataKey last;

    private DiskCipher(Supplier<Optional<DataKey>> source, DataKey first) {
        this.source = source;
        this.last = first;
    }

    /// Null if the log is not encrypted.
    static @Nullable DiskCipher of(Supplier<Optional<DataKey>> source) {
        return source.get().map(first -> new DiskCipher(source, first)).orElse(null);
    }

    /// A demoted manager loses its keys before its log is closed.
    synchronized DataKey key() {
        last = source.get().orElse(last);
        return last;
    }

    @Override
    public byte[] seal(byte[] plain) {
        return key().seal(plain, OWNER, random);
    }

    @Override
    public byte[] open(byte[] sealed) {
        return key().open(sealed, OWNER);
    }
}
