package belt.operations.data.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Deadline;
import belt.core.StopRequest;
import belt.core.testkit.Ports;
import belt.operations.Progress;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.TestSshd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Copies directories with the real rsync, ssh and sshd on the loopback interface.
class VolumeTransferIT {
    /// tar archives everything that a copy must keep.
    private static final String DIGEST =
            "tar -c --sort=name --numeric-owner --xattrs --xattrs-include='*' --acls --pax-option=exthdr.name=x,delete=atime,delete=ctime -C %s . | md5sum";

    private Path folder;
    private TestSshd sshd;
    private SshSession source;
    private SshSession target;

    @BeforeEach
    void start(@TempDir Path temporary) throws Exception {
        for (String program : List.of("rsync", "strace", "python3")) {
            assumeTrue(
                    Files.isExecutable(Path.of("/usr/bin", program)),
                    "needs " + program + ": see dev/packages.txt");
        }
        folder = temporary;
        sshd = TestSshd.start(folder, "SetEnv PATH=" + folder + "/bin:/usr/bin:/bin");
        source = sshd.client().connect(sshd.target("root"));
        target = sshd.client().connect(sshd.target("root"));
        sh("mkdir bin old new; head -c 12M /dev/urandom >old/table");
    }

    @AfterEach
    void stop() {
        if (sshd != null) {
            source.close();
            target.close();
            sshd.close();
        }
    }

    private String sh(String script) throws InterruptedException {
        return source.require(
                        "run the test's script",
                        RemoteCommand.of("set -e; cd " + folder + "\n" + script))
                .stdout()
                .strip();
    }

    private List<String> offered() {
        return List.of(folder + "/bin", folder + "/old");
    }

    private Optional<RsyncLink> direct(int port, String address) throws InterruptedException {
        return DirectLink.open(
                source,
                target,
                offered(),
                new DirectLink.Endpoint("127.0.0.1", port, List.of(address)),
                System.err::println);
    }

    private VolumeTransfer transfer(RsyncLink link) {
        return new VolumeTransfer("data", link, 1, folder + "/new", StopRequest.NEVER);
    }

    private DirectorySize size() throws InterruptedException {
        return DirectorySize.measure(source, folder + "/old");
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void copiesEveryKindOfFileAndChangesThatKeepSizeAndTime(boolean direct, boolean holes)
            throws Exception {
        sh(
                """
                cd old; chown 70:71 .; chmod 2750 .
                mkdir -p directory/nested; mkfifo fifo; mknod device c 1 3; ln -s /missing link
                echo one >a; ln a b; ln a c; echo gone >gone; echo x >"$(printf 'bad\\377\\nname')"
                truncate -s 64M sparse; echo end >>sparse; chown 1234:5678 table; chmod 4755 table
                python3 - <<END
                import os, struct
                os.setxattr('table', 'user.note', b'kept')
                entries = [(1, 6, -1), (2, 4, 77), (4, 4, -1), (16, 4, -1), (32, 0, -1)]
                os.setxattr('sparse', 'system.posix_acl_access', struct.pack('<I', 2) + b''.join(struct.pack('<HHi', *e) for e in entries))
                END
                """);
        if (!holes) {
            sh("echo dense >old/sparse");
        }
        try (RsyncLink link =
                direct
                        ? direct(Ports.free(), "127.0.0.1").orElseThrow()
                        : new RelayedLink(source, target, offered())) {
            transfer(link).precopy(size(), Progress.NONE);
            sh(
                    """
                    cd old; touch -r table ../time
                    echo changed | dd of=table bs=4k seek=100 conv=notrunc
                    dd if=/dev/zero of=table bs=4k seek=500 count=50 conv=notrunc
                    dd if=/dev/zero of=table bs=64k seek=191 count=1 conv=notrunc
                    touch -r ../time table
                    rm -r b gone directory; echo two >b; touch -r a b; echo file >directory
                    """);
            assertThat(sh(DIGEST.formatted("new"))).isNotEqualTo(sh(DIGEST.formatted("old")));
            transfer(link).finish(size(), Progress.NONE);
        }
        sh("cmp old/table new/table");
        assertThat(sh(DIGEST.formatted("new"))).isEqualTo(sh(DIGEST.formatted("old")));
        assertThat(Long.parseLong(sh("du -k new/sparse | cut -f1"))).isLessThan(1024);
    }

    @Test
    void aReadErrorFailsEitherPass() throws Exception {
        VolumeTransfer transfer = transfer(new RelayedLink(source, target, offered()));
        sh(
                """
                cat >bin/rsync <<END
                #!/bin/sh
                [ "\\$1" = --server ] || exec /usr/bin/rsync "\\$@"
                exec strace -o /dev/null -P $PWD/old/table -e trace=read -e inject=read:error=EIO:when=5 /usr/bin/rsync "\\$@"
                END
                chmod +x bin/rsync
                """);
        assertThatThrownBy(() -> transfer.precopy(size(), Progress.NONE))
                .hasMessageContaining("Input/output error");
        assertThatThrownBy(() -> transfer.finish(size(), Progress.NONE))
                .hasMessageContaining("Input/output error");
    }

    @Test
    void aRelayFailsIfEitherDirectoryIsMissing() throws Exception {
        VolumeTransfer transfer = transfer(new RelayedLink(source, target, offered()));
        DirectorySize size = size();
        sh("rmdir new");
        assertThatThrownBy(() -> transfer.precopy(size, Progress.NONE))
                .hasMessageContaining("/new");
        sh("mv old new");
        assertThatThrownBy(() -> transfer.finish(size, Progress.NONE))
                .hasMessageContaining("was not copied");
    }

    @Test
    void thereIsNoDirectLinkIfThePortIsTakenOrUnreachable() throws Exception {
        assertThat(direct(sshd.port(), "127.0.0.1")).isEmpty();
        assertThat(direct(Ports.free(), "127.0.0.2")).isEmpty();
    }

    @Test
    void theServerAcceptsNoOtherKeyAndStopsWhenTheConnectionEnds() throws Exception {
        int port = Ports.free();
        try (var _ = direct(port, "127.0.0.1").orElseThrow()) {
            assertThat(
                            sh(
                                    "ssh -F /dev/null -i id -o BatchMode=yes -o UserKnownHostsFile=/dev/null -o StrictHostKeyChecking=no -p "
                                            + port
                                            + " root@127.0.0.1 ping 2>&1 || :"))
                    .contains("Permission denied");
            source.close();
            assertThat(
                            Deadline.in(Duration.ofSeconds(30))
                                    .await(
                                            Duration.ofMillis(50),
                                            () -> !target.reaches("127.0.0.1", port)))
                    .isTrue();
        }
    }

    @Test
    void theSourceRefusesToFollowSymbolicLinks() throws Exception {
        var output = new CopyOnWriteArrayList<String>();
        assertThat(
                        new RelayedLink(source, target, offered())
                                .run(List.of("1", folder + "/new", "--copy-links"), output::add))
                .isNotZero();
        assertThat(output).contains("unexpected rsync request");
    }
}
