package belt.core;

import java.security.SecureRandom;
import java.util.Arrays;

/// Object ids in SwarmKit's form: 17 random bytes with the top bit set, printed in base 36, of which the characters 1 to
/// 25 are kept. Always exactly 25 characters of `[0-9a-z]` (SwarmKit `identity/randomid.go`).
public final class RandomId {
    /// Length of every object id.
    public static final int LENGTH = 25;

    /// Length of a packed id.
    public static final int BYTES = 17;

    private static final String ALPHABET = "0123456789abcdefghijklmnopqrstuvwxyz";

    /// Of 32 bits.
    private static final int WORDS = 5;

    /// So many digits are converted at once.
    private static final int DIGITS = 5;

    private static final long STEP = 36L * 36 * 36 * 36 * 36;

    private static final SecureRandom RANDOM = new SecureRandom();

    private RandomId() {}

    /// A new id.
    public static String next() {
        byte[] bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return of(bytes);
    }

    /// The id for at least {@link #BYTES} uniformly distributed bytes, such as a digest.
    public static String of(byte[] random) {
        byte[] bytes = Arrays.copyOf(random, BYTES);
        bytes[0] |= (byte) 0x80;
        return unpack(bytes).substring(1, 1 + LENGTH);
    }

    /// An id as a number of {@link #BYTES} bytes, the highest first. As `BigInteger` would, in a tenth of its time.
    ///
    /// @throws NumberFormatException if it has other characters than digits and letters
    public static byte[] pack(String id) {
        var words = new long[WORDS];
        for (int from = 0; from < id.length(); from += DIGITS) {
            int to = Math.min(id.length(), from + DIGITS);
            long carry = Integer.parseUnsignedInt(id, from, to, Character.MAX_RADIX);
            long factor =
                    to - from == DIGITS ? STEP : Math.powExact(Character.MAX_RADIX, to - from);
            for (int i = 0; i < WORDS; i++) {
                carry += words[i] * factor;
                words[i] = carry & 0xFFFF_FFFFL;
                carry >>>= 32;
            }
        }
        var bytes = new byte[BYTES];
        for (int i = 0; i < BYTES; i++) {
            bytes[BYTES - 1 - i] = (byte) (words[i / 4] >>> (8 * (i % 4)));
        }
        return bytes;
    }

    /// The reverse of {@link #pack}, with zeros in front up to {@link #LENGTH}.
    public static String unpack(byte[] bytes) {
        var words = new long[WORDS];
        for (int i = 0; i < BYTES; i++) {
            words[i / 4] |= (bytes[BYTES - 1 - i] & 0xFFL) << (8 * (i % 4));
        }
        var digits = new char[LENGTH + DIGITS];
        for (int at = digits.length; at > 0; ) {
            long rest = 0;
            for (int i = WORDS - 1; i >= 0; i--) {
                rest = rest << 32 | words[i];
                words[i] = rest / STEP;
                rest %= STEP;
            }
            for (int i = 0, left = (int) rest; i < DIGITS; i++, left /= Character.MAX_RADIX) {
                digits[--at] = ALPHABET.charAt(left % Character.MAX_RADIX);
            }
        }
        int first = 0;
        while (first < DIGITS && digits[first] == '0') {
            first++;
        }
        return new String(digits, first, digits.length - first);
    }
}
