package belt.operations.applications.stack.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Secret;
import belt.operations.SilentEnvironment;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryLoginsTest {
    private static final String FILE =
            "services: {a: {image: 'one.example/a'}, b: {image: 'two.example:5000/b:1'}, c: {image: c}}";

    @TempDir private Path folder;
    private String variable = "";

    /// What nodes would log in with, by image.
    private Map<String, String> logins(String config) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("config.json"), config);
        Environment io =
                SilentEnvironment.of(
                        folder,
                        Map.of(
                                "DOCKER_CONFIG",
                                folder.toString(),
                                "PATH",
                                folder + ":/bin",
                                "DOCKER_AUTH_CONFIG",
                                variable),
                        FILE);
        StackSpec spec =
                ProjectConverter.convert("st", ComposeReader.read(List.of("-"), folder, io), io);
        var logins = new TreeMap<String, String>();
        RegistryLogins.of(io, spec).forEach((image, login) -> logins.put(image, text(login)));
        return logins;
    }

    private static String text(Secret login) {
        return new String(Base64.getUrlDecoder().decode(login.reveal()), StandardCharsets.UTF_8);
    }

    @Test
    void theyStandInDockersConfiguration() throws Exception {
        String auth =
                Base64.getEncoder().encodeToString("ada:se:cret".getBytes(StandardCharsets.UTF_8));
        assertThat(
                        logins(
                                "{\"auths\":{\"one.example\":{\"auth\":\"%s\"},\"https://index.docker.io/v1/\":{\"auth\":\"%s\"}}}"
                                        .formatted(auth, auth)))
                .containsEntry(
                        "one.example/a:latest",
                        "{\"username\":\"ada\",\"password\":\"se:cret\",\"serveraddress\":\"one.example\"}")
                .containsEntry("two.example:5000/b:1", "{}")
                .hasEntrySatisfying(
                        "c:latest",
                        text -> assertThat(text).contains("https://index.docker.io/v1/"));
    }

    @Test
    void orAProgramKeepsThem() throws Exception {
        Path program = folder.resolve("docker-credential-safe");
        Files.writeString(
                program,
                """
                #!/bin/sh
                read -r registry
                [ "$registry" = one.example ] || { echo credentials not found in native keychain; exit 1; }
                echo '{"Username":"<token>","Secret":"t0ken"}'
                """);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        assertThat(logins("{\"credsStore\":\"safe\"}"))
                .containsEntry(
                        "one.example/a:latest",
                        "{\"identitytoken\":\"t0ken\",\"username\":\"\",\"serveraddress\":\"one.example\"}")
                .containsEntry("c:latest", "{}");
        assertThatThrownBy(() -> logins("{\"credsStore\":\"gone\"}"))
                .isInstanceOf(BeltException.MissingCredentials.class)
                .hasMessageContaining("docker-credential-gone");
    }

    @Test
    void aProgramsFailureIsReportedWithoutItsAnswer() throws Exception {
        Path program =
                Files.writeString(
                        folder.resolve("docker-credential-cloud"),
                        "#!/bin/sh\necho your session has expired\necho '{\"Secret\":\"t0ken\"}' >&2\nexit 3");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        assertThatThrownBy(() -> logins("{\"credHelpers\":{\"one.example\":\"cloud\"}}"))
                .isInstanceOf(BeltException.MissingCredentials.class)
                .hasMessageContaining("one.example with exit code 3: your session has expired")
                .hasMessageNotContaining("t0ken");
    }

    @Test
    void keysMayBeUrlsAndTheVariableComesFirst() throws Exception {
        String config =
                """
                {"auths": {"https://one.example/v2/": {"username": "ada", "password": "file"},
                           "http://two.example:5000": {"username": "ada", "password": "file"},
                           "two.example": {"username": "ada", "password": "other port"}}}
                """;
        variable = "{\"auths\": {\"https://one.example\": {\"auth\": \"Y2k6am9i\"}}}";
        Map<String, String> logins = logins(config);
        assertThat(logins.get("one.example/a:latest")).contains("\"password\":\"job\"");
        assertThat(logins.get("two.example:5000/b:1")).contains("\"password\":\"file\"");
        assertThat(logins).containsEntry("c:latest", "{}");
    }

    @Test
    void aBrokenConfigurationIsNotRepeated() {
        assertThatThrownBy(() -> logins("{\"auths\": se:cret"))
                .isInstanceOf(BeltException.MissingCredentials.class)
                .hasMessageNotContaining("cret");
    }

    @Test
    void anInvalidVariableDoesNotHideTheConfiguration() throws Exception {
        String config =
                "{\"auths\": {\"one.example\": {\"username\": \"ada\", \"password\": \"file\"}}}";
        for (String invalid :
                List.of("{\"auths\": ", "{\"auths\": {\"one.example\": {\"auth\": \"%\"}}}")) {
            variable = invalid;
            assertThat(logins(config).get("one.example/a:latest"))
                    .contains("\"password\":\"file\"");
        }
    }
}
