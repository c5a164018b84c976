package belt.operations.doctor;

import belt.client.NetworkFacts.Disk;
import belt.core.BeltException;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the free space of a node whose beltd does not run, over SSH: a manager with a full disk does not start.
final class DiskProbe {
    private static final String FOLDER = "/var/lib/belt";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Pattern AVAILABLE_KIB = Pattern.compile("(\\d{1,15}) +\\d+% ");

    private DiskProbe() {}

    /// Whether the machine itself answered, so that a login will not wait for a timeout.
    static boolean isWorthTrying(BeltException silence) {
        return silence.getCause() instanceof ConnectException e
                && String.valueOf(e.getMessage()).contains("refused");
    }

    /// @return nothing if the machine does not tell
    static List<Disk> read(SshClient client, SshTarget target) throws InterruptedException {
        try (SshSession session = client.connect(target)) {
            String table =
                    session.run(RemoteCommand.of("df -Pk " + FOLDER).within(TIMEOUT)).stdout();
            return AVAILABLE_KIB
                    .matcher(table)
                    .results()
                    .map(each -> new Disk(FOLDER, Long.parseLong(each.group(1)) * 1024))
                    .toList();
        } catch (BeltException _) {
            return List.of();
        }
    }
}
