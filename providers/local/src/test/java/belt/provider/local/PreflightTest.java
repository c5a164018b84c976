package belt.provider.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.provider.Missing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreflightTest {
    @TempDir Path host;

    @Test
    void namesEveryMissingPackageWithTheCommandThatHelps() throws Exception {
        Path dpkg = Files.createDirectories(host.resolve("var/lib/dpkg"));
        Files.writeString(dpkg.resolve("status"), "Package: tini\nStatus: install ok installed\n");
        assertThat(new Preflight(host).check())
                .extracting(Missing::debianPackage)
                .contains("openssh-server", "docker.io")
                .doesNotContain("tini");
        assertThat(new Preflight(host).check())
                .filteredOn(missing -> missing.debianPackage().equals("nftables"))
                .extracting(Missing::fix)
                .containsExactly("apt-get install -y --no-install-recommends nftables");
    }

    @Test
    void asksForDebootstrapWhereThereIsNoDpkg() throws Exception {
        assertThat(new Preflight(host).check())
                .extracting(Missing::what)
                .contains("the program debootstrap");
    }

    @Test
    void offersDebian13BesideTheHostsOwnPackages() throws IOException {
        var preflight = new Preflight(host);
        system("fedora", "43");
        assertThat(preflight.images()).containsExactly("debian-13");
        assertThat(preflight.isDownloaded("debian-13")).isTrue();

        dpkg();
        system("debian", "12");
        assertThat(preflight.images()).containsExactly("debian-12", "debian-13", "current-engine");
        assertThat(preflight.findDownload("current-engine")).contains(DebianImage.CURRENT_ENGINE);
        assertThat(preflight.findDownload("debian-12")).isEmpty();
        assertThat(preflight.isDownloaded("debian-12")).isFalse();
        assertThat(preflight.isDownloaded("debian-13")).isTrue();

        system("debian", "13");
        assertThat(preflight.images()).containsExactly("debian-13", "current-engine");
        assertThat(preflight.isDownloaded("debian-13")).isFalse();
    }

    @Test
    void asksForDebootstrapInsteadOfSystemdForAnImageThatIsDownloaded() throws IOException {
        dpkg();
        system("debian", "12");
        var preflight = new Preflight(host);
        assertThatThrownBy(() -> preflight.require(MachineRecord.Init.SYSTEMD, "debian-13"))
                .hasMessageContaining("debootstrap")
                .hasMessageNotContaining("systemd");
        assertThatThrownBy(() -> preflight.require(MachineRecord.Init.SYSTEMD, "debian-12"))
                .hasMessageContaining("systemd")
                .hasMessageNotContaining("debootstrap");
    }

    private void dpkg() throws IOException {
        Files.createFile(Files.createDirectories(host.resolve("var/lib/dpkg")).resolve("status"));
    }

    private void system(String id, String version) throws IOException {
        Files.writeString(
                Files.createDirectories(host.resolve("etc")).resolve("os-release"),
                "ID=" + id + "\nVERSION_ID=" + version + "\n");
    }

    @Test
    void namesTheSystem() throws IOException {
        assertThat(new Preflight(host).image()).isEqualTo("linux");
        Files.createDirectories(host.resolve("etc"));
        Files.writeString(host.resolve("etc/os-release"), "ID=debian\nVERSION_ID=\"12\"\n");
        assertThat(new Preflight(host).image()).isEqualTo("debian-12");
    }
}
