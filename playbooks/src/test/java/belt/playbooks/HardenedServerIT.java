package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StopRequest;
import belt.playbooks.parse.Playbook;
import belt.playbooks.run.PlayRunner;
import belt.playbooks.run.Recap;
import belt.playbooks.task.FileMode;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.TestSshd;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.BundleCarrier;
import belt.provision.step.StepRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plays on a real sshd with a strict umask, `MaxSessions 1`, tcsh, `requiretty`, no SFTP, and `noexec` for temporary files.
@Tag("full")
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

    @Test
    void manyNodesDelegateToOneThatAllowsOneSession() throws Exception {
        try (var sshd = TestSshd.start(folder, "MaxSessions 1")) {
            SshTarget server = sshd.target("root");
            List<SshTarget> nodes =
                    IntStream.rangeClosed(1, 8)
                            .mapToObj(i ->
                                    SshTarget.of("s" + i, server.host(), server.port(), "root"))
                            .toList();
            String book =
                    "- hosts: all\n  tasks:\n  - ping:\n  - {command: 'true', delegate_to: s1}\n";
            List<Recap> recaps =
                    new PlayRunner(new StepRunner(BundleCarrier.upload()), sshd.client()::connect)
                            .run(
                                    Playbook.parse("site.yml", book, folder),
                                    nodes,
                                    List.of(),
                                    new PlayRunner.Options(false, Map.of(), 8, StopRequest.NEVER),
                                    _ -> {});
            assertThat(recaps)
                    .hasSize(8)
                    .allMatch(recap -> recap.failure().isEmpty() && recap.ok() == 2);
        }
    }

    @Test
    void newFilesFollowTheUmaskOfTheLogin() throws Exception {
        String book =
                """
                - hosts: all
                  tasks:
                  - copy: {content: a, dest: FOLDER/copied}
                  - copy: {src: source, dest: FOLDER/made/}
                  - lineinfile: {path: FOLDER/edited, line: a, create: yes}
                  - file: {path: FOLDER/touched, state: touch, mode: u+x}
                  - file: {path: FOLDER/folder, state: directory}
                  - get_url: {url: 'file://FOLDER/source', dest: FOLDER/fetched}
                  - copy: {content: a, dest: FOLDER/named, mode: '0644'}
                """;
        Files.writeString(folder.resolve("source"), "a");
        try (var sshd =
                TestSshd.start(folder, "ForceCommand umask 027; eval \"$SSH_ORIGINAL_COMMAND\"")) {
            new PlayRunner(new StepRunner(BundleCarrier.upload()), sshd.client()::connect)
                    .run(
                            Playbook.parse(
                                    "site.yml", book.replace("FOLDER", folder.toString()), folder),
                            List.of(sshd.target("root")),
                            List.of(),
                            new PlayRunner.Options(false, Map.of(), 1, StopRequest.NEVER),
                            _ -> {});
        }
        var modes = new ArrayList<String>();
        for (String name :
                List.of(
                        "copied",
                        "made",
                        "made/source",
                        "edited",
                        "touched",
                        "folder",
                        "fetched",
                        "named")) {
            modes.add(Integer.toOctalString(FileMode.ofFile(folder.resolve(name))));
        }
        assertThat(modes).containsExactly("640", "750", "640", "640", "740", "750", "640", "644");
    }
}
