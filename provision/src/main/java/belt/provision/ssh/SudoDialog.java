package belt.provision.ssh;

import belt.core.RandomId;
import belt.core.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Answers sudo's question for a password on the streams of a command. The password is sent only after sudo has asked,
/// so that it never becomes input of the command itself. A second question means that the first answer was wrong; it gets
/// no answer. The lock guards the fields.
final class SudoDialog {
    private final String shown = "belt-sudo%:" + RandomId.next() + ":";
    private final Secret password;
    private int asked;
    private int answered;
    private boolean over;

    SudoDialog(Secret password) {
        this.password = password;
    }

    /// The text with which sudo has to ask, `sudo -p`. sudo prints `%%` as `%`, so a shell that traces its commands does not seem to ask.
    String question() {
        return shown.replace("%", "%%");
    }

    /// The command itself has begun, or never will.
    synchronized void over() {
        over = true;
        notifyAll();
    }

    /// Whether sudo did not accept the password.
    synchronized boolean isRejected() {
        return asked > 1;
    }

    private synchronized void asked() {
        asked++;
        notifyAll();
    }

    /// @return the password's line if it is due; null if the command's own input is
    private synchronized byte @Nullable [] next() throws InterruptedIOException {
        try {
            while (asked == answered && !over) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (InterruptedIOException) new InterruptedIOException("interrupted").initCause(e);
        }
        if (asked == answered) {
            return null;
        }
        answered = asked;
        return answered == 1
                ? (password.reveal() + "\n").getBytes(StandardCharsets.UTF_8)
                : new byte[0];
    }

    /// The input for sudo and the command.
    ///
    /// @param own the command's own; null for none
    InputStream input(@Nullable InputStream own) {
        return new InputStream() {
            private boolean begun;
            private boolean ended;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                if (!begun && !ended) {
                    byte[] line = next();
                    if (line != null) {
                        ended = line.length == 0;
                        System.arraycopy(line, 0, bytes, offset, line.length);
                        return ended ? -1 : line.length;
                    }
                    begun = true;
                }
                return ended || own == null ? -1 : own.read(bytes, offset, length);
            }

            @Override
            public void close() throws IOException {
                if (own != null) {
                    own.close();
                }
            }
        };
    }

    /// The same stream, searched for sudo's question.
    OutputStream errors(OutputStream own) {
        return new NonClosingStream(own) {
            private String last = "";

            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                int from = offset;
                for (int at = offset; at < offset + length && !isOver(); at++) {
                    last =
                            last.substring(last.length() < shown.length() ? 0 : 1)
                                    + (char) bytes[at];
                    if (last.equals(shown)) {
                        own.write(bytes, from, at + 1 - from);
                        own.write('\n'); // what sudo says next is a line of its own
                        from = at + 1;
                        asked();
                    }
                }
                own.write(bytes, from, offset + length - from);
            }
        };
    }

    private synchronized boolean isOver() {
        return over;
    }
}
