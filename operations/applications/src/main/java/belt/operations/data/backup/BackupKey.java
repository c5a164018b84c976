package belt.operations.data.backup;

import belt.core.BeltException;
import belt.core.Secret;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// The key that a passphrase gives for one backup: AES-256-GCM with a key of PBKDF2. The salt is new for each backup, so
/// the nonce may always be the same.
final class BackupKey {
    /// As OWASP recommends for PBKDF2 with HMAC-SHA-512.
    private static final int ITERATIONS = 210_000;

    private static final int SALT_BYTES = 16;
    private static final int KEY_BYTES = 32;
    private static final int CHECK_BYTES = 4;
    private static final int TAG_BITS = 128;
    private static final byte[] NONCE = new byte[12];

    private final byte[] salt;
    private final byte[] derived;

    private BackupKey(byte[] salt, byte[] derived) {
        this.salt = salt;
        this.derived = derived;
    }

    static BackupKey create(Secret passphrase) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return of(passphrase, salt);
    }

    /// @param salt as the backup's head has it
    static BackupKey of(Secret passphrase, String salt) {
        return of(passphrase, HexFormat.of().parseHex(salt));
    }

    private static BackupKey of(Secret passphrase, byte[] salt) {
        var spec =
                new PBEKeySpec(
                        passphrase.reveal().toCharArray(),
                        salt,
                        ITERATIONS,
                        (KEY_BYTES + CHECK_BYTES) * 8);
        try {
            byte[] derived =
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                            .generateSecret(spec)
                            .getEncoded();
            return new BackupKey(salt, derived);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has PBKDF2", e);
        } finally {
            spec.clearPassword();
        }
    }

    String salt() {
        return HexFormat.of().formatHex(salt);
    }

    /// Tells a wrong passphrase from a damaged file.
    String check() {
        return HexFormat.of().formatHex(derived, KEY_BYTES, derived.length);
    }

    byte[] encrypt(byte[] plain, byte[] head) {
        try {
            return cipher(Cipher.ENCRYPT_MODE, head).doFinal(plain);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has AES-GCM", e);
        }
    }

    /// @throws AEADBadTagException if the head or the content was changed
    byte[] decrypt(byte[] encrypted, byte[] head) throws AEADBadTagException {
        try {
            return cipher(Cipher.DECRYPT_MODE, head).doFinal(encrypted);
        } catch (AEADBadTagException e) {
            throw e;
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has AES-GCM", e);
        }
    }

    private Cipher cipher(int mode, byte[] head) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        var key = new SecretKeySpec(Arrays.copyOf(derived, KEY_BYTES), "AES");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, NONCE));
        cipher.updateAAD(head);
        return cipher;
    }
}
