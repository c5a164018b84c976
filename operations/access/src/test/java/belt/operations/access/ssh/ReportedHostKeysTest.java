package belt.operations.access.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NodeSummary;
import belt.model.Availability;
import belt.model.EngineDescription;
import belt.model.Membership;
import belt.model.NodeDescription;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.Role;
import belt.provision.ssh.connect.ConnectProgress;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.hostkey.KnownHosts;
import belt.provision.ssh.hostkey.PinnedHostKeys;
import belt.provision.ssh.key.SshKeyPair;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportedHostKeysTest {
    private static final SshTarget WORKER = SshTarget.of("w1", "127.0.0.1", 22, "root");
    private final SshPublicKey shared = newKey();
    private final SshPublicKey own = newKey();
    private final KnownHosts known;

    ReportedHostKeysTest(@TempDir Path directory) {
        known = new KnownHosts(directory.resolve("known_hosts"));
    }

    private static SshPublicKey newKey() {
        return SshPublicKey.parse(SshKeyPair.generate("test").publicLine()).orElseThrow();
    }

    private void pinFirstBootKey() {
        known.replace(Map.of(WORKER, List.of(shared)), Set.of(WORKER));
    }

    /// @param reporter the machine whose node reports the key `own`
    private boolean accepts(SshPublicKey shown, String reporter, boolean pins) {
        var description =
                new NodeDescription(
                        reporter,
                        new Platform("", ""),
                        Resources.NONE,
                        new EngineDescription("", Map.of(), List.of()),
                        new NodeDescription.TlsInfo("", "", ""),
                        "");
        var node =
                new NodeSummary(
                        "id",
                        1,
                        Instant.EPOCH,
                        new NodeSpec("", Map.of(), Role.WORKER, Availability.ACTIVE),
                        description.withSshHostKey(own.toString()),
                        new NodeStatus(NodeState.READY, "", ""),
                        Membership.ACCEPTED,
                        null,
                        new NodeSummary.Reported("", "", "", ""),
                        null);
        var check =
                new PinnedHostKeys(
                        WORKER,
                        known,
                        new ReportedHostKeys(() -> Map.of(reporter, node), pins)
                                .extend(FirstContact.never(), known),
                        new ConnectProgress(Duration.ofSeconds(1)));
        check.check("", Base64.getDecoder().decode(shown.base64()));
        return check.rejection() == null;
    }

    @Test
    void aReportedKeyReplacesTheFirstBootKeyPermanently() {
        pinFirstBootKey();
        assertThat(accepts(shared, "w2", true)).as("before it joins").isTrue();
        assertThat(accepts(own, "w2", true)).as("another node's key").isFalse();
        assertThat(accepts(newKey(), "w1", true)).isFalse();
        assertThat(accepts(own, "w1", true)).isTrue();
        pinFirstBootKey(); // as a resumed creation does
        assertThat(known.keysOf(WORKER)).containsExactly(own);
        assertThat(accepts(shared, "w1", true)).isFalse();
    }

    @Test
    void aSupersededKeyCanBeRemovedForOpenSsh() {
        pinFirstBootKey();
        assertThat(accepts(own, "w1", true)).isTrue();
        assertThat(known.hasSupersededKey(WORKER, newKey())).isFalse();
        assertThat(known.hasSupersededKey(WORKER, own)).isTrue();

        known.succeed(Map.of(WORKER, own));
        pinFirstBootKey();

        assertThat(known.hasSupersededKey(WORKER, own)).isFalse();
        assertThat(known.file()).content().contains(own.base64()).doesNotContain(shared.base64());
    }

    @Test
    void aPlanAcceptsTheKeyWithoutPinningIt() {
        pinFirstBootKey();
        assertThat(accepts(own, "w1", false)).isTrue();
        assertThat(known.keysOf(WORKER)).containsExactly(shared);
    }

    @Test
    void aReportReplacesNoOtherKey() {
        known.pin(WORKER, shared);
        assertThat(accepts(own, "w1", true)).isFalse();
    }
}
