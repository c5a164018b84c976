package belt.pki;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Bytes;
import belt.pki.storage.DataKey;
import belt.pki.storage.DataKeyTest;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// {@link DataKeyTest} with BoringSSL's cipher.
@ExtendWith(NativeProvider.class)
class NativeDataKeyTest extends DataKeyTest {
    /// Near 4 MB one provider seals and the other opens.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_000, (4 << 20) - 1, (4 << 20) + 1})
    void writesWhatTheJdkWrites(int length) throws Exception {
        var random = new SecureRandom();
        var key = DataKey.create(random);
        byte[] plain = new byte[length];
        random.nextBytes(plain);
        byte[] sealed = key.seal(Bytes.of(plain), "a", random).toArray();

        var jdk = Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
        jdk.init(
                Cipher.ENCRYPT_MODE,
                new SecretKeySpec(Base64.getDecoder().decode(key.text().reveal()), "AES"),
                new GCMParameterSpec(128, sealed, 0, 12));
        jdk.updateAAD("a".getBytes(StandardCharsets.UTF_8));
        byte[] expected = jdk.doFinal(plain);
        assertThat(Arrays.mismatch(sealed, 12, sealed.length, expected, 0, expected.length))
                .isEqualTo(-1);
        assertThat(key.open(Bytes.of(sealed), "a")).isEqualTo(Bytes.of(plain));
    }
}
