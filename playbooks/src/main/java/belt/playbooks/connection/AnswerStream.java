package belt.playbooks.connection;

import belt.core.BeltException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// What a shell prints, cut into the answers of its scripts: each ends with a line that begins with a mark.
final class AnswerStream extends ByteArrayOutputStream {
    private static final int MAX_END = 16;

    private final byte[] mark;
    private CompletableFuture<String> answer = new CompletableFuture<>();
    private @Nullable BeltException problem;

    /// @param mark unguessable: no other output contains it
    AnswerStream(String mark) {
        this.mark = ("\n" + mark).getBytes(StandardCharsets.US_ASCII);
    }

    /// Begins to wait for an answer: all that was printed, then a newline and what follows the mark.
    synchronized CompletableFuture<String> next() {
        answer = new CompletableFuture<>();
        reset();
        if (problem != null) {
            answer.completeExceptionally(problem);
        }
        return answer;
    }

    /// No answer comes any more.
    synchronized void fail(BeltException why) {
        problem = why;
        answer.completeExceptionally(why);
    }

    @Override
    public synchronized void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] from, int offset, int length) {
        super.write(from, offset, length);
        int last = count - 1;
        if (last < 0 || buf[last] != '\n') {
            return;
        }
        int least = Math.max(0, last - mark.length - MAX_END);
        for (int at = last - mark.length; at >= least; at--) {
            if (Arrays.equals(buf, at, at + mark.length, mark, 0, mark.length)) {
                String printed = new String(buf, 0, at, StandardCharsets.UTF_8);
                int after = at + mark.length;
                String end = new String(buf, after, last - after, StandardCharsets.US_ASCII);
                answer.complete(printed + "\n" + end);
                return;
            }
        }
    }
}
