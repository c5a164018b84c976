package belt.playbooks.python;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.codec.digest.Sha2Crypt;

/// Hashes of passwords as `/etc/shadow` has them, with SHA-256 (`$5$`) or SHA-512 (`$6$`). The limits are commons-codec's.
///
/// @param sha512 whether it is SHA-512
public record ShaCrypt(boolean sha512) {
    private static final String ALPHABET =
            "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final SecureRandom RANDOM = new SecureRandom();

    public static final int MIN_ROUNDS = 1000;
    public static final int MAX_ROUNDS = 1_000_000;
    public static final int MAX_PASSWORD_BYTES = 4096;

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
    ///
    /// @throws IllegalArgumentException if the password is longer than {@link #MAX_PASSWORD_BYTES}, or the salt is none
    public String hash(String password, String salt) {
        byte[] key = password.getBytes(StandardCharsets.UTF_8);
        return sha512
                ? Sha2Crypt.sha512Crypt(key, "$6$" + salt)
                : Sha2Crypt.sha256Crypt(key, "$5$" + salt);
    }

    /// @param rounds {@link #MIN_ROUNDS} to {@link #MAX_ROUNDS}
    public String hash(String password, String salt, int rounds) {
        return hash(password, "rounds=" + rounds + "$" + salt);
    }

    public static boolean isTooLong(String password) {
        return password.getBytes(StandardCharsets.UTF_8).length > MAX_PASSWORD_BYTES;
    }
}
