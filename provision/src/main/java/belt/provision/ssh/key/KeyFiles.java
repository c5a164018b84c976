package belt.provision.ssh.key;

import belt.core.BeltException;
import belt.core.Secret;
import belt.provision.ssh.connect.SshProblem;
import com.jcraft.jsch.Identity;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.KeyPair;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads private key files and the files beside them.
public final class KeyFiles {
    private KeyFiles() {}

    /// Whether it has a passphrase.
    ///
    /// @throws BeltException.InvalidInput if it is not a private key
    public static boolean isLocked(Path file) {
        return load(file).isEncrypted();
    }

    public static boolean opens(Path file, Secret passphrase) {
        return load(file).decrypt(bytes(passphrase));
    }

    /// The key, ready to sign.
    ///
    /// @param passphrase null if it has none
    public static Identity identity(Path file, @Nullable Secret passphrase) {

        var jsch = new JSch();
        try {
            jsch.addIdentity(
                    file.toString(),
                    Files.readAllBytes(file),
                    null,
                    passphrase == null ? null : bytes(passphrase));
            return jsch.getIdentityRepository().getIdentities().getFirst();
        } catch (JSchException | IOException e) {
            throw unusable(file, e);
        }
    }

    /// The same for the content of a key file without a passphrase.
    static Identity identity(String name, Secret key) {
        var jsch = new JSch();
        try {
            jsch.addIdentity(name, bytes(key), null, null);
            return jsch.getIdentityRepository().getIdentities().getFirst();
        } catch (JSchException e) {
            throw unusable(Path.of(name), e);
        }
    }

    /// Where ssh looks for a key's certificate.
    static Path certificateOf(Path file) {
        return beside(file, "-cert.pub");
    }

    /// The public key of a key file, also if only the public part exists.
    public static Optional<SshPublicKey> publicPart(Path file) {
        return publicIn(beside(file, ".pub"))
                .or(() -> publicIn(file))
                .or(() -> inHeader(file))
                .or(() -> publicOf(file));
    }

    /// OpenSSH's format has the public key in clear text, also for types that JSch cannot load.
    private static Optional<SshPublicKey> inHeader(Path file) {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (!text.startsWith("-----BEGIN OPENSSH")) {
                return Optional.empty();
            }
            var data =
                    ByteBuffer.wrap(Base64.getMimeDecoder().decode(text.replaceAll("-----.*", "")));
            data.position("openssh-key-v1\0".length());
            for (int field = 0; field < 3; field++) { // the cipher, the KDF, and its options
                int length = data.getInt();
                data.position(data.position() + length);
            }
            data.position(data.position() + Integer.BYTES); // the number of keys
            int length = data.getInt();
            data.limit(data.position() + length);
            var blob = new byte[data.remaining()];
            data.get(blob);
            return Optional.of(SshPublicKey.ofBlob(blob));
        } catch (IOException | IllegalArgumentException | BufferUnderflowException _) {
            return Optional.empty();
        }
    }

    /// Whether the file has a key of a type that belt cannot sign with by itself.
    static boolean hasForeignType(Path file) {
        return inHeader(file)
                .filter(key -> KeyTypes.isFido(key.type()) || !KeyTypes.isSupported(key.type()))
                .isPresent();
    }

    private static Optional<SshPublicKey> publicOf(Path file) {
        try {
            byte[] blob = KeyPair.load(new JSch(), file.toString()).getPublicKeyBlob();
            return Optional.ofNullable(blob).map(SshPublicKey::ofBlob);
        } catch (JSchException _) {
            return Optional.empty();
        }
    }

    static Optional<SshPublicKey> publicIn(Path file) {
        try {
            return Files.isReadable(file)
                    ? SshPublicKey.parse(Files.readString(file, StandardCharsets.ISO_8859_1))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static KeyPair load(Path file) {
        try {
            return KeyPair.load(new JSch(), file.toString());
        } catch (JSchException e) {
            throw unusable(file, e);
        }
    }

    private static Path beside(Path file, String ending) {
        return file.resolveSibling(file.getFileName() + ending);
    }

    private static byte[] bytes(Secret passphrase) {
        return passphrase.reveal().getBytes(StandardCharsets.UTF_8);
    }

    private static BeltException unusable(Path file, Exception cause) {
        return new BeltException.InvalidInput(
                SshProblem.KEY_UNREADABLE, file + " is not a supported private key", cause);
    }
}
