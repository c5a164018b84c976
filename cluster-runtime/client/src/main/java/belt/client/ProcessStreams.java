package belt.client;

import belt.client.link.Link;
import belt.client.link.TcpTunnel;
import belt.core.BeltException;
import belt.core.OutputEnd;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// The local streams of a process in a container.
public record ProcessStreams(InputStream in, PrintStream out, PrintStream err) {
    private static final int BUFFER_BYTES = 32 << 10;
    private static final int STDOUT = 1;

    sealed interface End {
        /// The local output was closed first.
        record OutputClosed() implements End {}

        /// The output is complete.
        record Confirmed() implements End {}

        /// The output is complete, and the process has ended.
        record Exited(int code) implements End {}
    }

    /// Copies until the process's output ends. Other threads do the I/O, so that the caller can be interrupted.
    End copy(TcpTunnel tunnel, boolean input) throws IOException, InterruptedException {
        var download = new FutureTask<>(() -> download(new DataInputStream(tunnel.input())));
        Thread.ofVirtual().name("process output").start(download);
        Thread upload =
                Thread.ofVirtual()
                        .name("process input")
                        .start(() ->
                                upload(input ? in : InputStream.nullInputStream(), tunnel.link()));
        try {
            return download.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } finally {
            upload.interrupt();
            download.cancel(true);
        }
    }

    static BeltException incomplete(String place, Exception cause) {
        return new BeltException.Unreachable(
                        ClientProblem.CONNECTION_LOST,
                        place
                                + ": the connection was lost before the end of the command was confirmed",
                        cause)
                .withDetail("its output may be incomplete, and it may still be running");
    }

    private static void upload(InputStream from, Link link) {
        try {
            try {
                byte[] buffer = new byte[BUFFER_BYTES];
                for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                    link.output().write(buffer, 0, count);
                    link.output().flush();
                }
            } finally {
                link.shutdownOutput();
            }
        } catch (IOException _) {
            // A process need not read all its input. The download reports a broken connection.
        }
    }

    /// Each frame has the stream's number, three zeros, the length and the data.
    private End download(DataInputStream frames) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int stream = frames.read(); stream >= 0; stream = frames.read()) {
            frames.readFully(buffer, 0, 3);
            if (stream == OutputEnd.STREAM) {
                return frames.readInt() == Integer.BYTES
                        ? new End.Exited(frames.readInt())
                        : new End.Confirmed();
            }
            PrintStream target = stream == STDOUT ? out : err;
            for (int left = frames.readInt(); left > 0; left -= BUFFER_BYTES) {
                int count = Math.min(left, BUFFER_BYTES);
                frames.readFully(buffer, 0, count);
                target.write(buffer, 0, count);
            }
            target.flush();
            if (out.checkError()) {
                return new End.OutputClosed();
            }
        }
        throw new EOFException("the node did not confirm the end of the output");
    }
}
