package belt.operations.access.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provision.ssh.Logins;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshIdentity;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ProbeLoginsTest {
    private static final SshIdentity OLD = SshIdentity.keyFile(Path.of("old"));
    private static final SshIdentity NEW = SshIdentity.keyFile(Path.of("new"));
    private static final SshIdentity PERSONAL = SshIdentity.keyFile(Path.of("personal"));
    private static final SshTarget BASTION = SshTarget.of("bastion", "127.0.0.1", 22, "root");

    @Test
    void aMachineGetsItsUsualKeysOnlyAsAJumpHost() {
        var logins =
                new ProbeLogins(
                        Logins.alike(List.of(OLD, PERSONAL)), _ -> List.of(NEW), List.of(OLD));

        SshTarget web = logins.route(SshTarget.of("web", "127.0.0.2", 22, "root").via(BASTION));

        assertThat(logins.identities(web)).containsExactly(NEW);
        assertThat(logins.identities(Objects.requireNonNull(web.jump())))
                .containsExactly(NEW, PERSONAL);
        assertThat(logins.identities(logins.route(BASTION))).containsExactly(NEW);
    }
}
