package belt.pki.storage;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Secret;
import belt.pki.PkiProblem;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;

/// The key that a locked manager needs after each restart to read its own keys, in SwarmKit's form: `SWMKEY-1-` and 32
/// bytes in base 64 without padding (SwarmKit `manager/encryption`).
public final class UnlockKey {
    private static final String PREFIX = "SWMKEY-1-";
    private static final int KEY_BYTES = 32;
    private static final String OWNER = "manager keys";

    private final Secret text;
    private final DataKey key;
    private final SecureRandom random = new SecureRandom();

    private UnlockKey(Secret text, DataKey key) {
        this.text = text;
        this.key = key;
    }

    /// A new key.
    public static UnlockKey create(SecureRandom random) {
        DataKey key = DataKey.create(random);
        return new UnlockKey(Secret.of(PREFIX + key.text().reveal().replace("=", "")), key);
    }

    /// Reads a key; white space around it is ignored, since it is often pasted.
    ///
    /// @throws BeltException.InvalidInput `pki.unlock-key-malformed`; the message does not repeat the text
    public static UnlockKey parse(Secret presented) {
        String given = presented.reveal().strip();
        try {
            byte[] bytes =
                    given.startsWith(PREFIX)
                            ? Base64.getDecoder().decode(given.substring(PREFIX.length()))
                            : new byte[0];
            if (bytes.length == KEY_BYTES) {
                Secret padded = Secret.of(Base64.getEncoder().encodeToString(bytes));
                return new UnlockKey(Secret.of(given), DataKey.of(padded));
            }
        } catch (IllegalArgumentException _) {
            // not base 64
        }
        throw new BeltException.InvalidInput(PkiProblem.UNLOCK_KEY_MALFORMED, "invalid key string");
    }

    /// The key as people copy it.
    public Secret text() {
        return text;
    }

    byte[] seal(Secret keys) {
        Bytes plain = Bytes.of(keys.reveal().getBytes(StandardCharsets.UTF_8));
        return key.seal(plain, OWNER, random).toArray();
    }

    /// @throws BeltException.MissingCredentials `pki.unlock-key-wrong` if they were sealed with another key
    Secret open(byte[] sealed) {
        try {
            byte[] plain = key.open(Bytes.of(sealed), OWNER).toArray();
            return Secret.of(new String(plain, StandardCharsets.UTF_8));
        } catch (BeltException.OperationFailed e) {
            throw new BeltException.MissingCredentials(
                    PkiProblem.UNLOCK_KEY_WRONG,
                    "swarm could not be unlocked: invalid key provided",
                    e);
        }
    }

    @Override
    public String toString() {
        return PREFIX + text;
    }
}
