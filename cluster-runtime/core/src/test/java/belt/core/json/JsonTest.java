package belt.core.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
    private static Map<String, Object> machine() {
        var machine = new LinkedHashMap<String, Object>();
        machine.put("name", "node1");
        machine.put("ports", List.of(22, 2376));
        machine.put("labels", Map.of());
        return machine;
    }

    @Test
    void writesOnOneLineAndIndented() {
        assertThat(Json.compact(machine()))
                .isEqualTo("{\"name\":\"node1\",\"ports\":[22,2376],\"labels\":{}}");
        assertThat(Json.spaced(machine()))
                .isEqualTo("{\"name\": \"node1\", \"ports\": [22, 2376], \"labels\": {}}");
        assertThat(Json.pretty(machine()))
                .isEqualTo(
                        """
                        {
                          "name": "node1",
                          "ports": [
                            22,
                            2376
                          ],
                          "labels": {}
                        }\
                        """);
    }

    @Test
    void escapesWhatMayNotStandInAString() {
        assertThat(Json.compact("\"\\/\n\r\t\b\f\u001f\u007fä😀"))
                .isEqualTo("\"\\\"\\\\/\\n\\r\\t\\u0008\\u000c\\u001f\u007fä😀\"");
    }

    @Test
    void writesLoneSurrogatesAndNumbersThatJsonLacks() {
        assertThat(Json.compact(List.of("\ud800", "\udc00x", Double.NaN)))
                .isEqualTo("[\"\\ud800\",\"\\udc00x\",null]");
    }

    @Test
    void writesNumbersAsTheyPrintThemselves() {
        assertThat(Json.compact(List.of(1, 2L, 1.0E-5, new BigDecimal("0.0100"))))
                .isEqualTo("[1,2,1.0E-5,0.0100]");
    }

    @Test
    void sortsWhatHasNoOrder() {
        assertThat(Json.compact(Map.of("c", 1, "a", 2, "b", 3)))
                .isEqualTo("{\"a\":2,\"b\":3,\"c\":1}");
    }
}
