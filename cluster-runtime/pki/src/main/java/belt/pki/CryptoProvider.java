package belt.pki;

import java.security.Provider;
import java.security.Security;
import java.util.Optional;

/// Finds BoringSSL, if the process has registered Conscrypt, as `beltd` does. The JDK's own code is several times
/// slower until the optimising compiler has reached it.
public final class CryptoProvider {
    private CryptoProvider() {}

    public static Optional<Provider> findNative() {
        return Optional.ofNullable(Security.getProvider("Conscrypt"));
    }
}
