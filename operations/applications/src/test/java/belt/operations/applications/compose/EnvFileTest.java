package belt.operations.applications.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvFileTest {
    @TempDir private Path folder;

    @Test
    void isReadAsDockerReadsItHoweverItWasSaved() throws Exception {
        String text = "# Büro\r\nORT=Köln\r\n\r\n  NAME\r\nQUOTED=\"a b\" \r\nEMPTY=\r\nEQ=a=b";
        Path file = folder.resolve("web.env");
        for (byte[] saved :
                new byte[][] {
                    text.getBytes(StandardCharsets.UTF_8),
                    ("\ufeff" + text).getBytes(StandardCharsets.UTF_8),
                    ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE)
                }) {
            Files.write(file, saved);
            assertThat(EnvFile.read(file))
                    .containsExactly("ORT=Köln", "NAME", "QUOTED=\"a b\" ", "EMPTY=", "EQ=a=b");
        }
    }

    @Test
    void aLineThatIsNoVariableIsNamedWithoutItsValue() throws Exception {
        Path file = folder.resolve("web.env");
        Files.writeString(file, "A=1\nexport TOKEN=secret\n");
        assertThatThrownBy(() -> EnvFile.read(file))
                .hasMessage(file + ":2: whitespace in the variable name 'export TOKEN'");
        Files.writeString(file, "TOKEN: secret\n");
        assertThatThrownBy(() -> EnvFile.read(file)).hasMessage(file + ":1: missing =");
        Files.writeString(file, "=secret\n");
        assertThatThrownBy(() -> EnvFile.read(file))
                .hasMessageEndingWith("missing variable name before =");
        assertThatThrownBy(() -> EnvFile.read(folder.resolve("none")))
                .hasMessageContaining("cannot be read");
    }
}
