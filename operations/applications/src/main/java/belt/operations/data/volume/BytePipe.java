package belt.operations.data.volume;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/// A pipe between threads. Unlike the JDK's, it can be unbounded and does not depend on which threads are alive. After it is closed, the
/// reader gets the rest and then the end of the stream, and writes are dropped. The monitor guards the state.
final class BytePipe extends InputStream {
    private final Deque<ByteBuffer> chunks = new ArrayDeque<>();
    private final long capacityBytes;
    private long bufferedBytes;
    private boolean closed;

    BytePipe(long capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    OutputStream sink() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    put(Arrays.copyOfRange(bytes, offset, offset + length));
                } catch (InterruptedException _) {
                    throw interrupted();
                }
            }
        };
    }

    synchronized void put(byte[] bytes) throws InterruptedException {
        while (!closed && bufferedBytes >= capacityBytes) {
            wait();
        }
        if (!closed && bytes.length > 0) {
            chunks.add(ByteBuffer.wrap(bytes));
            bufferedBytes += bytes.length;
            notifyAll();
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            while (!closed && chunks.isEmpty()) {
                wait();
            }
        } catch (InterruptedException _) {
            throw interrupted();
        }
        ByteBuffer first = chunks.peek();
        if (first == null) {
            return -1;
        }
        int count = Math.min(length, first.remaining());
        first.get(bytes, offset, count);
        if (!first.hasRemaining()) {
            chunks.remove();
        }
        bufferedBytes -= count;
        notifyAll();
        return count;
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException();
    }
}
