package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StopRequest;
import belt.playbooks.parse.Playbook;
import belt.playbooks.run.PlayRunner;
import belt.playbooks.run.Recap;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.TestSshd;
import belt.provision.step.BundleCarrier;
import belt.provision.step.StepRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A play on a real sshd with `MaxSessions 1`, tcsh, `requiretty`, no SFTP, and `noexec` for temporary files.
class HardenedServerIT {
    private static final String BOOK =
            """
            - hosts: all
              tasks:
                - ping:
                - {script: hello.sh, environment: {TMPDIR: FOLDER/tmp}}
                - {copy: {src: large, dest: FOLDER/copy}, become: true}
                - {shell: id -un >FOLDER/who, become: true}
            """;

    @TempDir Path folder;

    @Test
    void thePlayRunsToItsEnd() throws Exception {
        Files.writeString(folder.resolve("hello.sh"), "#!/bin/sh\necho hello >~/said\n");
        Path large = Files.write(folder.resolve("large"), new byte[200_000]);
        Path tmp = Files.createDirectory(folder.resolve("tmp"));
        String sudoers = "Defaults requiretty\ndeploy ALL=(ALL) NOPASSWD: ALL";
        try (var sshd =
                TestSshd.startWithDeploy(
                        folder, "unused", sudoers, "/usr/bin/tcsh", "MaxSessions 1")) {
            SshClient client = sshd.client();
            try (SshSession session =
                    client.connect(sshd.target("root"))) { // sshd has mounts of its own
                session.require("mount", RemoteCommand.of("mount -t tmpfs -o noexec none " + tmp));
            }

            List<Recap> recaps =
                    new PlayRunner(new StepRunner(BundleCarrier.upload()), client::connect)
                            .run(
                                    Playbook.parse(
                                            "site.yml",
                                            BOOK.replace("FOLDER", folder.toString()),
                                            folder),
                                    List.of(sshd.target("deploy")),
                                    List.of(),
                                    new PlayRunner.Options(false, Map.of(), 1, StopRequest.NEVER),
                                    _ -> {});

            assertThat(recaps.getFirst().failure()).isEmpty();
        }
        assertThat(folder.resolve("home/said")).hasContent("hello");
        assertThat(folder.resolve("copy")).hasSameBinaryContentAs(large);
        assertThat(folder.resolve("who")).hasContent("root");
    }
}
