package belt.operations.workspace.state;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.testkit.Fuzz;
import java.util.List;
import org.junit.jupiter.api.Test;

class PipelineCredentialFuzzTest {
    @Test
    void texts() throws Exception {
        var sample = new PipelineCredential("demo", "{}\n", "ca", "certificate", Secret.of("key"));
        assertThat(PipelineCredential.decode(sample.encode().reveal() + "\r\n")).isEqualTo(sample);
        Fuzz.texts(
                        List.of(sample.encode().reveal()),
                        List.of("=", "belt1.", "AAAA"),
                        BeltException.MissingCredentials.class)
                .read(PipelineCredential::decode);
    }
}
