package belt.core.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {
    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] latin1(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void readsNullsAndEscapes() {
        assertThat(JsonReader.parse("[null, \"\\u00e4\\/\\b\\ud83d\\ude00\\ud800\"]"))
                .isEqualTo(Arrays.asList(null, "ä/\b😀\ud800"));
    }

    @Test
    void readsNumbersAsTheSmallestTypeThatHoldsThem() {
        assertThat(
                        JsonReader.parse(
                                "[0, -0, 999999999999999999, 9223372036854775807, -9223372036854775808,"
                                        + " 9223372036854775808, 1.50, 1e3]"))
                .isEqualTo(
                        List.of(
                                0L,
                                0L,
                                999_999_999_999_999_999L,
                                Long.MAX_VALUE,
                                Long.MIN_VALUE,
                                BigInteger.ONE.shiftLeft(63),
                                1.5,
                                1000.0));
    }

    @Test
    void exactlyReadNumbersKeepTheirDigits() {
        assertThat(JsonReader.exact(utf8("[1, 1.50, -2.5e3, 9223372036854775808]")).value())
                .isEqualTo(
                        List.of(
                                new BigDecimal("1"),
                                new BigDecimal("1.50"),
                                new BigDecimal("-2.5e3"),
                                new BigDecimal("9223372036854775808")));
        assertThat(JsonReader.exact(utf8("42")).integer()).isEqualTo(42);
    }

    @Test
    void theLastOfTwoMembersCountsUnlessReadExactly() {
        byte[] twice = utf8("{\"a\": null, \"b\": 2,\n\"a\": 3}");
        assertThat(Json.compact(JsonReader.of(twice).value())).isEqualTo("{\"a\":3,\"b\":2}");
        assertThatThrownBy(() -> JsonReader.exact(twice).value())
                .isInstanceOfSatisfying(
                        JsonReader.Malformed.class,
                        e -> {
                            assertThat(e.reason()).isEqualTo("duplicate key a");
                            assertThat(e.line()).isEqualTo(2);
                        });
    }

    @Test
    void passesOverAByteOrderMark() {
        assertThat(JsonReader.of(utf8("\ufeff{}")).value()).isEqualTo(Map.of());
        assertThat(JsonReader.exact(utf8("\ufeff{}")).value()).isEqualTo(Map.of());
    }

    @Test
    void refusesWhatIsNoUtf8ExceptInPartsOfAFile() {
        byte[] text = latin1("[\"ok\", \"caf\u00e9\"]");
        assertThatThrownBy(() -> JsonReader.of(text).value())
                .isInstanceOf(JsonReader.Malformed.class)
                .hasMessage("invalid UTF-8 at column 12");
        assertThat(new JsonReader(text, 0, text.length).value())
                .isEqualTo(List.of("ok", "caf\ufffd"));
        assertThat(JsonReader.of(utf8("\"\ufffd\"")).value()).isEqualTo("\ufffd");
    }

    @Test
    void readsMembersOneByOne() {
        byte[] lines = utf8("{\"name\":\"a\"}\n{\"name\":\"b\",\"cpus\":2,\"more\":[1,{}]}\n");
        var reader = new JsonReader(lines, 13, lines.length);
        reader.beginObject();
        assertThat(reader.nextName()).isEqualTo("name");
        assertThat(reader.string()).isEqualTo("b");
        assertThat(reader.nextName()).isEqualTo("cpus");
        assertThat(reader.integer()).isEqualTo(2);
        assertThat(reader.nextName()).isEqualTo("more");
        assertThat(reader.value()).isEqualTo(List.of(1L, Map.of()));
        assertThat(reader.nextName()).isNull();
        assertThat(reader.hasMore()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | unexpected end of input at column 1",
                "hunter2 | expected a value at column 1",
                "[NaN] | expected a value at column 5",
                "<html> | unexpected character ('<'): expected a valid value at column 1",
                "[1 2] | unexpected character ('2'): was expecting comma to separate Array entries at column 4",
                "[1} | unexpected close marker '}': expected ']' at column 3",
                "`[\n\n\"abc` | unexpected end of input at line 3, column 5",
                "\"a\\xb\" | unrecognized character escape 'x' at column 4",
                "{} {} | unexpected text after the value at column 4",
                "{} hunter2 | unexpected text after the value at column 4",
            })
    void saysWhatIsWrongAndWhere(String text, String message) {
        assertThatThrownBy(() -> JsonReader.parse(text))
                .isInstanceOf(JsonReader.Malformed.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "[1,",
                "[1,]",
                "{\"a\":}",
                "1x",
                "-",
                "+1",
                ".5",
                "1.",
                "1e",
                "1e+",
                "NaN",
                "\"a\nb\"",
                "{\"a\tb\":1}",
                "'a'",
                "[1]]",
                "// a\n1",
                "\"\\"
            })
    void refuses(String text) {
        assertThatThrownBy(() -> JsonReader.parse(text)).isInstanceOf(JsonReader.Malformed.class);
    }

    @Test
    void readsStringsAndNamesBeyondJacksonsDefaultLimits() {
        var large = Map.of("n".repeat(50_001), "v".repeat(20_000_001));
        assertThat(large.equals(JsonReader.parse(Json.compact(large)))).isTrue();
    }

    @Test
    void refusesNumbersThatTakeLongToRead() {
        assertThat(JsonReader.parse("1".repeat(1000))).isInstanceOf(BigInteger.class);
        assertThatThrownBy(() -> JsonReader.parse("1".repeat(1001)))
                .isInstanceOf(JsonReader.Malformed.class);
        assertThatThrownBy(() -> JsonReader.exact(utf8("1e99999999999")).value())
                .isInstanceOf(JsonReader.Malformed.class);
    }

    @Test
    void refusesNestingThatWouldExhaustTheStack() {
        assertThat(JsonReader.parse("[".repeat(1000) + "]".repeat(1000))).isNotNull();
        assertThatThrownBy(() -> JsonReader.parse("[".repeat(100_000)))
                .isInstanceOf(JsonReader.Malformed.class)
                .hasMessageContaining(
                        "nesting depth (1001) exceeds the maximum allowed (1000) at column");
    }
}
