package belt.cli.term;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/// What is typed at the terminal, for one program on another machine. Closing it ends a read that still waits: the next
/// thing typed belongs to whoever reads then.
final class TerminalInput extends InputStream {
    private final FileChannel terminal;

    /// Reads on a platform thread: closing a file channel does not wake a virtual one, and would wait for the next line.
    private final ExecutorService reader =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("terminal-input").factory());

    TerminalInput(File terminal) throws IOException {
        this.terminal = FileChannel.open(terminal.toPath());
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            return reader.submit(() -> terminal.read(ByteBuffer.wrap(bytes, offset, length))).get();
        } catch (RejectedExecutionException _) {
            return -1;
        } catch (InterruptedException _) {
            close();
            Thread.currentThread().interrupt();
            return -1;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ClosedChannelException) {
                return -1;
            }
            throw new IOException("cannot read the terminal", e.getCause());
        }
    }

    @Override
    public void close() throws IOException {
        reader.shutdown();
        terminal.close();
    }
}
