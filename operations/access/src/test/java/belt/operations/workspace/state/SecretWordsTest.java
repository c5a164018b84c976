package belt.operations.workspace.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretWordsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "type=volume,volume.driver_opts=o=username=ann,password=%s,vers=3.0",
                "volume.driver_opts=o=pass=%s,volume.driver_opts=type=cifs",
                "src=data,volume-opt=s3-secret-access-key=%s",
                "o=name=admin,secret=%s,secretfile=/etc/key"
            })
    void hidesSecretsAmongDriverOptions(String word) {
        assertThat(SecretWords.redacted(word.formatted("a b,,c==")))
                .isEqualTo(word.formatted("[REDACTED]"));
    }

    @Test
    void keepsOtherLists() {
        assertThat(SecretWords.redacted("sort=up,key=name")).isEqualTo("sort=up,key=name");
    }
}
