package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.linux.NetNamespace;
import belt.provider.local.DebianImage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The systems of a test's managers and workers: the host's, or Debian 13 with its Engine 26 for the roles that a property
/// names, as in `-Dbelt.debian13=manager,worker`.
final class Images {
    private static final List<String> ON_DEBIAN_13 =
            List.of(System.getProperty("belt.debian13", "").split(",", -1));

    private Images() {}

    /// The value of `image` for a role's machines. What it needs is fetched here, since belt runs without a way out.
    static String of(String role) throws InterruptedException {
        if (!ON_DEBIAN_13.contains(role)) {
            return "";
        }
        Needs.assumeProgram("debootstrap");
        return download(DebianImage.DEBIAN_13);
    }

    /// The image with a current engine and the containerd image store, downloaded if necessary.
    static String currentEngine() throws InterruptedException {
        return download(DebianImage.CURRENT_ENGINE);
    }

    private static String download(DebianImage image) throws InterruptedException {
        String hostNetwork = System.getenv().getOrDefault("HOST_NETWORK", "/proc/self/ns/net");
        image.install(Duration.ofMinutes(30), new NetNamespace(Path.of(hostNetwork)));
        return image.id();
    }

    /// Checks that the first node of each such role really runs that system.
    static void check(Operator operator) throws IOException, InterruptedException {
        for (String role : List.of("manager", "worker")) {
            if (ON_DEBIAN_13.contains(role)) {
                String ask = "docker info -f '{{.OperatingSystem}}'; dockerd --version";
                assertThat(operator.belt("ssh", role + "1", "--", ask).succeeds().out())
                        .contains("Debian GNU/Linux 13", "Docker version 26.");
            }
        }
    }
}
