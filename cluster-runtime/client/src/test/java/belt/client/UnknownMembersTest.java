package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// A spec that is read, changed in one member and sent back keeps all others.
class UnknownMembersTest {
    private static JsonObject parse(String text) throws IOException {
        return JsonObject.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void stayAsTheyAre() throws IOException {
        JsonObject spec =
                parse(
                        "{\"Name\":\"web\",\"New\":{\"b\":18446744073709551615,\"a\":[0.5,null,true]},"
                                + "\"Labels\":{\"z\":\"\\ud800\"}}");
        assertThat(spec.put("api", "Name").put("1", "Labels", "y"))
                .hasToString(
                        "{\"Name\":\"api\",\"New\":{\"b\":18446744073709551615,\"a\":[0.5,null,true]},"
                                + "\"Labels\":{\"z\":\"\\ud800\",\"y\":\"1\"}}");
    }

    /// Like docker's parsing of its config.json and of the output of its credential helpers.
    @Test
    void textBehindTheObjectIsLeftAlone() throws IOException {
        assertThat(parse("{\"credsStore\":\"pass\"}\n}").text("credsStore")).isEqualTo("pass");
    }

    @Test
    void whatIsNoObjectIsRefused() {
        assertThatThrownBy(() -> parse("<html>"))
                .isInstanceOf(IOException.class)
                .hasMessage("unexpected character ('<'): expected a valid value at column 1");
        assertThatThrownBy(() -> parse("[]"))
                .isInstanceOf(IOException.class)
                .hasMessage("expected an object");
    }
}
