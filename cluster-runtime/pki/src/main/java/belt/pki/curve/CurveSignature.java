package belt.pki.curve;

import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureSpi;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPoint;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;

/// ECDSA with SHA-256, as in RFC 6979. A key that it refuses goes to the next provider.
final class CurveSignature extends SignatureSpi {
    private final DSADigestSigner signer =
            new DSADigestSigner(
                    new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())),
                    new SHA256Digest());

    @Override
    protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
        if (!(key instanceof ECPublicKey ec) || !P256.is(ec.getParams())) {
            throw new InvalidKeyException("not a key on P-256");
        }
        ECPoint point = ec.getW();
        try {
            signer.init(
                    false,
                    new ECPublicKeyParameters(
                            P256.DOMAIN
                                    .getCurve()
                                    .createPoint(point.getAffineX(), point.getAffineY()),
                            P256.DOMAIN));
        } catch (IllegalArgumentException e) {
            throw new InvalidKeyException(e);
        }
    }

    @Override
    protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
        if (!(key instanceof ECPrivateKey ec) || !P256.is(ec.getParams())) {
            throw new InvalidKeyException("not a key on P-256");
        }
        try {
            signer.init(true, new ECPrivateKeyParameters(ec.getS(), P256.DOMAIN));
        } catch (IllegalArgumentException e) {
            throw new InvalidKeyException(e);
        }
    }

    @Override
    protected void engineUpdate(byte one) {
        signer.update(one);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int offset, int length) {
        signer.update(bytes, offset, length);
    }

    @Override
    protected byte[] engineSign() {
        return signer.generateSignature();
    }

    @Override
    protected boolean engineVerify(byte[] signature) {
        return signer.verifySignature(signature);
    }

    @Override
    @SuppressWarnings("deprecation") // abstract all the same
    protected void engineSetParameter(String name, Object value) {
        throw new InvalidParameterException(name);
    }

    @Override
    @SuppressWarnings("deprecation") // abstract all the same
    protected Object engineGetParameter(String name) {
        throw new InvalidParameterException(name);
    }
}
