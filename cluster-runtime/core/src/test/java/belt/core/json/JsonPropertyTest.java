package belt.core.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Random values survive writing and reading.
class JsonPropertyTest {
    private static final int ROUNDS = 20_000;

    private final long seed = new Random().nextLong();
    private final Random random = new Random(seed);

    @Test
    void readsWhatItWrote() {
        for (int i = 0; i < ROUNDS; i++) {
            Object value = value(4);
            for (String text :
                    List.of(Json.compact(value), Json.spaced(value), Json.pretty(value))) {
                assertThat(JsonReader.of(text.getBytes(StandardCharsets.UTF_8)).value())
                        .as("seed %d: %s", seed, text)
                        .isEqualTo(value);
            }
        }
    }

    private @Nullable Object value(int depth) {
        return switch (random.nextInt(depth == 0 ? 7 : 9)) {
            case 0 -> null;
            case 1 -> random.nextBoolean();
            case 2 -> random.nextLong() >> random.nextInt(64);
            case 3 -> BigInteger.ONE.shiftLeft(63 + random.nextInt(80));
            case 4 -> random.nextGaussian() * Math.pow(10, random.nextInt(-300, 300));
            case 5, 6 -> string();
            case 7 -> {
                var list = new ArrayList<@Nullable Object>();
                for (int i = random.nextInt(4); i > 0; i--) {
                    list.add(value(depth - 1));
                }
                yield list;
            }
            default -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                for (int i = random.nextInt(4); i > 0; i--) {
                    map.put(name(), value(depth - 1));
                }
                yield map;
            }
        };
    }

    /// Jackson accepts unpaired surrogates in strings, and rejects them in names.
    private String name() {
        return string().replaceAll("\\p{Cs}", "");
    }

    /// Every kind of character; surrogates mostly unpaired.
    private String string() {
        var string = new StringBuilder();
        for (int i = random.nextInt(6); i > 0; i--) {
            switch (random.nextInt(4)) {
                case 0 -> string.append((char) random.nextInt(0x80));
                case 1 -> string.append((char) random.nextInt(0x10000));
                case 2 -> string.appendCodePoint(random.nextInt(0x10000, 0x110000));
                default -> string.append((char) random.nextInt('a', 'z'));
            }
        }
        return string.toString();
    }
}
