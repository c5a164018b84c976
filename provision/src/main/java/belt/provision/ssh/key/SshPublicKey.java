package belt.provision.ssh.key;

import belt.core.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/// A public key in the form of known_hosts and authorized_keys.
///
/// @param type for example `ssh-ed25519`
/// @param base64 the key blob of RFC 4253 §6.6 in base64
public record SshPublicKey(String type, String base64) {
    /// Parses `TYPE BASE64 [COMMENT]`; empty if the text is not such a line.
    public static Optional<SshPublicKey> parse(String line) {
        String[] words = line.strip().split("\\s+", 3);
        if (words.length < 2) {
            return Optional.empty();
        }
        try {
            SshPublicKey key = ofBlob(Base64.getDecoder().decode(words[1]));
            return key.type.equals(words[0]) ? Optional.of(key) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Reads the type from the blob itself.
    ///
    /// @throws IllegalArgumentException if it is not a key blob
    public static SshPublicKey ofBlob(byte[] blob) {
        if (blob.length < 4) {
            throw new IllegalArgumentException("key blob of " + blob.length + " bytes");
        }
        int length = ByteBuffer.wrap(blob).getInt();
        if (length <= 0 || length > 64 || blob.length < 4 + length) {
            throw new IllegalArgumentException("key blob without a type");
        }
        String type = new String(blob, 4, length, StandardCharsets.US_ASCII);
        return new SshPublicKey(type, Base64.getEncoder().encodeToString(blob));
    }

    /// Whether this is a certificate for a key. A certificate starts with its type, a nonce, and the fields of that key.
    boolean certifies(SshPublicKey key) {
        if (type.equals(key.type) || !KeyTypes.plain(type).equals(key.type)) {
            return false;
        }
        ByteBuffer fields = key.afterType();
        ByteBuffer own = afterType();
        int nonce = own.remaining() < Integer.BYTES ? -1 : own.getInt();
        return nonce >= 0
                && nonce <= own.remaining() - fields.remaining()
                && own.slice(own.position() + nonce, fields.remaining()).equals(fields);
    }

    private ByteBuffer afterType() {
        return ByteBuffer.wrap(Base64.getDecoder().decode(base64))
                .position(Integer.BYTES + type.length());
    }

    /// `SHA256:…` as `ssh-keygen -l` prints it.
    public String fingerprint() {
        byte[] digest = Sha256.digest(Base64.getDecoder().decode(base64));
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(digest);
    }

    /// `TYPE BASE64`.
    @Override
    public String toString() {
        return type + " " + base64;
    }
}
