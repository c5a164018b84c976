package belt.pki;

import belt.core.BeltException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.bouncycastle.operator.DefaultDigestAlgorithmIdentifierFinder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcECContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;
import org.jspecify.annotations.Nullable;

/// Reads a received certificate request. Only its public key is used: a sender that could choose the subject could make
/// itself a manager.
final class SigningRequest {
    /// A P-256 request has about 300 bytes; the rest is room for attributes, which are ignored.
    private static final int MAX_LENGTH = 8 * 1024;

    private static final AlgorithmIdentifier P256 =
            new AlgorithmIdentifier(
                    X9ObjectIdentifiers.id_ecPublicKey, X9ObjectIdentifiers.prime256v1);

    /// The first byte of a point with both coordinates. The JDK reads no compressed ones.
    private static final byte UNCOMPRESSED = 4;

    private SigningRequest() {}

    /// The request's key, after checking that the sender holds the private key.
    ///
    /// @throws BeltException.InvalidInput `pki.request-rejected`
    static PublicKey requireKey(String pem) {
        if (pem.length() > MAX_LENGTH) {
            throw rejected("it has " + pem.length() + " characters", null);
        }
        try {
            var blocks = blocks(pem);
            if (blocks.size() != 1) {
                throw rejected("it contains " + blocks.size() + " requests, expected one", null);
            }
            var request = new PKCS10CertificationRequest(blocks.getFirst());
            var info = request.getSubjectPublicKeyInfo();
            if (!info.getAlgorithm().equals(P256)) {
                throw rejected("its key is not a P-256 key", null);
            }
            if (info.getPublicKeyData().getOctets()[0] != UNCOMPRESSED) {
                throw rejected("its key is compressed", null);
            }
            PublicKey key = Ecdsa.publicKey(info.getEncoded(ASN1Encoding.DER));
            if (!signed(request, key)) {
                throw rejected("it is not signed by its own key", null);
            }
            return key;
        } catch (BeltException e) {
            throw e;
        } catch (Exception e) {
            // BouncyCastle throws various exceptions on damaged bytes, IllegalStateException among
            // them
            throw rejected("it is damaged", e);
        }
    }

    /// Requests signed with another digest than SHA-256 are checked by BouncyCastle.
    private static boolean signed(PKCS10CertificationRequest request, PublicKey key)
            throws IOException, GeneralSecurityException, OperatorCreationException, PKCSException {
        if (request.getSignatureAlgorithm()
                .getAlgorithm()
                .equals(X9ObjectIdentifiers.ecdsa_with_SHA256)) {
            byte[] content =
                    request.toASN1Structure()
                            .getCertificationRequestInfo()
                            .getEncoded(ASN1Encoding.DER);
            return Ecdsa.verify(key, content, request.getSignature());
        }
        var verifiers =
                new BcECContentVerifierProviderBuilder(
                        new DefaultDigestAlgorithmIdentifierFinder());
        return request.isSignatureValid(
                verifiers.build(PublicKeyFactory.createKey(request.getSubjectPublicKeyInfo())));
    }

    private static List<byte[]> blocks(String pem) {
        try {
            return Pem.blocks(pem, "CERTIFICATE REQUEST");
        } catch (BeltException.InvalidInput e) {
            throw rejected("it is damaged", e);
        }
    }

    private static BeltException rejected(String why, @Nullable Throwable cause) {
        String message = "certificate request rejected: " + why;
        return cause == null
                ? new BeltException.InvalidInput(PkiProblem.REQUEST_REJECTED, message)
                : new BeltException.InvalidInput(PkiProblem.REQUEST_REJECTED, message, cause);
    }
}
