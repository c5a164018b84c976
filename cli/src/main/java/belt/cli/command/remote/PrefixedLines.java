package belt.cli.command.remote;

import belt.cli.term.VisibleText;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// Passes on the output of a machine line by line, each with the machine's name in front, while other machines do the
/// same.
final class PrefixedLines extends OutputStream {
    /// A longer line is cut into several.
    private static final int MAX_LENGTH = 64 * 1024;

    private final byte[] prefix;
    private final PrintStream to;
    private final boolean terminal;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    /// @param to shared by all machines
    /// @param terminal whether the operator's terminal would obey control characters
    PrefixedLines(String machine, PrintStream to, boolean terminal) {
        this.prefix = (machine + ": ").getBytes(StandardCharsets.UTF_8);
        this.to = to;
        this.terminal = terminal;
    }

    @Override
    public synchronized void write(int b) {
        line.write(b);
        if (b == '\n' || line.size() >= MAX_LENGTH) {
            print();
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }

    /// Ends the last line.
    @Override
    public synchronized void close() {
        if (line.size() > 0) {
            print();
        }
    }

    private void print() {
        byte[] text = line.toByteArray();
        line.reset();
        if (terminal) {
            text =
                    VisibleText.of(new String(text, StandardCharsets.UTF_8))
                            .getBytes(StandardCharsets.UTF_8);
        }
        synchronized (to) {
            to.write(prefix, 0, prefix.length);
            to.write(text, 0, text.length);
            if (text[text.length - 1] != '\n') {
                to.write('\n');
            }
        }
    }
}
