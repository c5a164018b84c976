package belt.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RandomIdTest {
    @Test
    void hasTwentyFiveCharactersOfBase36() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(RandomId.next()).matches("[0-9a-z]{25}");
        }
    }

    @Test
    void packsAsBigIntegerDoes() {
        var random = new Random(31);
        for (int i = 0; i < 2_000; i++) {
            var bytes = new byte[RandomId.BYTES];
            random.nextBytes(bytes);
            Arrays.fill(bytes, 0, random.nextInt(bytes.length + 1), (byte) 0);
            String digits = new BigInteger(1, bytes).toString(36);

            assertThat(RandomId.unpack(bytes))
                    .isEqualTo("0".repeat(Math.max(0, RandomId.LENGTH - digits.length())) + digits);
            assertThat(RandomId.pack(digits)).isEqualTo(bytes);
        }
    }
}
