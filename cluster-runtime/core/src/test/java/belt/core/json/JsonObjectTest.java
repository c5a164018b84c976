package belt.core.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class JsonObjectTest {
    @Test
    void aViewAndItsParentChangeIndependently() throws IOException {
        JsonObject parent = JsonObject.parse("{\"a\":{\"b\":[1]}}");
        JsonObject view = parent.object("a");
        parent.put(true, "a", "c");
        view.add(2, "b");
        assertThat(parent).hasToString("{\"a\":{\"b\":[1],\"c\":true}}");
        assertThat(view).hasToString("{\"b\":[1,2]}");
    }

    @Test
    void rulesGetThePlaceOfAValueOfAnotherType() throws IOException {
        var reported = new ArrayList<String>();
        JsonObject json =
                JsonObject.of(
                        JsonObject.parse("{\"all\":[{},{\"n\":1.5,\"s\":7,\"x\":null}]}").members(),
                        (place, type, found) -> reported.add(place + " " + type + " " + found),
                        "result");
        JsonObject second = json.objects("all").getLast();
        assertThat(second.number("n")).isZero();
        assertThat(second.text("s")).isEmpty();
        assertThat(second.textOr("other", "x")).isEqualTo("other");
        assertThat(reported)
                .containsExactly("result.all[1].n INTEGER 1.5", "result.all[1].s TEXT 7");
    }

    @Test
    void goWritesAnEmptyListAsNull() throws IOException {
        var seen = new ArrayList<JsonObject>();
        JsonObject.forEach(
                new ByteArrayInputStream("null\n".getBytes(StandardCharsets.UTF_8)), seen::add);
        assertThat(seen).isEmpty();
    }
}
