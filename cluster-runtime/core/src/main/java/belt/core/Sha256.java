package belt.core;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// SHA-256 digests: 64 hexadecimal digits, as `sha256sum` prints them, or 32 bytes.
public final class Sha256 {
    private Sha256() {}

    /// Of a text in UTF-8.
    public static String ofText(String text) {
        return ofBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Of bytes.
    public static String ofBytes(byte[] bytes) {
        return HexFormat.of().formatHex(digest(bytes));
    }

    /// Of a file's content.
    public static String ofFile(Path file) throws IOException {
        MessageDigest digest = algorithm();
        try (var out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            Files.copy(file, out);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /// The digest itself, 32 bytes.
    public static byte[] digest(byte[] bytes) {
        return algorithm().digest(bytes);
    }

    /// For content that comes in parts.
    public static MessageDigest algorithm() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new BeltException.Bug("every Java has SHA-256", e);
        }
    }
}
