package belt.cli.hosts;

import belt.core.Sha256;
import belt.daemon.join.JoinHostKey;
import belt.daemon.join.JoinOrder;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.provision.ssh.key.SshKeyPair;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The machines of the provider `booting`. Nothing logs in to them: as the script of the first boot does, each leaves its ticket
/// for a new beltd, which asks to be let in. A machine whose name starts with `dead` never does. The object's lock guards the lists.
public final class Guests {
    private final TestCluster cluster;
    private final Map<String, TestNode> running = new TreeMap<>();
    private final List<String> boots = new ArrayList<>();
    private boolean joining = true;
    private Runnable beforeBoot = () -> {};

    Guests(TestCluster cluster) {
        this.cluster = cluster;
    }

    /// Whether those that boot from now on start their beltd.
    public synchronized void joining(boolean wanted) {
        joining = wanted;
    }

    /// Runs an action before each further machine boots.
    public synchronized void beforeBoot(Runnable action) {
        beforeBoot = action;
    }

    /// The names of all that have ever booted, in that order.
    public synchronized List<String> boots() {
        return List.copyOf(boots);
    }

    /// The names of those that cost money now.
    public synchronized List<String> names() {
        return List.copyOf(running.keySet());
    }

    synchronized void boot(String name, String ticket) throws IOException {
        beforeBoot.run();
        TestNode node = cluster.machine(name);
        running.put(name, node);
        boots.add(name);
        if (joining && !name.startsWith("dead")) {
            for (String file : List.of("server.pem", "server-key.pem", "ca.pem")) {
                Files.deleteIfExists(node.config().tlsDir().resolve(file));
            }
            Path order = JoinOrder.file(node.config());
            Files.createDirectories(order.getParent());
            Files.writeString(
                    order,
                    "{format: 1, managers: ['%s'], ticket: '%s'}"
                            .formatted(cluster.leader().joinAddress(), ticket));
            Files.writeString(JoinHostKey.file(node.config().stateDir()), hostKey(name));
            node.start();
        }
    }

    synchronized void destroy(String name) {
        Optional.ofNullable(running.remove(name)).ifPresent(TestNode::powerOff);
    }

    /// The public SSH host key that a machine reports.
    public static String hostKey(String name) {
        return SshKeyPair.ofSeed(Sha256.digest(name.getBytes(StandardCharsets.UTF_8)), "")
                .publicLine()
                .strip();
    }
}
