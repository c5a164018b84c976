package belt.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.key.SshIdentity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Keys and certificates from OpenSSH's own programs, with a real agent and server. FIDO keys use OpenSSH's software token.
class KeyTypesIT {
    private static final String TOKEN =
            System.getProperty("fido.token", "/usr/lib/openssh/regress/misc/sk-dummy/sk-dummy.so");

    @TempDir private Path folder;
    private TestSshd sshd;
    private Process agent;

    @BeforeEach
    void start() throws Exception {
        sshd = TestSshd.start(folder);
        Path socket = folder.resolve("agent");
        agent = new ProcessBuilder("ssh-agent", "-D", "-P", TOKEN, "-a", socket.toString()).start();
        assertThat(
                        Deadline.in(Duration.ofSeconds(20))
                                .await(Duration.ofMillis(20), () -> Files.exists(socket)))
                .isTrue();
    }

    @AfterEach
    void stop() {
        if (agent != null) {
            agent.destroy();
        }
        if (sshd != null) {
            sshd.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa -b 2048", "ed25519-sk", "ecdsa-sk"})
    void logsInWithKeysAndCertificates(String type) throws Exception {
        generate(type, "");
        var file = new SshIdentity.Candidate(folder.resolve("key"));
        var anyKey = new SshIdentity.Agent(folder.resolve("agent"));
        var namedKeys = new SshIdentity.Agent(folder.resolve("agent"), true);
        sh("cp key.pub authorized_keys; ssh-add key");
        logIn(anyKey);

        // a certificate that the server does not trust must not hide its key
        sh("ssh-keygen -qt ed25519 -N '' -f ca; ssh-keygen -s ca -I test -n root key.pub");
        logIn(file, namedKeys);

        sh("echo cert-authority $(cat ca.pub) >authorized_keys");
        assertThatThrownBy(() -> logIn(anyKey)).isInstanceOf(BeltException.class);
        logIn(file, namedKeys);
        logIn(new SshIdentity.Certificate(folder.resolve("key-cert.pub")), anyKey);
        sh("ssh-add key");
        logIn(anyKey);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "passphrase"})
    void namesAFidoKeyThatIsNotInTheAgent(String passphrase) throws Exception {
        generate("ed25519-sk", passphrase);
        sh("mv key.pub authorized_keys");
        assertThatThrownBy(() -> logIn(SshIdentity.keyFile(folder.resolve("key"))))
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e -> {
                            assertThat(e.detail().orElseThrow())
                                    .contains(
                                            "sk-ssh-ed25519@openssh.com key works only through an SSH agent")
                                    .doesNotContain("tried");
                            assertThat(e.remedy().orElseThrow()).contains("ssh-add ", "/key");
                        });
    }

    private void generate(String type, String passphrase) throws Exception {
        assumeTrue(
                !type.endsWith("-sk") || Files.exists(Path.of(TOKEN)),
                "needs a FIDO token: apt-get install openssh-tests");
        sh("ssh-keygen -qt " + type + " -N '" + passphrase + "' -f key");
    }

    private void logIn(SshIdentity... identities) throws InterruptedException {
        new SshClient(
                        new SshClient.Settings(
                                List.of(identities),
                                sshd.pinned(),
                                FirstContact.never(),
                                Duration.ofSeconds(10)))
                .connect(sshd.target("root"))
                .close();
    }

    private void sh(String script) throws Exception {
        var builder =
                new ProcessBuilder("sh", "-ec", script)
                        .directory(folder.toFile())
                        .redirectErrorStream(true);
        builder.environment().put("SSH_AUTH_SOCK", "agent");
        builder.environment().put("SSH_SK_PROVIDER", TOKEN);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
