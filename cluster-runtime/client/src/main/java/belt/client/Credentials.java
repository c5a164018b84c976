package belt.client;

import belt.core.BeltException;
import belt.core.Secret;
import belt.pki.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// The operator's certificate, its key, and the CA that must have issued a node's certificate: a folder in the form of
/// `DOCKER_CERT_PATH` (`ca.pem`, `cert.pem`, `key.pem`). The files are read once.
public final class Credentials {
    private final X509Certificate certificate;
    private final SSLContext context;

    private Credentials(X509Certificate certificate, SSLContext context) {
        this.certificate = certificate;
        this.context = context;
    }

    /// @throws BeltException.MissingCredentials if a file is missing or damaged
    /// @throws BeltException.Refused if it belongs to another user
    public static Credentials read(Path folder) {
        return read(
                folder.resolve("ca.pem"), folder.resolve("cert.pem"), folder.resolve("key.pem"));
    }

    /// The same from three files.
    ///
    /// @param ca whom to trust
    /// @param cert the operator's certificate
    /// @param privateKey its key, in the form PKCS#8 or, of an RSA key, PKCS#1
    public static Credentials read(Path ca, Path cert, Path privateKey) {
        return load(ca, cert, () -> key(Files.readString(privateKey), privateKey.toString()));
    }

    /// The certificates of a folder, with a key that is only in memory.
    public static Credentials read(Path folder, Secret keyPem) {
        return load(
                folder.resolve("ca.pem"),
                folder.resolve("cert.pem"),
                () -> key(keyPem.reveal(), "the credential"));
    }

    private interface KeySource {
        byte[] read() throws IOException;
    }

    private static Credentials load(Path ca, Path cert, KeySource privateKey) {
        try {
            List<X509Certificate> chain = certificates(cert);
            var keys = new OneKey(chain, privateKey(privateKey.read()));
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted(certificates(ca)));
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {keys}, trust.getTrustManagers(), null);
            return new Credentials(chain.getFirst(), context);
        } catch (NoSuchFileException e) {
            throw new BeltException.MissingCredentials(
                    ClientProblem.NO_CERTIFICATE,
                    "there is no client certificate: " + e.getFile() + " does not exist",
                    e);
        } catch (AccessDeniedException e) {
            throw new BeltException.Refused(
                    ClientProblem.CERTIFICATE_UNREADABLE,
                    "client certificate " + e.getFile() + " belongs to another user",
                    e);
        } catch (IOException | GeneralSecurityException | BeltException.InvalidInput e) {
            throw damaged(cert, e);
        }
    }

    private static BeltException damaged(Path cert, Exception cause) {
        return new BeltException.MissingCredentials(
                ClientProblem.NO_CERTIFICATE,
                "client certificate in "
                        + cert.toAbsolutePath().getParent()
                        + " is damaged: "
                        + cause.getMessage(),
                cause);
    }

    private static List<X509Certificate> certificates(Path file)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> found =
                CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)))
                        .stream()
                        .map(X509Certificate.class::cast)
                        .toList();
        if (found.isEmpty()) {
            throw new IOException(file + " contains no certificate");
        }
        return found;
    }

    private static PrivateKey privateKey(byte[] der) throws GeneralSecurityException {
        try {
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException _) {
            return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(der));
        }
    }

    private static KeyStore trusted(List<X509Certificate> roots)
            throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (int i = 0; i < roots.size(); i++) {
            store.setCertificateEntry("ca" + i, roots.get(i));
        }
        return store;
    }

    /// The operator's own certificate.
    public X509Certificate certificate() {
        return certificate;
    }

    /// Whether the certificate has expired, so that no node accepts it.
    boolean hasExpired() {
        try {
            certificate().checkValidity();
            return false;
        } catch (CertificateExpiredException _) {
            return true;
        } catch (CertificateNotYetValidException _) {
            return false;
        }
    }

    /// For connections to the cluster's nodes, as a client.
    public SSLContext context() {
        return context;
    }

    /// @return the key in PKCS#8
    private static byte[] key(String pem, String origin) throws IOException {
        return Pem.blocks(pem, "PRIVATE KEY").stream()
                .findFirst()
                .or(() ->
                        Pem.blocks(pem, "RSA PRIVATE KEY").stream()
                                .findFirst()
                                .map(Credentials::inPkcs8))
                .orElseThrow(() -> new IOException(origin + " contains no key in PKCS#8 format"));
    }

    /// Puts the head around an RSA key that PKCS#8 has and Docker Machine's files lack.
    private static byte[] inPkcs8(byte[] rsa) {

        byte[] algorithm = HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");
        byte[] octets = tagged(0x04, rsa);
        byte[] body = Arrays.copyOf(algorithm, algorithm.length + octets.length);
        System.arraycopy(octets, 0, body, algorithm.length, octets.length);
        Arrays.fill(rsa, (byte) 0);
        return tagged(0x30, body);
    }

    /// A DER element with a length of two bytes, as every usable RSA key has.
    private static byte[] tagged(int tag, byte[] content) {
        byte[] element = new byte[content.length + 4];
        element[0] = (byte) tag;
        element[1] = (byte) 0x82;
        element[2] = (byte) (content.length >> 8);
        element[3] = (byte) content.length;
        System.arraycopy(content, 0, element, 4, content.length);
        return element;
    }
}
