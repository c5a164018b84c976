package belt.provider.local;

import belt.core.BeltException;
import belt.core.shell.ShellScript;
import belt.linux.Command;
import belt.linux.NetNamespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The images that need packages from Debian's archive. Each is downloaded once into a cache, from which bases are
/// copied. No machine depends on the cache, and it outlives them, since it can take minutes to fill.
public enum DebianImage {
    /// A complete installation of Debian 13, for a host with another system.
    DEBIAN_13("debian-13", "debian.sh", "trixie"),

    /// This host's system with a current Docker Engine, which uses the containerd image store. Not every host
    /// needs this download for the image: see {@link LocalImages}.
    CURRENT_ENGINE("current-engine", "current-engine.sh", "forky");

    private final String id;
    private final String script;
    private final String suite;

    DebianImage(String id, String script, String suite) {
        this.id = id;
        this.script = script;
        this.suite = suite;
    }

    /// The value of `--image`.
    public String id() {
        return id;
    }

    Path cache() {
        return Path.of("/var/cache/belt-local", id);
    }

    boolean isThere() {
        return Files.isDirectory(cache());
    }

    /// Installs it unless that was done.
    void install(Duration timeout) throws InterruptedException {
        run(installation().within(timeout));
    }

    /// The same through another network, for a caller whose own does not reach the archive.
    public void install(Duration timeout, NetNamespace network) throws InterruptedException {
        run(installation().within(timeout).in(network));
    }

    private void run(Command installation) throws InterruptedException {
        try {
            installation.output();
        } catch (BeltException.OperationFailed e) {
            throw new BeltException.OperationFailed(
                            LocalProblem.IMAGE_FAILED,
                            "the image " + id + " cannot be installed in " + cache(),
                            e)
                    .withDetail(String.valueOf(e.getMessage()));
        }
    }

    private Command installation() {
        var words =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                ShellScript.load(DebianImage.class, script).text(),
                                script,
                                cache().toString(),
                                suite));
        if (this == DEBIAN_13) {
            words.addAll(
                    BasePackages.of(
                            MachineRecord.Init.SYSTEMD, HostEngine.DISTRIBUTION.packages()));
        }
        return Command.of(words);
    }
}
