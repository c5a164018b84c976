package belt.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provider.Machine;
import belt.provision.LocalMachines;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class OwnHostKeyIT {
    @TempDir private Path folder;

    @Test
    void takesThePlaceOfTheFirstBootsKeyForGood() throws Exception {
        exchange("tini");
    }

    @Test
    void isShownOnceSystemdHasReloadedTheServer() throws Exception {
        exchange("systemd");
    }

    private void exchange(String init) throws Exception {
        try (var machines = LocalMachines.make(folder, init, "key1")) {
            Machine machine = machines.machines().getFirst();
            SshTarget target = LocalMachines.target(machine);
            SshPublicKey given = SshPublicKey.parse(machine.hostKeys().getFirst()).orElseThrow();
            SshClient client = machines.client();
            try (SshSession session = client.connect(target)) {
                assertThat(OwnHostKey.isDue(publicKey(session))).isFalse();
                session.require(
                        "mark",
                        RemoteCommand.of(
                                "sed -i 's/ [^ ]*$/ belt-first-boot/' " + OwnHostKey.FILE));
                assertThat(OwnHostKey.isDue(publicKey(session))).isTrue();

                assertThat(OwnHostKey.make(session, client)).isEmpty();

                assertThat(OwnHostKey.isDue(publicKey(session))).isFalse();
            }
            List<SshPublicKey> pinned = client.knownHosts().keysOf(target);
            assertThat(pinned).hasSize(1).doesNotContain(given);

            // as a resumed creation does: it only knows the key that it provided
            client.knownHosts().replace(Map.of(target, List.of(given)));

            assertThat(client.knownHosts().keysOf(target)).isEqualTo(pinned);
            try (SshSession session = client.connect(target)) {
                assertThat(session.hostKey()).isEqualTo(pinned.getFirst());
            }
        }
    }

    private static Optional<String> publicKey(SshSession session) throws InterruptedException {
        return Optional.of(session.run(RemoteCommand.of("cat " + OwnHostKey.FILE)).stdout());
    }
}
