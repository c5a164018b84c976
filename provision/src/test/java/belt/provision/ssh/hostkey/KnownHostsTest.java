package belt.provision.ssh.hostkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshKeyPair;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownHostsTest {
    private static final SshTarget WEB1 = SshTarget.of("web1", "10.77.0.2", 22, "root");
    private static final SshTarget WEB2 = SshTarget.of("web2", "10.77.0.3", 2222, "root");

    @TempDir Path folder;
    private final SshPublicKey one = key();
    private final SshPublicKey two = key();

    private static SshPublicKey key() {
        return SshPublicKey.parse(SshKeyPair.generate("x").publicLine()).orElseThrow();
    }

    private KnownHosts known() {
        return new KnownHosts(folder.resolve("known_hosts"));
    }

    @Test
    void followsAppendedAndEditedLines() throws Exception {
        KnownHosts reader = known();
        known().pin(WEB1, one);
        assertThat(reader.keysOf(WEB2)).isEmpty();

        known().pin(WEB2, two);
        assertThat(reader.keysOf(WEB1)).containsExactly(one);
        assertThat(reader.keysOf(WEB2)).containsExactly(two);

        Files.writeString(reader.file(), "#" + Files.readString(reader.file()));
        assertThat(reader.keysOf(WEB1)).isEmpty();
        assertThat(reader.keysOf(WEB2)).containsExactly(two);
    }

    @Test
    void doesNotRestoreAProvidersKeyAfterTwoReplacements() {
        SshPublicKey three = key();
        known().pin(WEB1, one);
        known().succeed(Map.of(WEB1, two));
        known().pin(WEB1, three);
        known().succeed(Map.of(WEB1, three));
        known().replace(Map.of(WEB1, List.of(one)));

        assertThat(known().keysOf(WEB1)).containsExactly(three);
    }

    @Test
    void pinsUnderTheNameThatOpenSshUses() throws Exception {
        known().pin(WEB1, one);
        known().pin(WEB2, two);
        known().pin(WEB2, two);

        assertThat(folder.resolve("known_hosts"))
                .hasContent("10.77.0.2 " + one + "\n[10.77.0.3]:2222 " + two + "\n");
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(folder.resolve("known_hosts"))))
                .isEqualTo("rw-------");
        assertThat(known().keysOf(WEB1)).containsExactly(one);
    }

    @Test
    void aFirstKeyIsAddedAtTheEndAndNeverBesideAnother() throws Exception {
        Path file = folder.resolve("known_hosts");
        Files.writeString(file, "10.77.0.9 " + one); // edited by hand, without a final newline

        assertThat(known().pinFirst(WEB1, one)).isTrue();
        assertThat(known().pinFirst(WEB1, one)).isTrue();
        assertThat(known().pinFirst(WEB1, two)).isFalse();

        assertThat(file).hasContent("10.77.0.9 " + one + "\n10.77.0.2 " + one + "\n");
    }

    @Test
    void whoMeetsMachinesAtTheSameTimeLosesNone() throws Exception {
        List<Fanout.Job<Boolean>> contacts =
                IntStream.range(0, 200)
                        .mapToObj(i -> SshTarget.of("n" + i, "10.78.0." + i, 22, "root"))
                        // each with its own object, like a separate process
                        .map(target ->
                                new Fanout.Job<>(
                                        target.node(), () -> known().pinFirst(target, one)))
                        .toList();

        assertThat(new Fanout(16).run(contacts))
                .allSatisfy(one -> assertThat(one).isInstanceOf(Outcome.Done.class));

        assertThat(Files.readAllLines(folder.resolve("known_hosts")))
                .filteredOn(line -> !line.isEmpty())
                .hasSize(200);
    }

    @Test
    void skipsALineThatAnotherProcessHasHalfWritten() throws Exception {
        String half = ("10.77.0.3 " + two).substring(0, 40);
        Files.writeString(folder.resolve("known_hosts"), "10.77.0.2 " + one + "\n" + half);

        assertThat(known().keysOf(WEB1)).containsExactly(one);
    }

    @Test
    void keysGoAlongWithHostsThatExchangeTheirAddresses() {
        known().pin(WEB1, one);
        known().pin(WEB2, two);

        known().move(Map.of(WEB1, WEB2, WEB2, WEB1));

        assertThat(known().keysOf(WEB1)).containsExactly(two);
        assertThat(known().keysOf(WEB2)).containsExactly(one);
    }

    @Test
    void replacesAndForgetsWithoutTouchingOthers() throws Exception {
        Files.writeString(folder.resolve("known_hosts"), "# by hand\n10.77.0.9 " + two + "\n");
        known().pin(WEB1, one);
        known().replace(Map.of(WEB1, List.of(two)));
        assertThat(known().keysOf(WEB1)).containsExactly(two);

        known().forget(List.of(WEB1));

        assertThat(folder.resolve("known_hosts")).hasContent("# by hand\n10.77.0.9 " + two + "\n");
    }

    @Test
    void understandsListsWildcardsNegationAndHashes() throws Exception {
        String hashed = "|1|F1E1KeoE/eEWhi10WpGv4OdiO6Y=|3988QV0VE8wmZL7suNrYQLITLCg=";
        Files.writeString(
                folder.resolve("known_hosts"),
                "web*,10.1.2.3,!web9 " + one + "\n" + hashed + " " + two + " comment\n");

        assertThat(known().keysOf(SshTarget.of("n", "web3", 22, "root"))).containsExactly(one);
        assertThat(known().keysOf(SshTarget.of("n", "web9", 22, "root"))).isEmpty();
        assertThat(known().keysOf(SshTarget.of("n", "192.168.1.61", 22, "root")))
                .containsExactly(two);
    }

    @Test
    void neverTakesACertificateAuthorityForAKey() throws Exception {
        Files.writeString(
                folder.resolve("known_hosts"),
                "@cert-authority 10.77.0.2 " + one + "\n@revoked 10.77.0.2 " + two + "\n");

        assertThat(known().keysOf(WEB1)).isEmpty();
        assertThat(known().isRevoked(WEB1, two)).isTrue();
        assertThat(known().isRevoked(WEB1, one)).isFalse();
    }

    @Test
    void namesTheLineThatItCannotRead() throws Exception {
        Files.writeString(folder.resolve("known_hosts"), "\n10.0.0.1 ssh-ed25519 nonsense!\n");

        assertThatThrownBy(() -> known().keysOf(WEB1))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageEndingWith("known_hosts:2: not a host key line")
                .hasFieldOrPropertyWithValue("code", SshProblem.KNOWN_HOSTS_UNREADABLE);
    }

    @Test
    void takesTabsAndIndentationAsOpenSshDoes() throws Exception {
        String lines = " # ours\n 10.77.0.2  " + one + " note\r\n@revoked * " + two + "\n";
        Files.writeString(folder.resolve("known_hosts"), lines.replace(' ', '\t'));
        assertThat(known().keysOf(WEB1)).containsExactly(one);

        known().move(Map.of(WEB1, WEB2));
        assertThat(known().keysOf(WEB2)).containsExactly(one);
    }
}
