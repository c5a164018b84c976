package belt.pki;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// {@link ClusterCaTest} with BoringSSL's signatures.
@ExtendWith(NativeProvider.class)
class NativeClusterCaTest extends ClusterCaTest {
    @Test
    void usesTheNativeProvider() {
        assertThat(Ecdsa.newKeyPair().getPrivate().getClass().getName())
                .startsWith("org.conscrypt.");
    }
}
