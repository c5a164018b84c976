package belt.engine;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressErrorTest {
    private static Optional<String> error(String line) throws IOException {
        return EngineImages.findError(JsonObject.parse(line.replace('\'', '"')));
    }

    @Test
    void eitherMemberReportsAFailure() throws IOException {
        assertThat(error("{'error':'denied'}")).contains("denied");
        assertThat(error("{'errorDetail':{'message':'denied'}}")).contains("denied");
        assertThat(error("{'errorDetail':{'code':429}}").orElseThrow()).contains("429");
        assertThat(error("{'status':'Downloading','error':null,'errorDetail':{}}")).isEmpty();
    }
}
