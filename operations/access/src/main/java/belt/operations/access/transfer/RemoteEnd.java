package belt.operations.access.transfer;

import belt.core.BeltException;
import belt.core.shell.ShellScript;
import belt.operations.access.ssh.OutputCapture;
import belt.operations.workspace.cluster.MachineProblem;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/// A path on a machine, over an SSH session of its own: reading a stream blocks everything else on its session.
public final class RemoteEnd implements End {
    private static final Duration TIMEOUT = Duration.ofDays(1);
    private static final int PIPE = 1 << 18;
    private static final int KEPT = 4096;

    private static final String QUERY_SCRIPT =
            "if [ -d \"$1\" ]; then echo FOLDER; elif [ -e \"$1\" ]; then echo FILE; else echo NOTHING; exit 0; fi; stat -L -c %a \"$1\"; stat -L -c %s \"$1\"";

    /// `$1` the path, `$2` the source's name, `$3` its rights, `$4` its size. An existing file keeps its owner and its rights. Where no new
    /// file can take its place, in a folder that the account may not write, it is overwritten.
    private static final String WRITE_FILE =
            ShellScript.load(RemoteEnd.class, "write-file.sh").text();

    private static final String WRITE_FOLDER =
            "export LC_ALL=C; to=$1; [ -d \"$to\" ] && to=$to/$2; mkdir -p \"$to\" && tar -C \"$to\" -xf -";

    private final SshSession session;
    private final CopyPath copyPath;
    private final boolean asRoot;
    private final OutputCapture errors = new OutputCapture(KEPT);
    private @Nullable FutureTask<ExecResult> reading;
    private volatile boolean read;

    /// @param asRoot whether files are read and written as root, with sudo if the account is another one
    public RemoteEnd(SshSession session, CopyPath copyPath, boolean asRoot) {
        this.asRoot = asRoot;
        this.session = session;
        this.copyPath = copyPath;
    }

    private RemoteCommand script(String text, String... words) {
        var all = new java.util.ArrayList<String>(List.of("sh", "-c", text, "sh"));
        all.addAll(List.of(words));
        RemoteCommand command = RemoteCommand.of(all).within(TIMEOUT);
        return asRoot ? command.root() : command;
    }

    @Override
    public Found look() throws InterruptedException {
        List<String> lines =
                session.require("inspect " + copyPath.path(), script(QUERY_SCRIPT, copyPath.path()))
                        .stdout()
                        .lines()
                        .toList();
        return lines.size() < 3
                ? new Found(Kind.NOTHING, "", 0)
                : new Found(
                        Kind.valueOf(lines.getFirst()), lines.get(1), Long.parseLong(lines.get(2)));
    }

    @Override
    public InputStream read(Kind kind) {
        RemoteCommand command =
                kind == Kind.FOLDER
                        ? script("export LC_ALL=C; tar -C \"$1\" -cf - .", copyPath.path())
                        : script("export LC_ALL=C; cat \"$1\"", copyPath.path());
        try {
            var in = new PipedInputStream(PIPE);
            var out = new PipedOutputStream(in);
            var task =
                    new FutureTask<>(() -> {
                        try (out) {
                            return session.run(command.writing(out, errors));
                        }
                    });
            reading = task;
            Thread.ofVirtual().name("copy-from-" + session.target().node()).start(task);
            return new Stream(in, kind);
        } catch (IOException e) {
            throw new BeltException.Bug("a pipe of this process cannot be made", e);
        }
    }

    @Override
    public boolean isRead() {
        return read;
    }

    @Override
    public void finish() throws InterruptedException {
        FutureTask<ExecResult> task = reading;
        if (task == null) {
            return;
        }
        try {
            ExecResult result = task.get();
            if (!result.ok()) {
                String why = errors.text().strip();
                throw failed(
                        "cannot be read: "
                                + (why.isEmpty()
                                        ? result.describe()
                                        : why.lines().toList().getLast()));
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BeltException problem
                    ? problem
                    : failed("cannot be read: " + e.getCause());
        }
    }

    @Override
    public void write(Found source, String name, InputStream content) throws InterruptedException {
        String text = source.kind() == Kind.FOLDER ? WRITE_FOLDER : WRITE_FILE;
        ExecResult result =
                session.run(
                        script(
                                        text,
                                        copyPath.path(),
                                        name,
                                        source.mode(),
                                        Long.toString(source.size()))
                                .reading(content));
        if (!result.ok()) {
            throw failed("cannot be written: " + String.join(" · ", result.lastLines(2)));
        }
    }

    private BeltException failed(String how) {
        String node = session.target().node();
        var failed =
                new BeltException.OperationFailed(
                        MachineProblem.COPY, node + ":" + copyPath.path() + " " + how);
        if (how.endsWith("Permission denied") && !asRoot && !session.target().isRoot()) {
            failed.withDetail("belt scp -u root copies as root, with sudo");
        }
        DiskTrouble.of(how)
                .ifPresent(
                        trouble -> failed.withRemedy("belt ssh " + node + " " + trouble.command()));
        return failed;
    }

    @Override
    public void close() {
        session.close();
    }

    /// Notes that its end was seen. A file that could not be read whole ends with an exception, so that it replaces none; of
    /// a folder the rest is wanted.
    private final class Stream extends FilterInputStream {
        private final Kind kind;

        Stream(InputStream in, Kind kind) {
            super(in);
            this.kind = kind;
        }

        @Override
        public int read() throws IOException {
            return checked(super.read());
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return checked(super.read(bytes, offset, length));
        }

        private int checked(int result) throws IOException {
            if (result < 0) {
                read = true;
                if (kind == Kind.FILE) {
                    requireWhole();
                }
            }
            return result;
        }

        private void requireWhole() throws IOException {
            try {
                finish();
            } catch (BeltException e) {
                throw new IOException(e.getMessage(), e);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
    }
}
