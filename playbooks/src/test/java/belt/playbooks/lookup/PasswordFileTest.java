package belt.playbooks.lookup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.playbooks.jinja.JinjaException;
import belt.playbooks.python.ShaCrypt;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordFileTest {
    @TempDir private Path folder;

    private String password(String term) {
        return PasswordFile.of(folder, term, Map.of()).value();
    }

    @Test
    void allNodesGetTheSameAndOnlyTheOperatorCanReadIt() throws Exception {
        List<String> given =
                IntStream.range(0, 40)
                        .parallel()
                        .mapToObj(_ -> password("secrets/db password length=12 chars=digits,x"))
                        .distinct()
                        .toList();
        assertThat(given).singleElement().asString().matches("[0-9x]{12}");
        Path file = folder.resolve("secrets/db password");
        assertThat(file).hasContent(given.getFirst());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void aHashStaysTheSame() throws Exception {
        Path file = Files.writeString(folder.resolve("db"), "sesame\n");
        String hash = password("db encrypt=sha512_crypt");
        String salt = hash.split("\\$")[2];
        assertThat(hash).isEqualTo(new ShaCrypt(true).hash("sesame", salt));
        assertThat(file).hasContent("sesame salt=" + salt);
        assertThat(password("db encrypt=sha512_crypt")).isEqualTo(hash);
        assertThat(password("db")).isEqualTo("sesame");
    }

    @Test
    void refusesWhatCannotBeHashed() throws Exception {
        Files.writeString(folder.resolve("db"), "sesame salt=a:b\n");
        assertThatThrownBy(() -> password("db encrypt=sha512_crypt"))
                .hasMessageContaining("invalid salt");
        Files.writeString(folder.resolve("db"), "ä".repeat(2049));
        assertThatThrownBy(() -> password("db encrypt=sha512_crypt"))
                .hasMessageContaining("more than 4096 bytes");
    }

    @Test
    void nothingIsKeptInTheNullDevice() {
        String usual = "[-\\w.,:]{20}";
        assertThat(password("/dev/null")).matches(usual).isNotEqualTo(password("/dev/null"));
        Map<String, @Nullable Object> named = new HashMap<>();
        named.put("length", 3L);
        named.put("chars", List.of("a"));
        assertThat(PasswordFile.of(folder, "/dev/null", named).value()).isEqualTo("aaa");
        assertThat(password("/dev/null length=99 chars=x,,y")).matches("[x,y]{99}").contains(",");
    }

    @Test
    void optionsThatItDoesNotHaveAreRefused() {
        assertThatThrownBy(() -> password("db lenght=3"))
                .isInstanceOf(JinjaException.class)
                .hasMessageContaining("the option lenght of the lookup 'password'");
        assertThatThrownBy(() -> password("db length=0")).hasMessageContaining("a length of 0");
        assertThatThrownBy(() -> password("db encrypt=md5_crypt"))
                .hasMessageContaining("encrypt=md5_crypt");
        assertThat(folder).isEmptyDirectory();
    }
}
