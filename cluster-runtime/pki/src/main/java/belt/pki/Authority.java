package belt.pki;

import belt.core.BeltException;
import belt.core.Secret;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.RuntimeOperatorException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/// A root key with its certificate, which issues certificates. {@link ClusterCa} and {@link OperatorCa} decide their
/// content. BouncyCastle only encodes the certificates.
public final class Authority {
    /// What a certificate says about its owner.
    ///
    /// @param names DNS names and IP addresses
    record Content(X500Name subject, List<String> names, List<KeyPurposeId> purposes) {}

    /// A day: a manager with a slow clock may sign before the root was made.
    private static final Duration ROOT_BACKDATED = Duration.ofDays(1);

    private static final Duration ROOT_VALIDITY = Duration.ofDays(7_300);
    private static final int SERIAL_BITS = 127;

    private static final Extension LEAF_USAGE =
            extension(
                    Extension.keyUsage,
                    true,
                    new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment));
    private static final Extension NOT_A_CA =
            extension(Extension.basicConstraints, true, new BasicConstraints(false));

    private final X509Certificate certificate;
    private final PrivateKey key;
    private final InstantSource clock;
    private final X500Name issuer;
    private final Extension keyIdentifier;
    private final SecureRandom random = new SecureRandom();

    Authority(X509Certificate certificate, PrivateKey key, InstantSource clock) {
        this.certificate = certificate;
        this.key = key;
        this.clock = clock;
        this.issuer = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        this.keyIdentifier =
                extension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new AuthorityKeyIdentifier(keyIdentifier(certificate).getKeyIdentifier()));
    }

    static Authority create(String commonName, InstantSource clock) {
        var keys = Ecdsa.newKeyPair();
        var name = new X500Name("CN=" + commonName);
        var now = clock.instant();
        var builder =
                new X509v3CertificateBuilder(
                        name,
                        new BigInteger(SERIAL_BITS, new SecureRandom()),
                        Date.from(now.minus(ROOT_BACKDATED)),
                        Date.from(now.plus(ROOT_VALIDITY)),
                        name,
                        SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded()));
        try {
            addCaExtensions(builder, extensions().createSubjectKeyIdentifier(keys.getPublic()));
            byte[] der = signed(builder, keys.getPrivate());
            return new Authority(Pem.certificate(der), keys.getPrivate(), clock);
        } catch (IOException e) {
            throw new BeltException.Bug("cannot lay out a root certificate", e);
        }
    }

    /// @throws BeltException.InvalidInput `pki.ca-rejected`, or `pki.certificate-unreadable`
    public static Authority of(String rootPem, Secret keyPem, InstantSource clock) {
        var certificates = Pem.certificates(rootPem);
        var root = certificates.getFirst();
        if (certificates.size() != 1) {
            throw rejected(
                    "the CA file contains " + certificates.size() + " certificates, expected one");
        }
        if (root.getBasicConstraints() < 0 || !(root.getPublicKey() instanceof ECPublicKey)) {
            throw rejected(root.getSubjectX500Principal() + " is not a CA with an ECDSA key");
        }
        var key = Pem.privateKey(keyPem);
        if (!Credentials.belongTogether(key, root)) {
            throw rejected(
                    "the key does not match the certificate of " + root.getSubjectX500Principal());
        }
        return new Authority(root, key, clock);
    }

    public X509Certificate certificate() {
        return certificate;
    }

    Secret keyPem() {
        return Pem.of(key);
    }

    /// Certifies another authority's key: who trusts this root then accepts the certificates of that one too.
    X509Certificate certify(X509Certificate other) {
        var now = clock.instant();
        var builder =
                new X509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, random),
                        Date.from(now.minus(ROOT_BACKDATED)),
                        certificate.getNotAfter(),
                        X500Name.getInstance(other.getSubjectX500Principal().getEncoded()),
                        SubjectPublicKeyInfo.getInstance(other.getPublicKey().getEncoded()));
        try {
            addCaExtensions(builder, keyIdentifier(other));
            builder.addExtension(keyIdentifier);
        } catch (IOException e) {
            throw new BeltException.Bug("cannot lay out a cross-signed certificate", e);
        }
        return Pem.certificate(signed(builder, key));
    }

    IssuedCertificate issue(PublicKey owner, Content content, Duration validity) {
        var now = clock.instant();
        Instant specified = now.plus(validity);
        Instant last = certificate.getNotAfter().toInstant();
        Instant until = specified.isAfter(last) ? last : specified;
        var builder =
                new X509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, random),
                        CertificateTime.of(now.minus(NodeIdentity.BACKDATED)),
                        CertificateTime.of(until),
                        content.subject(),
                        SubjectPublicKeyInfo.getInstance(owner.getEncoded()));
        try {
            addLeafExtensions(builder, content);
        } catch (IOException e) {
            throw new BeltException.Bug("cannot lay out a certificate", e);
        }
        return new IssuedCertificate(Pem.block("CERTIFICATE", signed(builder, key)), until, owner);
    }

    /// A request to certify this authority's key, in PEM.
    String request() {
        try {
            var constraints =
                    new Extension(
                            Extension.basicConstraints,
                            true,
                            new BasicConstraints(true).getEncoded());
            return Pem.block(
                    "CERTIFICATE REQUEST",
                    new JcaPKCS10CertificationRequestBuilder(issuer, certificate.getPublicKey())
                            .addAttribute(
                                    PKCSObjectIdentifiers.pkcs_9_at_extensionRequest,
                                    new Extensions(constraints))
                            .build(signer(key))
                            .getEncoded());
        } catch (IOException | OperatorCreationException e) {
            throw new BeltException.Bug("cannot sign with the CA's key", e);
        }
    }

    /// The identifier that a root has: paths are built by it, and tools derive it in different ways.
    private static SubjectKeyIdentifier keyIdentifier(X509Certificate root) {
        byte[] given = root.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return given == null
                ? extensions().createSubjectKeyIdentifier(root.getPublicKey())
                : SubjectKeyIdentifier.getInstance(ASN1OctetString.getInstance(given).getOctets());
    }

    private static ContentSigner signer(PrivateKey key) throws OperatorCreationException {
        return key instanceof RSAPrivateKey
                ? new JcaContentSignerBuilder("SHA256withRSA").build(key)
                : new EcdsaSigner(key);
    }

    private static void addCaExtensions(
            X509v3CertificateBuilder builder, SubjectKeyIdentifier owner) throws IOException {
        builder.addExtension(
                Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        builder.addExtension(Extension.subjectKeyIdentifier, false, owner);
    }

    private void addLeafExtensions(X509v3CertificateBuilder builder, Content content)
            throws IOException {
        builder.addExtension(LEAF_USAGE);
        builder.addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(content.purposes().toArray(KeyPurposeId[]::new)));
        builder.addExtension(NOT_A_CA);
        builder.addExtension(keyIdentifier);
        var names =
                content.names().stream()
                        .distinct()
                        .map(Authority::generalName)
                        .toArray(GeneralName[]::new);
        if (names.length > 0) {
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
    }

    private static Extension extension(
            ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value) {
        try {
            return Extension.create(id, critical, value);
        } catch (IOException e) {
            throw new BeltException.Bug("cannot encode extension " + id, e);
        }
    }

    private static GeneralName generalName(String name) {
        return isAddress(name)
                ? new GeneralName(GeneralName.iPAddress, name)
                : new GeneralName(GeneralName.dNSName, name);
    }

    private static boolean isAddress(String name) {
        if (name.indexOf(':') < 0
                && !name.chars().allMatch(c -> c == '.' || Character.isDigit(c))) {
            return false; // without the exception, which costs more than a signature
        }
        try {
            return !InetAddress.ofLiteral(name).getHostAddress().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static byte[] signed(X509v3CertificateBuilder builder, PrivateKey key) {
        try {
            return builder.build(signer(key)).getEncoded();
        } catch (IOException | OperatorCreationException | RuntimeOperatorException e) {
            throw new BeltException.Bug("cannot sign with the CA's key", e);
        }
    }

    private static JcaX509ExtensionUtils extensions() {
        try {
            return new JcaX509ExtensionUtils();
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has SHA-1", e);
        }
    }

    private static BeltException rejected(String why) {
        return new BeltException.InvalidInput(PkiProblem.CA_REJECTED, why);
    }

    @Override
    public String toString() {
        return "Authority[" + certificate.getSubjectX500Principal() + "]";
    }
}
