package belt.pki.storage;

import belt.core.Secret;
import belt.pki.Pem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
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

    /// Adds the leader's keys. The current key keeps encrypting if the leader can decrypt with it.
    public ManagerKeys withLogKey(DataKey leaders) {
        return withLogKey(leaders, logKey == null || !leaders.decrypts(logKey));
    }

    /// Adds a key. None is ever dropped, because older entries may need it.
    ///
    /// @param active whether it encrypts from now on
    public ManagerKeys withLogKey(DataKey key, boolean active) {
        DataKey known = logKey == null ? key : logKey;
        return new ManagerKeys(
                active ? key.withFallback(known) : known.withFallback(key), unlockKey, lockNumber);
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
                logKeys.stream()
                        .map(each ->
                                DataKey.of(Secret.of(Base64.getEncoder().encodeToString(each))))
                        .reduce(DataKey::withFallback)
                        .orElse(null),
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
                        : log.encoded()
                                .map(key -> Pem.block(LOG_KEY, Base64.getDecoder().decode(key)))
                                .collect(Collectors.joining());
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
