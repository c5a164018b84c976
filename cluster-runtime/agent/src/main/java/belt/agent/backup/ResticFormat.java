package belt.agent.backup;

import belt.core.json.JsonObject;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The files of a restic repository. restic prints a repository's `config` only decrypted, so a {@link SpoolRepository} has to encrypt it
/// again. Nothing that this class produces leaves the node.
final class ResticFormat {
    private static final int BLOCK_BYTES = 16;
    private static final BigInteger PRIME = BigInteger.TWO.pow(130).subtract(BigInteger.valueOf(5));
    private static final BigInteger CLAMP = new BigInteger("0ffffffc0ffffffc0ffffffc0fffffff", 16);

    private ResticFormat() {}

    static String nameOf(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// @param masterKey the output of `restic cat masterkey`
    /// @return a nonce, the text under AES-256-CTR, and the Poly1305-AES code of that ciphertext
    static byte[] encrypt(String text, JsonObject masterKey) {
        var nonce = new byte[BLOCK_BYTES];
        new SecureRandom().nextBytes(nonce);
        JsonObject mac = masterKey.object("mac");
        byte[] encrypted =
                aesCtr(masterKey.text("encrypt"), nonce, text.getBytes(StandardCharsets.UTF_8));
        // The first block of the key stream is the encrypted nonce.
        byte[] pad = aesCtr(mac.text("k"), nonce, new byte[BLOCK_BYTES]);
        return ByteBuffer.allocate(encrypted.length + 2 * BLOCK_BYTES)
                .put(nonce)
                .put(encrypted)
                .put(poly1305(encrypted, bytes(mac.text("r")), pad))
                .array();
    }

    private static byte[] aesCtr(String key, byte[] nonce, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(bytes(key), "AES"),
                    new IvParameterSpec(nonce));
            return cipher.doFinal(input);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// The JDK offers Poly1305 only together with ChaCha20.
    private static byte[] poly1305(byte[] message, byte[] key, byte[] pad) {
        BigInteger factor = littleEndian(key).and(CLAMP);
        BigInteger sum = BigInteger.ZERO;
        for (int at = 0; at < message.length; at += BLOCK_BYTES) {
            byte[] block =
                    Arrays.copyOfRange(message, at, Math.min(at + BLOCK_BYTES, message.length));
            sum = sum.add(littleEndian(block).setBit(8 * block.length)).multiply(factor).mod(PRIME);
        }
        sum = sum.add(littleEndian(pad));
        var code = new byte[BLOCK_BYTES];
        for (int i = 0; i < code.length; i++) {
            code[i] = sum.shiftRight(8 * i).byteValue();
        }
        return code;
    }

    private static BigInteger littleEndian(byte[] bytes) {
        var reversed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
        }
        return new BigInteger(1, reversed);
    }

    private static byte[] bytes(String base64) {
        return Base64.getDecoder().decode(base64);
    }
}
