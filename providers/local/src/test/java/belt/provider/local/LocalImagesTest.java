package belt.provider.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalImagesTest {
    private static final String BUILDX = "/usr/libexec/docker/cli-plugins/docker-buildx";

    @TempDir Path root;

    @Test
    void installsAnEngineOnAHostWithoutDocker() throws IOException {
        system().debian("12");
        assertThat(engineToInstall()).containsExactly("docker.io");
        assertThat(images().names()).containsExactly("debian-12", "debian-13", "current-engine");
        assertThat(images().source("debian-12")).isEqualTo(BaseSource.of(root));
        assertThat(images().source("debian-13").image()).contains(DebianImage.DEBIAN_13);
        assertThat(images().source("current-engine").image()).contains(DebianImage.CURRENT_ENGINE);
    }

    @Test
    void debian13UsesItsOwnPackagesIncludingTheClient() throws IOException {
        system().debian("13");
        assertThat(engineToInstall()).containsExactly("docker.io", "docker-cli", "docker-buildx");
        assertThat(images().names()).containsExactly("debian-13", "current-engine");
        assertThat(images().source("debian-13")).isEqualTo(BaseSource.of(root));
    }

    @ParameterizedTest
    @CsvSource({
        "docker-ce, docker-ce-cli, docker-buildx-plugin",
        "moby-engine, moby-cli, moby-buildx"
    })
    void copiesAnInstalledEngine(String daemon, String client, String buildx) throws IOException {
        system().debian("12")
                .install(daemon, "/usr/bin/dockerd")
                .install(client, "/usr/bin/docker")
                .install(buildx, BUILDX);
        assertThat(engineToInstall()).isEmpty();
        for (String image : List.of("debian-12", "current-engine")) {
            assertThat(images().source(image).engine()).containsExactly(daemon, client, buildx);
            assertThat(images().source(image).image()).isEmpty();
            assertThat(unpacked(image)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker-ce-cli",
                "containerd.io",
                "podman-docker",
                "moby-runc",
                "/snap/bin/docker",
                "/usr/local/bin/dockerd",
                "/usr/bin/docker"
            })
    void unpacksAnEngineBesideAnyOtherDocker(String found) throws IOException {
        system().debian("12");
        if (found.startsWith("/")) {
            system().program(found);
        } else {
            system().install(found);
        }
        assertThat(engineToInstall()).isEmpty();
        assertThat(images().source("debian-12").engine()).isEmpty();
        assertThat(unpacked("debian-12")).containsExactly("docker.io");
        assertThat(images().source("debian-12").describeDownloads("debian-12"))
                .singleElement()
                .asString()
                .contains("docker.io", "not installed");
    }

    @Test
    void ubuntuBuildsWithItsOwnEngine() throws IOException {
        system().release("ubuntu", "24.04")
                .install("dpkg")
                .install("docker.io", "/usr/bin/dockerd", "/usr/bin/docker");
        assertThat(unpacked("ubuntu-24.04")).isEmpty();
        assertThat(unpacked("current-engine")).containsExactly("docker.io");
        assertThat(images().source("current-engine").image()).isEmpty();

        system().install("docker-buildx", BUILDX);
        assertThat(images().source("current-engine")).isEqualTo(BaseSource.of(root));
    }

    @Test
    void keepsTheHostsBusybox() throws IOException {
        List<String> wanted = List.of("busybox-static", "haproxy");
        system().debian("12");
        assertThat(images().toInstall(wanted)).isEqualTo(wanted);

        system().install("busybox");
        assertThat(images().toInstall(wanted)).containsExactly("haproxy");
        assertThat(unpacked("debian-12")).containsExactly("busybox-static");
    }

    @Test
    void otherDistributionsGetEverythingFromDebian13EvenIfTheyHaveDpkgAsATool() throws IOException {
        system().release("fedora", "43").append("/var/lib/dpkg/status", "");
        assertThat(images().toInstall(List.of("busybox-static", "haproxy", "restic"))).isEmpty();
        assertThat(images().names())
                .containsExactly("debian-13", "current-engine")
                .allMatch(name ->
                        images().source(name).system().equals(DebianImage.DEBIAN_13.cache()));
    }

    @Test
    void doesNotCopyTheSettingsOfTheUsersEngine() throws IOException {
        system().install(
                        "docker-ce",
                        "/usr/bin/dockerd",
                        "/etc/docker/daemon.json",
                        "/etc/default/docker",
                        "/etc/containerd/config.toml");
        var packages = new HostSystem(root).packages().named(List.of("docker-ce"));
        assertThat(new BaseContents(root, root.resolve("var/lib/dpkg")).paths(packages))
                .containsExactly("usr/bin/dockerd");
    }

    private FakeSystem system() {
        return new FakeSystem(root);
    }

    private LocalImages images() {
        return new LocalImages(new HostSystem(root));
    }

    private List<String> engineToInstall() {
        var host = new HostSystem(root);
        return HostEngine.toInstall(host, host.packages());
    }

    private List<String> unpacked(String image) {
        return images().source(image).unpacked().stream()
                .map(each -> each.names().getFirst())
                .toList();
    }
}
