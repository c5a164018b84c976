package belt.provision.ssh.hostkey;

import belt.provision.ssh.key.SshPublicKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;

/// Checks the form of a public key's bytes: fields that each start with their length (RFC 4253 §6.6).
final class KeyBlob {
    private static final int ED25519_BYTES = 32;

    private KeyBlob() {}

    /// Whether it has the fields of its type, and nothing after them. Their numbers are not checked.
    static boolean isComplete(SshPublicKey key) {
        var blob = ByteBuffer.wrap(Base64.getDecoder().decode(key.base64()));
        var lengths = new ArrayList<Integer>();
        while (blob.hasRemaining()) {
            int length = blob.remaining() < Integer.BYTES ? -1 : blob.getInt();
            if (length < 0 || length > blob.remaining()) {
                return false;
            }
            blob.position(blob.position() + length);
            lengths.add(length);
        }
        int fields = lengths.size() - 1; // the first is the type
        return switch (key.type()) {
            case "ssh-ed25519" -> fields == 1 && lengths.getLast() == ED25519_BYTES;
            case "ssh-ed448" -> fields == 1;
            case "ssh-rsa",
                    "ecdsa-sha2-nistp256",
                    "ecdsa-sha2-nistp384",
                    "ecdsa-sha2-nistp521",
                    "sk-ssh-ed25519@openssh.com" ->
                    fields == 2;
            case "sk-ecdsa-sha2-nistp256@openssh.com" -> fields == 3;
            case "ssh-dss" -> fields == 4;
            default -> key.type().endsWith("-cert-v01@openssh.com");
        };
    }
}
