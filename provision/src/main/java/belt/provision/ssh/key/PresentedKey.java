package belt.provision.ssh.key;

import com.jcraft.jsch.Identity;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Presents a public key or a certificate to a server, and signs with the matching private key.
///
/// @param onUnsigned called if the signer declines, as an agent does when a security key is not touched
record PresentedKey(String name, SshPublicKey presented, Identity signer, Runnable onUnsigned)
        implements Identity {
    @Override
    public String getAlgName() {
        return presented.type();
    }

    @Override
    public byte[] getPublicKeyBlob() {
        return Base64.getDecoder().decode(presented.base64());
    }

    @Override
    public byte @Nullable [] getSignature(byte[] data) {
        return getSignature(data, getAlgName());
    }

    @Override
    public byte @Nullable [] getSignature(byte[] data, String algorithm) {
        byte[] signature = signer.getSignature(data, KeyTypes.plain(algorithm));
        if (signature == null) {
            onUnsigned.run();
        }
        return signature;
    }

    @Override
    public boolean setPassphrase(byte[] passphrase) {
        return true;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isEncrypted() {
        return false;
    }

    @Override
    public void clear() {}
}
