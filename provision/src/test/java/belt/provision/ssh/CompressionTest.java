package belt.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Sha256;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CompressionTest {
    @Test
    void largeInputArrivesIntactAtASlowReader(@TempDir Path folder) throws Exception {
        assumeTrue(
                System.getProperty("user.name").equals("root")
                        && Files.isExecutable(Path.of("/usr/sbin/sshd")),
                "needs root and sshd");
        byte[] archive = new byte[8 << 20];
        new Random(1).nextBytes(archive);
        try (TestSshd sshd = TestSshd.start(folder, "Compression yes");
                SshSession session = sshd.client().compressing().connect(sshd.target("root"))) {
            session.upload(Upload.of(new byte[100], folder.resolve("small").toString()));
            assertThat(sshd.logins()).isEqualTo(1);

            var read =
                    RemoteCommand.of("dd bs=16 | sha256sum")
                            .reading(new ByteArrayInputStream(archive));
            assertThat(session.run(read).stdout())
                    .startsWith(HexFormat.of().formatHex(Sha256.digest(archive)));
            assertThat(sshd.logins()).isEqualTo(2);
        }
    }
}
