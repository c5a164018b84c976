package belt.pki.curve;

import java.security.Provider;
import java.security.Security;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Signatures and keys on P-256 by BouncyCastle, for a command that needs a handful. Before its first one the JDK computes a
/// table of 64 points, which takes half of the time of a command that asks a manager. Other curves stay with the JDK.
public final class QuickCurve extends Provider {
    static final String NAME = "BeltP256";

    private QuickCurve() {
        super(NAME, "1", "ECDSA and key pairs on P-256");
        offer("Signature", "SHA256withECDSA", CurveSignature::new);
        offer("KeyPairGenerator", "EC", CurveKeys::new);
    }

    /// Makes it the process's first provider, unless it is registered.
    public static void register() {
        Security.insertProviderAt(new QuickCurve(), 1);
    }

    private void offer(String type, String algorithm, Supplier<Object> maker) {
        putService(
                new Service(this, type, algorithm, NAME, null, null) {
                    @Override
                    public Object newInstance(@Nullable Object unused) {
                        return maker.get();
                    }
                });
    }
}
