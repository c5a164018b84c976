package belt.pki;

import belt.core.BeltException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;

/// ECDSA with SHA-256 on P-256. It uses BoringSSL if the process has registered Conscrypt, as `beltd` does: that is ten
/// times as fast as the JDK, from the first signature on. Otherwise it uses the JDK.
final class Ecdsa {
    static final String ALGORITHM = "SHA256withECDSA";

    private Ecdsa() {}

    /// The name of the native provider, if it is registered.
    static Optional<String> nativeProvider() {
        return CryptoProvider.findNative().map(Provider::getName);
    }

    static KeyPair newKeyPair() {
        try {
            Provider fast = CryptoProvider.findNative().orElse(null);
            var generator =
                    fast == null
                            ? KeyPairGenerator.getInstance("EC")
                            : KeyPairGenerator.getInstance("EC", fast);
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has P-256", e);
        }
    }

    /// Reads a public key with the provider that verifies, which would otherwise convert it for each signature.
    ///
    /// @param encoded a SubjectPublicKeyInfo
    static PublicKey publicKey(byte[] encoded) throws GeneralSecurityException {
        Provider fast = CryptoProvider.findNative().orElse(null);
        var keys = fast == null ? KeyFactory.getInstance("EC") : KeyFactory.getInstance("EC", fast);
        return keys.generatePublic(new X509EncodedKeySpec(encoded));
    }

    /// The key in the form of the provider that signs, which would otherwise convert it for each signature.
    static PrivateKey prepared(PrivateKey key) {
        Provider fast = CryptoProvider.findNative().orElse(null);
        if (fast == null || !(key instanceof ECPrivateKey)) {
            return key;
        }
        try {
            return (PrivateKey) KeyFactory.getInstance("EC", fast).translateKey(key);
        } catch (GeneralSecurityException _) {
            return key; // signing says what is wrong with it
        }
    }

    /// @throws InvalidKeyException if the key is not an EC key
    static byte[] sign(PrivateKey key, byte[] content)
            throws InvalidKeyException, SignatureException {
        var signature = signature();
        signature.initSign(key);
        signature.update(content);
        return signature.sign();
    }

    /// @throws InvalidKeyException if the key is not an EC key
    /// @throws SignatureException if the signature is damaged
    static boolean verify(PublicKey key, byte[] content, byte[] signed)
            throws InvalidKeyException, SignatureException {
        var signature = signature();
        signature.initVerify(key);
        signature.update(content);
        return signature.verify(signed);
    }

    private static Signature signature() {
        try {
            Provider fast = CryptoProvider.findNative().orElse(null);
            return fast == null
                    ? Signature.getInstance(ALGORITHM)
                    : Signature.getInstance(ALGORITHM, fast);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has " + ALGORITHM, e);
        }
    }
}
