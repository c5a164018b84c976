package belt.http.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.jspecify.annotations.Nullable;

/// Buffers output until it is clear whether it fits into one page; only then is a stream opened.
final class PagedOutput extends OutputStream {
    private static final int PAGE_BYTES = 64 << 10;

    /// Opens the stream.
    @FunctionalInterface
    interface Opening {
        OutputStream open() throws IOException;
    }

    private final Opening opening;
    private final boolean deflate;
    private final ByteArrayOutputStream page = new ByteArrayOutputStream(4096);
    private @Nullable OutputStream opened;
    private @Nullable Deflater deflater;

    /// @param deflate whether to compress the stream
    PagedOutput(Opening opening, boolean deflate) {
        this.deflate = deflate;
        this.opening = opening;
    }

    @Override
    public void write(int oneByte) throws IOException {
        page.write(oneByte);
        turn();
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        page.write(bytes, offset, length);
        turn();
    }

    private void turn() throws IOException {
        if (page.size() >= PAGE_BYTES) {
            send();
        }
    }

    private void send() throws IOException {
        OutputStream to = opened;
        if (to == null) {
            to = opening.open();
            if (deflate) {
                deflater = new Deflater(Deflater.BEST_SPEED);
                to = new DeflaterOutputStream(to, deflater, PAGE_BYTES);
            }
            opened = to;
        }
        page.writeTo(to);
        page.reset();
    }

    /// The whole output if no stream was opened; else sends the rest and returns null.
    byte @Nullable [] wholeOrFlush() throws IOException {
        if (opened == null) {
            return page.toByteArray();
        }
        send();
        if (opened instanceof DeflaterOutputStream compressed) {
            compressed.finish();
        }
        return null;
    }

    /// Releases the compressor. The stream stays open.
    @Override
    public void close() {
        if (deflater != null) {
            deflater.end();
        }
    }
}
