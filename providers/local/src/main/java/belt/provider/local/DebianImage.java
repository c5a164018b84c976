package belt.provider.local;

import belt.core.BeltException;
import belt.linux.Command;
import belt.linux.NetNamespace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The image `debian-13` on a host with another system: an installation from Debian's archive, of which bases are copied
/// as they are of the host otherwise. No machine depends on it, and it outlives them, since it takes minutes to make.
public final class DebianImage {
    public static final String NAME = "debian-13";

    static final Path ROOT = Path.of("/var/cache/belt-local", NAME);

    private static final String SUITE = "trixie";
    private static final String SCRIPT = "debian.sh";

    private DebianImage() {}

    static boolean isThere() {
        return DebianPackages.areIn(ROOT);
    }

    /// Installs it unless that was done.
    static void install(Duration timeout) throws InterruptedException {
        run(installation().within(timeout));
    }

    /// The same through another network, for a caller whose own does not reach the archive.
    public static void install(Duration timeout, NetNamespace network) throws InterruptedException {
        run(installation().within(timeout).in(network));
    }

    private static void run(Command installation) throws InterruptedException {
        try {
            installation.output();
        } catch (BeltException.OperationFailed e) {
            throw new BeltException.OperationFailed(
                            LocalProblem.IMAGE_FAILED,
                            "the image " + NAME + " cannot be installed in " + ROOT,
                            e)
                    .withDetail(String.valueOf(e.getMessage()));
        }
    }

    private static Command installation() {
        var words = new ArrayList<>(List.of("sh", "-c", script(), SCRIPT, ROOT.toString(), SUITE));
        words.addAll(BasePackages.of(MachineRecord.Init.SYSTEMD));
        return Command.of(words);
    }

    private static String script() {
        try (InputStream in = DebianImage.class.getResourceAsStream(SCRIPT)) {
            if (in == null) {
                throw new BeltException.Bug(SCRIPT + " is not in the jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new BeltException.Bug(SCRIPT + " cannot be read from the jar", e);
        }
    }
}
