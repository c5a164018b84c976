package belt.pki;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.Sha256;
import java.io.IOException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.operator.RuntimeOperatorException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/// A fresh key pair, made on the node that will use it, and the request for a certificate for it. The key never leaves
/// the node.
public final class CertificateRequest {
    /// The CA decides the name; this one only satisfies the format.
    private static final X500Principal NAME = new X500Principal("CN=swarm-node");

    private final KeyPair keys;
    private final String pem;

    private CertificateRequest(KeyPair keys, String pem) {
        this.keys = keys;
        this.pem = pem;
    }

    /// Makes a P-256 key pair and signs a request with it.
    public static CertificateRequest create() {
        return of(Ecdsa.newKeyPair());
    }

    /// Reads what {@link #text()} wrote.
    ///
    /// @throws BeltException.InvalidInput if it is damaged
    public static CertificateRequest read(Secret text) {
        String pem = text.reveal();
        int start = pem.indexOf("-----BEGIN CERTIFICATE REQUEST-----");
        String request = start < 0 ? "" : pem.substring(start);
        var keys = new KeyPair(SigningRequest.requireKey(request), Pem.privateKey(text));
        return new CertificateRequest(keys, request);
    }

    /// The private key and the request, to be kept.
    public Secret text() {
        return Secret.of(Pem.of(privateKey()).reveal() + pem);
    }

    /// The request (PKCS#10) to send to the CA.
    public String pem() {
        return pem;
    }

    public PrivateKey privateKey() {
        return keys.getPrivate();
    }

    public PublicKey publicKey() {
        return keys.getPublic();
    }

    /// The identity made of this request and the CA's reply.
    ///
    /// @throws BeltException as {@link NodeIdentity#of}
    public NodeIdentity identity(String chainPem, String rootPem) {
        return NodeIdentity.of(privateKey(), chainPem, rootPem);
    }

    /// Identifies a repeated request: the SHA-256 of its public key, 64 hexadecimal digits. The request must prove that
    /// its sender holds the private key.
    ///
    /// @param requestPem a received request (PKCS#10)
    /// @throws BeltException.InvalidInput `pki.request-rejected`
    public static String keyDigest(String requestPem) {
        return Sha256.ofBytes(SigningRequest.requireKey(requestPem).getEncoded());
    }

    /// The key of a received request.
    ///
    /// @throws BeltException.InvalidInput `pki.request-rejected`
    public static PublicKey requestedKey(String requestPem) {
        return SigningRequest.requireKey(requestPem);
    }

    /// As {@link #create()} with an existing key.
    ///
    /// @param keys a P-256 pair
    static CertificateRequest of(KeyPair keys) {
        try {
            var request =
                    new JcaPKCS10CertificationRequestBuilder(NAME, keys.getPublic())
                            .build(new EcdsaSigner(keys.getPrivate()));
            return new CertificateRequest(
                    keys, Pem.block("CERTIFICATE REQUEST", request.getEncoded()));
        } catch (IOException | RuntimeOperatorException e) {
            throw new BeltException.Bug("cannot sign a request", e);
        }
    }

    @Override
    public String toString() {
        return "CertificateRequest[P-256]";
    }
}
