package belt.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameRangesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "w3                       | w3",
                "w1 w2                    | w[1:2]",
                "w10 w9 w1 w11 w2         | w[1:2,9:11]",
                "w08 w09 w10              | w[08:10]",
                "w08 w9                   | w[08,9]",
                "w98 w99 w100             | w[98:100]",
                "w098 w099 w100 w0101     | w[098:100,0101]",
                "db w1.eu w2.eu w1.us     | db,w[1:2].eu,w1.us",
                "r1n1 r1n2 r2n1           | r1n[1:2],r2n1",
                "a b                      | a,b",
                "w1234567890123456789     | w1234567890123456789",
            })
    void writesRanges(String names, String pattern) {
        assertThat(NameRanges.of(List.of(names.split(" ")))).isEqualTo(pattern);
    }

    @Test
    void aPatternStandsForExactlyItsNames() {
        long seed = System.nanoTime();
        var random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            var names = new LinkedHashSet<String>();
            for (int i = 0; i < 40; i++) {
                String number = Integer.toString(random.nextInt(120));
                names.add(
                        List.of("w", "db-", "r2.").get(random.nextInt(3))
                                + "0".repeat(random.nextInt(3))
                                + number
                                + (random.nextBoolean() ? "" : ".eu"));
            }
            assertThat(NodePattern.expand(NameRanges.of(names)))
                    .as("seed " + seed)
                    .containsExactlyInAnyOrderElementsOf(names);
        }
    }

    @Test
    void abbreviatesOnlyScatteredNames() {
        List<String> all = IntStream.rangeClosed(1, 3000).mapToObj(i -> "w" + i).toList();
        List<String> some = IntStream.rangeClosed(1, 60).mapToObj(i -> "w" + 50 * i).toList();

        assertThat(NameRanges.abbreviate(all)).isEqualTo("w[1:3000]");
        assertThat(NameRanges.summarize(some.reversed()))
                .isEqualTo("w[50,100,150,200,250,300] and 54 more");
        assertThat(NameRanges.list(some)).endsWith(",2950,3000] (60)");
    }
}
