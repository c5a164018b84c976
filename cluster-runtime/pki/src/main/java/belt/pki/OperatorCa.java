package belt.pki;

import belt.core.BeltException;
import belt.core.Secret;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/// The operator's CA, one per cluster, stored with the operator's files: it issues the certificates of people and
/// scripts, and each node's server certificate for the Docker API. It is created before the cluster.
public final class OperatorCa {
    /// The validity of an operator's certificate; any use in its second half renews it.
    public static final Duration CLIENT_VALIDITY = Duration.ofDays(90);

    /// The validity of a node's API certificate. The node renews it after half of that time.
    public static final Duration SERVER_VALIDITY = Duration.ofDays(2 * 365);

    private final Authority authority;

    private OperatorCa(Authority authority) {
        this.authority = authority;
    }

    /// A new CA: ECDSA P-256, self-signed, 20 years.
    public static OperatorCa create(InstantSource clock) {
        return new OperatorCa(Authority.create("belt-operator-ca", clock));
    }

    /// A CA from its two files.
    ///
    /// @throws BeltException.InvalidInput `pki.ca-rejected` or `pki.certificate-unreadable`
    public static OperatorCa of(String rootPem, Secret keyPem, InstantSource clock) {
        return new OperatorCa(Authority.of(rootPem, keyPem, clock));
    }

    public X509Certificate root() {
        return authority.certificate();
    }

    /// The content of `ca.pem`.
    public String rootPem() {
        return Pem.of(authority.certificate());
    }

    /// The content of `ca-key.pem`, mode 0600.
    public Secret keyPem() {
        return authority.keyPem();
    }

    /// A client certificate for the Docker API, for {@link #CLIENT_VALIDITY}.
    public IssuedCertificate client(PublicKey key, Operator operator) {
        return client(key, operator, CLIENT_VALIDITY);
    }

    /// A client certificate for the Docker API.
    ///
    /// @param validity from now; never beyond the CA's own end
    public IssuedCertificate client(PublicKey key, Operator operator, Duration validity) {
        var subject =
                new X500NameBuilder(BCStyle.INSTANCE)
                        .addRDN(BCStyle.O, Operator.ORGANIZATION)
                        .addRDN(BCStyle.OU, operator.role().organizationalUnit())
                        .addRDN(BCStyle.CN, operator.name())
                        .build();
        return authority.issue(
                key,
                new Authority.Content(subject, List.of(), List.of(KeyPurposeId.id_kp_clientAuth)),
                validity);
    }

    /// A server certificate for a node's Docker API.
    ///
    /// @param machine the machine's name, the subject's `CN`
    /// @param names every IP address and DNS name that clients use; the machine's name is added
    public IssuedCertificate server(PublicKey key, String machine, List<String> names) {
        var subject =
                new X500NameBuilder(BCStyle.INSTANCE)
                        .addRDN(BCStyle.O, "belt-api")
                        .addRDN(BCStyle.CN, machine)
                        .build();
        var all = new ArrayList<>(names);
        all.add(machine);
        return authority.issue(
                key,
                new Authority.Content(subject, all, List.of(KeyPurposeId.id_kp_serverAuth)),
                SERVER_VALIDITY);
    }

    /// A server certificate with the key and names of an earlier one, which may have expired.
    ///
    /// @throws CertificateRejected unless the earlier one is a server certificate from this CA
    public IssuedCertificate renewServer(X509Certificate earlier) throws CertificateRejected {
        return reissueServer(earlier, List.of(root()), earlier.getPublicKey());
    }

    /// A server certificate for a key, with the names of an earlier one, which may have expired.
    ///
    /// @throws CertificateRejected unless the earlier one is a server certificate from one of the roots
    public IssuedCertificate reissueServer(
            X509Certificate earlier, List<X509Certificate> roots, PublicKey key)
            throws CertificateRejected {
        SignedPath.require(List.of(earlier), roots, earlier.getNotAfter().toInstant());
        KeyUse.SERVER.require(earlier);
        try {
            return server(
                    key,
                    String.valueOf(
                            DistinguishedName.of(earlier.getSubjectX500Principal()).commonName()),
                    Stream.ofNullable(earlier.getSubjectAlternativeNames())
                            .flatMap(Collection::stream)
                            .map(name -> String.valueOf(name.get(1)))
                            .toList());
        } catch (CertificateParsingException e) {
            throw new CertificateRejected(
                    PkiProblem.UNTRUSTED, "the certificate's names are damaged", e);
        }
    }

    /// A fresh P-256 key pair for either.
    public static KeyPair newKeyPair() {
        return Ecdsa.newKeyPair();
    }

    @Override
    public String toString() {
        return "OperatorCa[" + root().getSubjectX500Principal() + "]";
    }
}
