package belt.playbooks.python;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// Hashes of passwords as `/etc/shadow` has them, with SHA-256 (`$5$`) or SHA-512 (`$6$`). The method is Ulrich
/// Drepper's "Unix crypt using SHA-256 and SHA-512"; the letters in comments are its own.
///
/// @param sha512 whether it is SHA-512
public record ShaCrypt(boolean sha512) {
    private static final String ALPHABET =
            "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int DEFAULT_ROUNDS = 5000;

    public static final int MIN_ROUNDS = 1000;
    public static final int MAX_ROUNDS = 999_999_999;

    /// The longest salt that counts.
    public static final int SALT = 16;

    /// @param name `sha512` or `sha512_crypt`, and the same with 256
    public static Optional<ShaCrypt> find(String name) {
        return switch (name.toLowerCase(Locale.ROOT).replace("_crypt", "")) {
            case "sha512" -> Optional.of(new ShaCrypt(true));
            case "sha256" -> Optional.of(new ShaCrypt(false));
            default -> Optional.empty();
        };
    }

    /// Random characters that may be in a salt.
    public static String salt(int length) {
        return RANDOM.ints(length, 0, ALPHABET.length())
                .collect(
                        StringBuilder::new,
                        (text, at) -> text.append(ALPHABET.charAt(at)),
                        StringBuilder::append)
                .toString();
    }

    /// Whether it has 1 to 16 characters that a salt may have.
    public static boolean isSalt(String text) {
        return text.matches("[./0-9A-Za-z]{1," + SALT + "}");
    }

    /// With the usual number of rounds, which the hash does not name.
    public String hash(String password, String salt) {
        return hash(password, salt, DEFAULT_ROUNDS, "");
    }

    /// @param rounds {@link #MIN_ROUNDS} to {@link #MAX_ROUNDS}
    public String hash(String password, String salt, int rounds) {
        return hash(password, salt, rounds, "rounds=" + rounds + "$");
    }

    private String hash(String password, String saltText, int rounds, String named) {
        byte[] key = password.getBytes(StandardCharsets.UTF_8);
        byte[] salt = saltText.getBytes(StandardCharsets.UTF_8);
        MessageDigest digest = digest();
        byte[] b = digest(digest, key, salt, key);
        byte[] a = first(digest, key, salt, b);
        // P and S: the password's and the salt's length, made of digests of their repetitions
        for (int i = 0; i < key.length; i++) {
            digest.update(key);
        }
        byte[] p = repeated(digest.digest(), key.length);
        for (int i = 0; i < 16 + (a[0] & 0xff); i++) {
            digest.update(salt);
        }
        byte[] s = repeated(digest.digest(), salt.length);
        byte[] c = a;
        for (int round = 0; round < rounds; round++) {
            digest.update(round % 2 == 1 ? p : c);
            if (round % 3 != 0) {
                digest.update(s);
            }
            if (round % 7 != 0) {
                digest.update(p);
            }
            digest.update(round % 2 == 1 ? c : p);
            c = digest.digest();
        }
        return "$" + (sha512 ? 6 : 5) + "$" + named + saltText + "$" + text(c);
    }

    private MessageDigest digest() {
        try {
            return MessageDigest.getInstance(sha512 ? "SHA-512" : "SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-2", e);
        }
    }

    private static byte[] digest(MessageDigest digest, byte[]... parts) {
        for (byte[] part : parts) {
            digest.update(part);
        }
        return digest.digest();
    }

    /// A: password and salt, B for each byte of the password, then B or the password for each bit of its length.
    private static byte[] first(MessageDigest digest, byte[] key, byte[] salt, byte[] b) {
        digest.update(key);
        digest.update(salt);
        digest.update(repeated(b, key.length));
        for (int left = key.length; left > 0; left >>= 1) {
            digest.update(left % 2 == 1 ? b : key);
        }
        return digest.digest();
    }

    private static byte[] repeated(byte[] of, int length) {
        var all = new ByteArrayOutputStream();
        for (int left = length; left > 0; left -= of.length) {
            all.write(of, 0, Math.min(left, of.length));
        }
        return all.toByteArray();
    }

    /// Three bytes a time, each from another third of the digest; the thirds change places after each time.
    private String text(byte[] digest) {
        var text = new StringBuilder();
        int third = digest.length / 3;
        int[] at = {0, third, 2 * third};
        for (int i = 0; i < third; i++) {
            append(text, digest[at[0]], digest[at[1]], digest[at[2]], 4);
            at =
                    sha512
                            ? new int[] {at[1] + 1, at[2] + 1, at[0] + 1}
                            : new int[] {at[2] + 1, at[0] + 1, at[1] + 1};
        }
        byte[] rest = Arrays.copyOfRange(digest, 3 * third, digest.length);
        if (sha512) {
            append(text, (byte) 0, (byte) 0, rest[0], 2);
        } else {
            append(text, (byte) 0, rest[1], rest[0], 3);
        }
        return text.toString();
    }

    private static void append(StringBuilder text, byte high, byte middle, byte low, int length) {
        int bits = (high & 0xff) << 16 | (middle & 0xff) << 8 | low & 0xff;
        for (int i = 0; i < length; i++) {
            text.append(ALPHABET.charAt(bits >> 6 * i & 0x3f));
        }
    }
}
