package belt.pki.storage;

import belt.core.Secret;
import belt.pki.Pem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// What a manager keeps beside its identity, in the same file.
///
/// @param logKey encrypts the cluster's log on every manager's disk; null if the log is not encrypted
/// @param unlockKey encrypts the node's key and the log's; null while managers are not locked
/// @param lockNumber the change of the lock that was applied last, so that none is applied twice
public record ManagerKeys(
        @Nullable DataKey logKey, @Nullable UnlockKey unlockKey, long lockNumber) {
    public static final ManagerKeys NONE = new ManagerKeys(null, null, 0);

    private static final String LOG_KEY = "BELT LOG KEY";
    private static final String LOCKED = "BELT LOCKED KEYS";
    private static final String NUMBER = "BELT LOCK NUMBER";

    public ManagerKeys withLogKey(DataKey other) {
        return new ManagerKeys(other, unlockKey, lockNumber);
    }

    /// @param other null to keep the keys readable
    public ManagerKeys withLock(@Nullable UnlockKey other, long number) {
        return new ManagerKeys(logKey, other, number);
    }

    static boolean isLocked(String file) {
        return !Pem.blocks(file, LOCKED).isEmpty();
    }

    /// The text with the keys of a file.
    static Secret open(String file, @Nullable UnlockKey key) {
        var locked = Pem.blocks(file, LOCKED);
        return key == null || locked.isEmpty() ? Secret.of(file) : key.open(locked.getFirst());
    }

    /// @param keys what {@link #open} returned
    static ManagerKeys read(String file, Secret keys, @Nullable UnlockKey key) {
        var logKeys = Pem.blocks(keys.reveal(), LOG_KEY);
        var numbers = Pem.blocks(file, NUMBER);
        return new ManagerKeys(
                logKeys.isEmpty()
                        ? null
                        : DataKey.of(
                                Secret.of(Base64.getEncoder().encodeToString(logKeys.getFirst()))),
                key,
                numbers.isEmpty()
                        ? 0
                        : Long.parseLong(
                                new String(numbers.getFirst(), StandardCharsets.US_ASCII)));
    }

    /// The part of the file before the certificates.
    ///
    /// @param nodeKey the node's private key in PEM
    String text(Secret nodeKey) {
        DataKey log = logKey;
        UnlockKey lock = unlockKey;
        String logPem =
                log == null
                        ? ""
                        : Pem.block(LOG_KEY, Base64.getDecoder().decode(log.text().reveal()));
        var keys = Secret.of(nodeKey.reveal() + logPem);
        String number =
                lockNumber == 0
                        ? ""
                        : Pem.block(
                                NUMBER,
                                Long.toString(lockNumber).getBytes(StandardCharsets.US_ASCII));
        return number + (lock == null ? keys.reveal() : Pem.block(LOCKED, lock.seal(keys)));
    }

    @Override
    public String toString() {
        return "ManagerKeys[lock " + lockNumber + "]";
    }
}
