package belt.operations.applications.stack.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Secret;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.SudoEnvironment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginsUnderSudoTest {
    @TempDir private Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void usesRootsLoginIfTheUsersHelperFails() throws Exception {
        write(".docker/config.json", "{\"credsStore\": \"missing\"}");
        write(
                "root/.docker/config.json",
                "{\"auths\": {\"registry.test\": {\"auth\": \"cm9vdDpwdw==\"}}}");
        Environment environment =
                SudoEnvironment.of(directory, Map.of("HOME", directory.toString()))
                        .withEnv(Map.of("HOME", directory.resolve("root").toString()));
        Secret login = RegistryLogins.of(environment, "registry.test/app");
        assertThat(Base64.getUrlDecoder().decode(login.reveal()))
                .asString(StandardCharsets.UTF_8)
                .contains("root");
    }

    @Test
    void runsTheUsersCredentialHelperAsTheUser() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        Files.setAttribute(directory, "unix:uid", 65534);
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/setpriv")), "needs setpriv");
        write(".docker/config.json", "{\"credsStore\": \"test\"}");
        Path helper =
                write(
                        "docker-credential-test",
                        """
                        #!/bin/sh
                        printf '{"Username": "uid %s", "Secret": "%s"}' "$(id -u)" "$(cat)"
                        """);
        Files.setPosixFilePermissions(helper, PosixFilePermissions.fromString("rwxr-xr-x"));
        var user = Map.of("HOME", directory.toString(), "PATH", directory + ":/usr/bin:/bin");
        Secret login = RegistryLogins.of(SudoEnvironment.of(directory, user), "registry.test/app");
        assertThat(Base64.getUrlDecoder().decode(login.reveal()))
                .asString(StandardCharsets.UTF_8)
                .contains("uid 65534");
    }
}
