package belt.pki;

import java.security.Provider;
import java.security.Security;
import org.conscrypt.Conscrypt;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Gives the tests of a class BoringSSL's signatures, keys and ciphers. It is too late for the property that `beltd` sets.
final class NativeProvider implements BeforeAllCallback, AfterAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        Provider conscrypt = Conscrypt.newProvider();
        conscrypt.stringPropertyNames().stream()
                .filter(name ->
                        !name.matches("(Alg.Alias.)?(Signature|KeyPairGenerator|Cipher)\\..*"))
                .forEach(conscrypt::remove);
        Security.insertProviderAt(conscrypt, 1);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Security.removeProvider("Conscrypt");
    }
}
