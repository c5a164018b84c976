package belt.provision.ssh;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// An output of a remote command after its first line, which belt's wrapper prints and which contains the
/// process id. Output of a login shell's start-up files and of sudo before it is kept separately.
final class MarkedOutput extends OutputStream {
    private static final int MAX_PREFACE = 16 * 1024;

    private final byte[] mark;
    private final OutputStream out;
    private final ByteArrayOutputStream preface = new ByteArrayOutputStream();
    private final CountDownLatch marked = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Runnable onBegin;
    private volatile long pid = -1;
    private boolean passing;

    /// @param mark the prefix of the process id, unguessable
    /// @param out receives the rest; flushed after each piece and never closed
    MarkedOutput(String mark, OutputStream out) {
        this(mark, out, () -> {});
    }

    /// @param onBegin called once the wrapper runs, and when the output ends
    MarkedOutput(String mark, OutputStream out, Runnable onBegin) {
        this.mark = mark.getBytes(StandardCharsets.US_ASCII);
        this.out = out;
        this.onBegin = onBegin;
    }

    /// The process id, once the wrapper has printed it.
    OptionalLong pid(long waitMillis) throws InterruptedException {
        boolean known = marked.await(waitMillis, TimeUnit.MILLISECONDS) && pid > 0;
        return known ? OptionalLong.of(pid) : OptionalLong.empty();
    }

    /// Whether belt's wrapper ran at all.
    boolean started() {
        return pid > 0;
    }

    /// The output before the mark.
    String preface() {
        return preface.toString(StandardCharsets.UTF_8);
    }

    /// Passes on what came if no mark did: it says why.
    void passUnmarked() throws IOException {
        if (preface.size() > 0) {
            preface.writeTo(out);
            out.flush();
        }
    }

    /// @return whether the command closed its output in that time
    boolean awaitEnd(long millis) throws InterruptedException {
        return ended.await(millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int from = offset;
        int end = offset + length;
        while (!passing && from < end) {
            preface.write(bytes[from++]);
            if (bytes[from - 1] == '\n') {
                look();
            }
            if (preface.size() > MAX_PREFACE) {
                byte[] all = preface.toByteArray();
                preface.reset();
                preface.write(all, all.length / 2, all.length - all.length / 2);
            }
        }
        if (from < end) {
            out.write(bytes, from, end - from);
        }
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.flush();
        onBegin.run();
        marked.countDown();
        ended.countDown();
    }

    private void look() {
        String text = preface.toString(StandardCharsets.ISO_8859_1);
        int at = text.lastIndexOf(new String(mark, StandardCharsets.ISO_8859_1));
        String number = at < 0 ? "" : text.substring(at + mark.length).strip();
        if (!number.matches("\\d{1,10}")) {
            // a shell that traces, or sudo when it refuses, repeats the command with its mark
            return;
        }
        pid = Long.parseLong(number);
        preface.reset();
        passing = true;
        onBegin.run();
        marked.countDown();
    }
}
