package belt.operations.membership.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// The script that looks for newer packages, with stand-ins for dnf and rpm. `PackageUpgradesIT` has a real apt.
class PackageUpgradesTest {
    private static final String RPM_SYSTEM =
            """
            command() { [ "$2" = dnf ]; }
            rpm() {
                for name; do :; done
                case $name in
                    system-release) echo "$name $system" ;;
                    docker | containerd.io) echo "$name 1-1" ;;
                    *) return 1 ;;
                esac
            }
            """;

    private static final String LOCKED =
            """
            dnf() {
                case $* in *--releasever=latest*) ;; *) return 0 ;; esac
                printf '%s amazonlinux\\n' 'docker.x86_64 25-1' 'containerd.io.x86_64 2-1' 'bash.x86_64 5-2'
                return 100
            }
            """;

    private static String look(String system, String dnf) throws Exception {
        String script =
                "system=" + system + "\n" + RPM_SYSTEM + dnf + PackageUpgrades.lookScript(true);
        Process shell = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                + "exit "
                + shell.waitFor();
    }

    @Test
    void looksBeyondTheReleaseOfTheImageOnAmazonLinuxOnly() throws Exception {
        assertThat(look("2023.5.20240624-0.amzn2023", LOCKED))
                .startsWith("engine=25-1 with containerd.io 2-1\npackages=3\n");
        assertThat(look("9.4-1.el9", LOCKED)).startsWith("engine=\npackages=0\n");
    }

    @Test
    void aSourceThatCannotBeReadIsNotUpToDate() throws Exception {
        assertThat(look("9.4-1.el9", "dnf() { echo no mirror >&2; return 1; }\n"))
                .isEqualTo("no mirror\nexit 1");
    }
}
