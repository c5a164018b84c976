package belt.pki;

import belt.core.BeltException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;

/// ECDSA with SHA-256 on P-256.
final class Ecdsa {
    static final String ALGORITHM = "SHA256withECDSA";

    private Ecdsa() {}

    static KeyPair newKeyPair() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has P-256", e);
        }
    }

    /// @param encoded a SubjectPublicKeyInfo
    static PublicKey publicKey(byte[] encoded) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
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
            return Signature.getInstance(ALGORITHM);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has " + ALGORITHM, e);
        }
    }
}
