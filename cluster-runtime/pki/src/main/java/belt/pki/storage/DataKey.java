package belt.pki.storage;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Secret;
import belt.pki.PkiProblem;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The key with which the managers encrypt the content of secrets and configs before it goes into the log: AES-256 in
/// GCM, with a random nonce of 12 bytes in front of each ciphertext.
///
/// After a rotation it is a key ring: the first key encrypts, and all keys decrypt.
public final class DataKey {
    private static final String SEPARATOR = ",";
    private static final String CIPHER = "AES_256/GCM/NoPadding";
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    /// `beltd` prefers a native cipher, which copies its input and output. The JDK's does not, but takes seconds for a
    /// large snapshot.
    private static final long MAX_NATIVE_BYTES =
            Math.max(4 << 20, Runtime.getRuntime().maxMemory() / 12);

    private final Secret text;
    private final List<SecretKeySpec> keys;

    private DataKey(Secret text) {
        this.text = text;
        this.keys =
                encoded()
                        .map(key -> new SecretKeySpec(Base64.getDecoder().decode(key), "AES"))
                        .toList();
    }

    /// A new key.
    public static DataKey create(SecureRandom random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return new DataKey(Secret.of(Base64.getEncoder().encodeToString(key)));
    }

    /// Reads a key that {@link #text()} wrote.
    public static DataKey of(Secret text) {
        return new DataKey(text);
    }

    /// Reads a single key from a client.
    ///
    /// @return empty unless the text is 256 bits in Base64
    public static Optional<DataKey> parse(Secret text) {
        return text.reveal().matches("[A-Za-z0-9+/]{43}=")
                ? Optional.of(of(text))
                : Optional.empty();
    }

    /// A ring that encrypts like this one and also decrypts with the other's keys.
    public DataKey withFallback(DataKey other) {
        return of(
                Secret.of(
                        Stream.concat(encoded(), other.encoded())
                                .distinct()
                                .collect(Collectors.joining(SEPARATOR))));
    }

    /// Whether this ring can decrypt what the other one encrypts.
    boolean decrypts(DataKey other) {
        return keys.contains(other.keys.getFirst());
    }

    /// The keys in Base64, the encrypting one first.
    Stream<String> encoded() {
        return Stream.of(text.reveal().split(SEPARATOR, -1));
    }

    /// The key as the cluster stores it, in base 64.
    public Secret text() {
        return text;
    }

    /// Encrypts.
    ///
    /// @param owner the object that the content belongs to; the content cannot be passed off as that of another one
    public Bytes seal(Bytes content, String owner, SecureRandom random) {
        return Bytes.of(seal(content.toArray(), owner, random));
    }

    /// The same without copies, for snapshots.
    public byte[] seal(byte[] plain, String owner, SecureRandom random) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);

        byte[] sealed = new byte[NONCE_BYTES + plain.length + TAG_BITS / 8];
        System.arraycopy(nonce, 0, sealed, 0, NONCE_BYTES);
        try {
            Cipher cipher =
                    cipher(keys.getFirst(), Cipher.ENCRYPT_MODE, nonce, owner, plain.length);
            cipher.doFinal(plain, 0, plain.length, sealed, NONCE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("content of " + owner + " cannot be encrypted", e);
        }
        return sealed;
    }

    /// Decrypts the result of {@link #seal} for the same owner.
    ///
    /// @throws BeltException.OperationFailed if it was changed, or belongs to another key or owner
    public Bytes open(Bytes sealed, String owner) {
        return Bytes.of(open(sealed.toArray(), owner));
    }

    /// The same without copies.
    public byte[] open(byte[] all, String owner) {
        for (int i = 0; ; i++) {
            try {
                Cipher cipher = cipher(keys.get(i), Cipher.DECRYPT_MODE, all, owner, all.length);
                return cipher.doFinal(all, NONCE_BYTES, all.length - NONCE_BYTES);
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                if (i == keys.size() - 1) {
                    throw new BeltException.OperationFailed(
                            PkiProblem.CONTENT_UNREADABLE,
                            "the content of " + owner + " cannot be decrypted",
                            e);
                }
            }
        }
    }

    private static Cipher cipher(
            SecretKeySpec key, int mode, byte[] nonce, String owner, int length)
            throws GeneralSecurityException {
        Cipher cipher =
                length <= MAX_NATIVE_BYTES
                        ? Cipher.getInstance(CIPHER)
                        : Cipher.getInstance(CIPHER, "SunJCE");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(owner.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
