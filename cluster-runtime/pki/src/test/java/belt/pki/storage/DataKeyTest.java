package belt.pki.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.pki.PkiProblem;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

public class DataKeyTest {
    private static final Bytes CONTENT = Bytes.of("hunter2".getBytes(StandardCharsets.UTF_8));

    private final SecureRandom random = new SecureRandom();
    private final DataKey key = DataKey.create(random);

    @Test
    void opensWhatItSealedAfterItWasStored() {
        Bytes sealed = key.seal(CONTENT, "a", random);

        assertThat(DataKey.of(key.text()).open(sealed, "a")).isEqualTo(CONTENT);
        assertThat(new String(sealed.toArray(), StandardCharsets.ISO_8859_1))
                .doesNotContain("hunter2");
        assertThat(key.seal(CONTENT, "a", random)).isNotEqualTo(sealed);
    }

    @Test
    void refusesWhatIsNotItsOwn() {
        Bytes sealed = key.seal(CONTENT, "a", random);
        byte[] changed = sealed.toArray();
        changed[15] ^= 1;

        assertRefused(key, sealed, "b");
        assertRefused(key, Bytes.of(changed), "a");
        assertRefused(key, Bytes.of(new byte[3]), "a");
        assertRefused(DataKey.create(random), sealed, "a");
    }

    private static void assertRefused(DataKey key, Bytes sealed, String owner) {
        assertThatThrownBy(() -> key.open(sealed, owner))
                .isInstanceOfSatisfying(
                        BeltException.OperationFailed.class,
                        e -> assertThat(e.code()).isEqualTo(PkiProblem.CONTENT_UNREADABLE));
    }
}
