package belt.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HiddenValuesTest {
    @Test
    void aReaderSeesTheRemedyOfAProblemButNoCommandOfAContainer() throws Exception {
        String document =
                """
                {"Problems":[{"Kind":"node-down","Since":"2026-05-04T10:00:00Z","Command":"belt doctor w7"}],
                 "ContainerSpec":{"Command":["belt login hunter2"]}}\
                """;
        byte[] clean =
                JsonBodies.document(
                        HiddenValues.remove(
                                JsonObject.parseAny(document.getBytes(StandardCharsets.UTF_8))));
        assertThat(new String(clean, StandardCharsets.UTF_8))
                .contains("belt doctor w7")
                .doesNotContain("hunter2");
    }
}
