package belt.pki;

import java.security.Security;
import org.conscrypt.Conscrypt;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Registers BoringSSL for the tests of a class, as `beltd` does.
final class NativeProvider implements BeforeAllCallback, AfterAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        Security.addProvider(Conscrypt.newProvider());
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Security.removeProvider("Conscrypt");
    }
}
