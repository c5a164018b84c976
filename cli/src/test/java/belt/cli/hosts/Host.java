package belt.cli.hosts;

import belt.core.shell.HostKeyScripts;
import belt.provision.ssh.OwnHostKey;
import belt.provision.system.NodePaths;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The state of a machine: a Debian with systemd and a running engine. It runs no program; {@link HostShell} changes it as belt's
/// scripts would. The object's lock guards the fields that are not volatile.
public final class Host {
    /// A version of beltd that ends as soon as it is started.
    public static final String BROKEN_VERSION = "0.9.9";

    /// The host's beltd.
    interface Daemon {
        /// Starts it with the state that it had when it stopped.
        ///
        /// @param tlsFiles name → text
        void start(String version, Map<String, String> tlsFiles);

        /// Stops it; its tasks continue.
        void stop();

        /// How many tasks run on the machine.
        int tasks();

        /// Ends all tasks, as when the machine goes down.
        void endTasks();
    }

    /// @param mode in octal digits
    /// @param text empty for a folder
    record File(String mode, Optional<String> text) {}

    /// A piece of software: the latest release in the package source, the installed one, and the one that runs.
    public record Releases(int offered, int installed, int running) {
        /// Whether the latest one runs.
        public boolean isCurrent() {
            return running == offered;
        }

        Releases offer() {
            return new Releases(offered + 1, installed, running);
        }

        Releases install() {
            return new Releases(offered, offered, running);
        }

        Releases restart() {
            return new Releases(offered, installed, installed);
        }
    }

    private final String name;
    private final String address;
    private final Daemon daemon;
    private final HostKeyring keys = new HostKeyring();
    private final Map<String, File> files = new HashMap<>();
    private final Map<String, String> bundles = new TreeMap<>();
    private String linked = "";
    private String running = "";
    private boolean enabled;
    private volatile boolean on = true;
    private volatile boolean acceptsLogins = true;
    private boolean bootFails;
    private int disruptedTasks;
    private int boots;
    private Releases engine = new Releases(1, 1, 1);
    private Releases kernel = new Releases(1, 1, 1);

    Host(String name, String address, Daemon daemon) {
        this.name = name;
        this.address = address;
        this.daemon = daemon;
        for (String program : new String[] {"/bin/tar", "/usr/sbin/nft", "/usr/sbin/dnsmasq"}) {
            files.put(program, new File("755", Optional.of("")));
        }
    }

    public String name() {
        return name;
    }

    public HostKeyring keys() {
        return keys;
    }

    public String address() {
        return address;
    }

    /// The version of the beltd that runs; empty if none does.
    synchronized String runningVersion() {
        return running;
    }

    public boolean isOn() {
        return on;
    }

    /// Stops or starts its sshd.
    public void acceptLogins(boolean wanted) {
        acceptsLogins = wanted;
    }

    boolean acceptsLogins() {
        return on && acceptsLogins;
    }

    /// It stays off the next time that it is switched on.
    public synchronized void failNextBoot() {
        bootFails = true;
    }

    /// How many tasks run on it.
    public int tasks() {
        return daemon.tasks();
    }

    /// How many tasks were running when it was switched off or its engine was restarted, over all such times.
    public synchronized int disruptedTasks() {
        return disruptedTasks;
    }

    /// Leaves the bundle of a much older version on it, as earlier upgrades do.
    public synchronized void keepOldBundle() {
        bundles.put("0.9.0", "0".repeat(64));
    }

    /// Marks its host key as one from user data.
    public void useFirstBootKey() {
        write(OwnHostKey.FILE, new File("644", Optional.of("key " + HostKeyScripts.FIRST_BOOT)));
    }

    /// How often it was switched on again.
    public synchronized int boots() {
        return boots;
    }

    public synchronized Releases engine() {
        return engine;
    }

    public synchronized Releases kernel() {
        return kernel;
    }

    /// Puts a newer engine into its package source.
    public synchronized void offerEngine() {
        engine = engine.offer();
    }

    /// Puts a newer kernel into its package source.
    public synchronized void offerKernel() {
        kernel = kernel.offer();
    }

    synchronized void installEngine() {
        engine = engine.install();
    }

    synchronized void installKernel() {
        kernel = kernel.install();
    }

    synchronized void restartEngine() {
        disruptedTasks += daemon.tasks();
        engine = engine.restart();
    }

    public synchronized void switchOff() {
        disruptedTasks += daemon.tasks();
        stopBeltd();
        daemon.endTasks();
        on = false;
    }

    public synchronized void switchOn() {
        if (on || bootFails) {
            bootFails = false;
            return;
        }
        on = true;
        boots++;
        engine = engine.restart();
        kernel = kernel.restart();
        if (enabled) {
            startBeltd();
        }
    }

    /// Starts the linked version, unless one runs, and does so at each boot from now on.
    synchronized void startBeltd() {
        enabled = true;
        if (on && running.isEmpty() && !linked.equals(BROKEN_VERSION)) {
            daemon.start(
                    linked,
                    Map.of(
                            "ca.pem",
                            text(NodePaths.TLS_CA),
                            "server.pem",
                            text(NodePaths.TLS_SERVER),
                            "server-key.pem",
                            text(NodePaths.TLS_KEY)));
            running = linked;
        }
    }

    public synchronized void stopBeltd() {
        if (!running.isEmpty()) {
            daemon.stop();
            running = "";
        }
    }

    synchronized boolean isEnabled() {
        return enabled;
    }

    synchronized Optional<File> findFile(String path) {
        return Optional.ofNullable(files.get(path));
    }

    /// Empty if there is no such file.
    public synchronized String text(String path) {
        return findFile(path).flatMap(File::text).orElse("");
    }

    synchronized void write(String path, File file) {
        files.put(path, file);
    }

    /// Removes a file, or the folder of a bundle.
    synchronized void remove(String path) {
        files.remove(path);
        bundles.keySet().removeIf(version -> path.equals(NodePaths.BUNDLES + "/" + version));
    }

    /// Version → checksum.
    synchronized Map<String, String> bundles() {
        return new TreeMap<>(bundles);
    }

    synchronized void unpack(String version, String sha256) {
        bundles.put(version, sha256);
    }

    synchronized String linked() {
        return linked;
    }

    synchronized void link(String version) {
        linked = version;
    }
}
