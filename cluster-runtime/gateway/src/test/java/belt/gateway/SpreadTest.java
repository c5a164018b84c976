package belt.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SpreadTest {
    @Test
    void everyReaderGetsEveryByte() throws Exception {
        var image = new byte[300_000];
        new Random(1).nextBytes(image);
        var spread = new Spread(3);
        spread.copy(new ByteArrayInputStream(image));
        for (int reader = 0; reader < 3; reader++) {
            assertThat(spread.branch(reader).readAllBytes()).isEqualTo(image);
        }
    }
}
