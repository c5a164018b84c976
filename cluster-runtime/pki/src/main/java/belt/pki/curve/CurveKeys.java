package belt.pki.curve;

import belt.core.BeltException;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.List;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.jspecify.annotations.Nullable;

/// Makes key pairs of the JDK's own classes, so they are stored as ever. What it refuses goes to the next provider.
final class CurveKeys extends KeyPairGeneratorSpi {
    private static final List<String> NAMES = List.of(P256.NAME, "1.2.840.10045.3.1.7");

    private @Nullable SecureRandom random;

    @Override
    public void initialize(int bits, SecureRandom random) {
        throw new InvalidParameterException("only a named curve");
    }

    @Override
    public void initialize(AlgorithmParameterSpec curve, @Nullable SecureRandom random)
            throws InvalidAlgorithmParameterException {
        boolean ours =
                curve instanceof ECGenParameterSpec named
                        ? NAMES.contains(named.getName())
                        : curve instanceof ECParameterSpec spec && P256.is(spec);
        if (!ours) {
            throw new InvalidAlgorithmParameterException("not P-256");
        }
        this.random = random == null ? new SecureRandom() : random;
    }

    @Override
    public KeyPair generateKeyPair() {
        if (random == null) {
            throw new IllegalStateException("no curve was chosen");
        }
        var generator = new ECKeyPairGenerator();
        generator.init(new ECKeyGenerationParameters(P256.DOMAIN, random));
        var pair = generator.generateKeyPair();
        var point = ((ECPublicKeyParameters) pair.getPublic()).getQ().normalize();
        var w =
                new ECPoint(
                        point.getAffineXCoord().toBigInteger(),
                        point.getAffineYCoord().toBigInteger());
        try {
            var keys = KeyFactory.getInstance("EC");
            return new KeyPair(
                    keys.generatePublic(new ECPublicKeySpec(w, P256.SPEC)),
                    keys.generatePrivate(
                            new ECPrivateKeySpec(
                                    ((ECPrivateKeyParameters) pair.getPrivate()).getD(),
                                    P256.SPEC)));
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has P-256", e);
        }
    }
}
