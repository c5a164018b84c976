package belt.control.https.acme;

import belt.core.BeltException;
import belt.core.Secret;
import belt.pki.Pem;
import belt.pki.PkiProblem;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JoseUtils;

/// Key pairs of accounts and certificates, on the curve P-256, in PEM.
public final class AcmeKeys {
    private static final String PUBLIC_KEY = "PUBLIC KEY";

    private AcmeKeys() {}

    public static Secret create() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            return Secret.of(
                    Pem.of(pair.getPrivate()).reveal()
                            + Pem.block(PUBLIC_KEY, pair.getPublic().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has P-256", e);
        }
    }

    /// @param text of {@link #create}
    public static KeyPair parse(Secret text) {
        try {
            var encoded =
                    new X509EncodedKeySpec(
                            Pem.blocks(text.reveal(), PUBLIC_KEY).stream()
                                    .findFirst()
                                    .orElse(new byte[0]));
            return new KeyPair(
                    KeyFactory.getInstance("EC").generatePublic(encoded), Pem.privateKey(text));
        } catch (GeneralSecurityException e) {
            throw new BeltException.InvalidInput(
                    PkiProblem.CERTIFICATE_UNREADABLE, "a stored key is damaged", e);
        }
    }

    /// The public part of every answer to a challenge (RFC 8555 §8.1).
    public static String thumbprint(Secret text) {
        return AcmeUtils.base64UrlEncode(JoseUtils.thumbprint(parse(text).getPublic()));
    }
}
