package belt.provision;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Sha256;
import belt.provision.step.NodeBundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A node bundle whose `beltd` only answers `/_ping` on its socket, and identifies itself as a stand-in; the cluster
/// tests use the real one.
public final class FakeBundle {
    private static final String DAEMON =
            """
            #!/usr/bin/perl
            use IO::Socket::UNIX;
            print STDERR "stand-in VERSION started with @ARGV\\n";
            mkdir '/run/belt';
            unlink '/run/belt/docker.sock';
            my $s = IO::Socket::UNIX->new(Local => '/run/belt/docker.sock', Listen => 5) or exit 1;
            $SIG{TERM} = sub { exit 0 };
            while (1) {
                my $c = $s->accept() or next;
                while (my $line = <$c>) { last if $line =~ /^\\r?\\n$/; }
                print $c "HTTP/1.0 200 OK\\r\\nContent-Length: 2\\r\\n\\r\\nOK";
                close $c;
            }
            """;

    private FakeBundle() {}

    /// Its other files may be in `content-VERSION` of the folder already.
    public static NodeBundle write(Path folder, String version)
            throws IOException, InterruptedException {
        return write(folder, version, DAEMON.replace("VERSION", version));
    }

    static NodeBundle write(Path folder, String version, String program)
            throws IOException, InterruptedException {
        Path content = Files.createDirectories(folder.resolve("content-" + version + "/bin"));
        Path daemon = Files.writeString(content.resolve("beltd"), program);
        Files.setPosixFilePermissions(daemon, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path archive = folder.resolve("beltd-" + version + ".tar.gz");
        var tar =
                new ProcessBuilder(
                        "tar",
                        "-I",
                        "gzip -1",
                        "-cf",
                        archive.toString(),
                        "-C",
                        folder.resolve("content-" + version).toString(),
                        "--exclude=./legal",
                        ".");
        assertThat(tar.inheritIO().start().waitFor()).isZero();
        Files.writeString(
                folder.resolve(archive.getFileName() + ".sha256"),
                Sha256.ofFile(archive) + "  " + archive.getFileName() + "\n");
        return NodeBundle.open(archive, version, "x86_64");
    }

    /// A jar with an entry of 1 to 4 kB for each number, whose name and content follow from that number.
    public static byte[] jar(List<Integer> classes) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            for (int number : classes) {
                var entry = new ZipEntry("C" + number + ".class");
                entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
                jar.putNextEntry(entry);
                var random = new Random(number);
                byte[] content = new byte[random.nextInt(1_000, 4_000)];
                random.nextBytes(content);
                jar.write(content);
            }
        }
        return bytes.toByteArray();
    }
}
