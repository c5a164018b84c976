package belt.provider.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.provider.Missing;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightTest {
    @TempDir Path host;

    @Test
    void namesEveryMissingPackageWithTheCommandThatHelps() throws Exception {
        new FakeSystem(host).debian("12").install("tini");
        assertThat(new Preflight(host).check())
                .extracting(Missing::debianPackage)
                .contains("openssh-server", "docker.io")
                .doesNotContain("tini");
        assertThat(new Preflight(host).check())
                .filteredOn(missing -> missing.debianPackage().equals("nftables"))
                .extracting(Missing::fix)
                .containsExactly("apt-get install -y --no-remove --no-install-recommends nftables");
    }

    @ParameterizedTest
    @CsvSource({
        "dnf, dnf install debootstrap, dnf install iproute",
        "zypper, zypper install debootstrap, zypper install iproute2",
        "pacman, pacman -S debootstrap, pacman -S iproute2"
    })
    void namesThePackageManagerOfOtherDistributions(String manager, String first, String second)
            throws Exception {
        new FakeSystem(host).program("/usr/bin/" + manager);
        assertThat(new Preflight(host).check())
                .allMatch(missing -> missing.debianPackage().isEmpty())
                .extracting(Missing::fix)
                .contains(first, second);
    }

    @Test
    void asksForDebootstrapInsteadOfSystemdForAnImageThatIsDownloaded() throws IOException {
        new FakeSystem(host).debian("12");
        var preflight = new Preflight(host);
        assertThatThrownBy(() -> preflight.require(MachineRecord.Init.SYSTEMD, "debian-13"))
                .hasMessageContaining("debootstrap")
                .hasMessageNotContaining("systemd");
        assertThatThrownBy(() -> preflight.require(MachineRecord.Init.SYSTEMD, "debian-12"))
                .hasMessageContaining("systemd")
                .hasMessageNotContaining("debootstrap");
    }
}
