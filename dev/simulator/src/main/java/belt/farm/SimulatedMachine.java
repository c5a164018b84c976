package belt.farm;

import belt.core.kernel.KernelProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The state of a Debian machine that runs no programs. Thread-safe.
final class SimulatedMachine {
    static final String AUTHORIZED_KEYS = "/root/.ssh/authorized_keys";
    static final String HOST_KEY = "/etc/ssh/ssh_host_ed25519_key.pub";

    /// Starts beltd with the machine's files.
    @FunctionalInterface
    interface Launcher {
        /// @return stops the daemon; empty if it exits at once
        Optional<Runnable> start(SimulatedMachine machine) throws Exception;
    }

    final MachineDisk disk;
    final String address;
    final String publicAddress;

    /// The digests of the installed bundles, by version.
    final Map<String, String> bundles = new ConcurrentHashMap<>();

    volatile String name = "localhost";
    volatile String linkedVersion = "";
    volatile SimulatedInstallation.Trial trial = SimulatedInstallation.Trial.NONE;
    volatile boolean engineInstalled;
    volatile boolean engineRunning;
    volatile KeyPair hostKey;
    volatile KeyPair nextHostKey;

    private final Launcher launcher;
    private Optional<Runnable> daemon = Optional.empty();

    SimulatedMachine(
            Path root, String address, String publicAddress, KeyPair hostKey, Launcher launcher)
            throws IOException {
        this.disk = new MachineDisk(root);
        this.address = address;
        this.publicAddress = publicAddress;
        this.hostKey = hostKey;
        this.nextHostKey = hostKey;
        this.launcher = launcher;
        disk.write("/bin/tar", "", 0755);
        disk.createDirectory("/etc/sysctl.d", 0755);
        for (String key : KernelProfile.of(Integer.MAX_VALUE, 0).minimums().keySet()) {
            setKernelValue(key, "1");
        }
        // The first PID namespace tells beltd that the machine has a kernel of its own.
        disk.createDirectory("/proc/self/ns", 0755);
        Files.deleteIfExists(disk.resolve("/proc/self/ns/pid"));
        Files.createSymbolicLink(disk.resolve("/proc/self/ns/pid"), Path.of("pid:[4026531836]"));
    }

    String kernelValue(String key) {
        return disk.read(kernelFile(key));
    }

    void setKernelValue(String key, String value) throws IOException {
        disk.write(kernelFile(key), value);
    }

    private static String kernelFile(String key) {
        return "/proc/sys/" + key.replace('.', '/');
    }

    void installPackages(boolean engine) throws IOException {
        if (engine) {
            engineInstalled = true;
        }
        disk.write("/usr/sbin/nft", "", 0755);
        disk.write("/usr/sbin/dnsmasq", "", 0755);
    }

    synchronized boolean isBeltdRunning() {
        return daemon.isPresent();
    }

    synchronized void startBeltd() throws Exception {
        if (daemon.isEmpty()) {
            daemon = launcher.start(this);
        }
    }

    synchronized void stopBeltd() {
        daemon.ifPresent(Runnable::run);
        daemon = Optional.empty();
    }
}
