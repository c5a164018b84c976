package belt.pki.curve;

import belt.core.BeltException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;

/// The curve as BouncyCastle and as the JDK describe it.
final class P256 {
    static final String NAME = "secp256r1";
    static final ECDomainParameters DOMAIN =
            new ECDomainParameters(CustomNamedCurves.getByName(NAME));
    static final ECParameterSpec SPEC = spec();

    private P256() {}

    static boolean is(ECParameterSpec other) {
        return SPEC.getCurve().equals(other.getCurve())
                && SPEC.getGenerator().equals(other.getGenerator())
                && SPEC.getOrder().equals(other.getOrder())
                && SPEC.getCofactor() == other.getCofactor();
    }

    private static ECParameterSpec spec() {
        try {
            var parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec(NAME));
            return parameters.getParameterSpec(ECParameterSpec.class);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has P-256", e);
        }
    }
}
