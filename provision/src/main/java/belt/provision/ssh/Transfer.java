package belt.provision.ssh;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.core.shell.ShellScript;
import belt.provision.ssh.connect.SshProblem;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/// Sends one file as the input of a command. That works wherever commands do, which SFTP does not.
final class Transfer {
    private static final int MISMATCH = 66;

    /// A broken connection looks like the end of the input, so only the checksum shows that the file is whole.
    private static final ShellScript RECEIVE = ShellScript.load(Transfer.class, "receive-file.sh");

    private final SshSession session;
    private final Upload upload;
    private final String node;
    private volatile @Nullable IOException unreadable;

    Transfer(SshSession session, Upload upload) {
        this.session = session;
        this.upload = upload;
        this.node = session.target().node();
    }

    void run() throws InterruptedException {
        String script =
                RECEIVE.with("sum", upload.sha256())
                        .with("mode", "%04o".formatted(upload.mode()))
                        .with("to", upload.path())
                        .text();
        try (InputStream in = open()) {
            ExecResult result =
                    session.run(
                            RemoteCommand.of(script)
                                    .root()
                                    .to("send " + upload.path())
                                    .reading(in));
            IOException failure = unreadable;
            if (result.exitCode() == MISMATCH && failure != null) {
                throw failure;
            }
            check(result);
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    SshProblem.TRANSFER_FAILED,
                    node + ": cannot read the content for " + upload.path() + ": " + e,
                    e);
        }
    }

    /// A small file stays recognizable as one, so that it can use a compressed connection.
    private InputStream open() throws IOException {
        InputStream source = upload.source().open();
        if (!SshSession.fitsWindow(source)) {
            return new Content(source);
        }
        upload.progress().accept(source.available());
        return source;
    }

    private void check(ExecResult result) {
        String path = upload.path();
        if (result.exitCode() == MISMATCH) {
            throw new BeltException.OperationFailed(
                    SshProblem.CHECKSUM_MISMATCH,
                    node
                            + ": "
                            + path
                            + " arrived with checksum "
                            + result.stdout().strip()
                            + ", expected "
                            + upload.sha256());
        }
        if (!result.ok()) {
            String said = result.lastLines(1).stream().findFirst().orElse(result.describe());
            String folder = path.substring(0, path.lastIndexOf('/') + 1);
            throw new BeltException.OperationFailed(
                            SshProblem.TRANSFER_FAILED,
                            node + ": cannot write " + path + ": " + said.replaceFirst(".*: ", ""))
                    .withRemedy("belt ssh " + node + " df -h " + ShellWords.quote(folder));
        }
    }

    /// Counts what is sent. It ends where it cannot be read: after an exception JSch would leave the command waiting.
    private final class Content extends FilterInputStream {
        private long sent;

        Content(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            try {
                int count = super.read(bytes, offset, length);
                sent += Math.max(0, count);
                upload.progress().accept(sent);
                return count;
            } catch (IOException e) {
                unreadable = e;
                return -1;
            }
        }
    }
}
