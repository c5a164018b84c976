package belt.operations.access.ssh;

import belt.client.NodeSummary;
import belt.core.Deadline;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.hostkey.KnownHosts;
import belt.provision.ssh.key.SshPublicKey;
import java.time.Duration;
import java.util.Map;

/// Asks the managers for the host keys of machines that joined while no command was waiting for them. Thread-safe.
public final class ReportedHostKeys {
    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    /// Lists the nodes by machine name. The result is empty if no manager responds.
    @FunctionalInterface
    public interface Source {
        Map<String, NodeSummary> nodes() throws InterruptedException;
    }

    private final Source source;
    private final boolean pins;
    private Map<String, NodeSummary> nodes = Map.of();
    private Deadline fresh = Deadline.in(Duration.ZERO);

    /// @param pins whether a confirmed key is written to `known_hosts`
    public ReportedHostKeys(Source source, boolean pins) {
        this.source = source;
        this.pins = pins;
    }

    /// Extends a policy for unknown hosts with the reported keys.
    FirstContact extend(FirstContact policy, KnownHosts knownHosts) {
        return new FirstContact() {
            @Override
            public boolean accept(SshTarget target, SshPublicKey key) {
                return policy.accept(target, key);
            }

            @Override
            public boolean confirmsSuccessor(SshTarget target, SshPublicKey key) {
                boolean confirmed = isReported(target.node(), key);
                if (confirmed && pins) {
                    knownHosts.supersedeFirstBootKey(target, key);
                }
                return confirmed;
            }
        };
    }

    private synchronized boolean isReported(String machine, SshPublicKey key) {
        if (!isListed(machine, key) && fresh.passed()) {
            try {
                nodes = source.nodes();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            fresh = Deadline.in(MAX_AGE);
        }
        return isListed(machine, key);
    }

    private boolean isListed(String machine, SshPublicKey key) {
        NodeSummary node = nodes.get(machine);
        return node != null
                && SshPublicKey.parse(node.description().sshHostKey())
                        .filter(key::equals)
                        .isPresent();
    }
}
