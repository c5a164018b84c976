package belt.cli.term;

import belt.operations.workspace.invocation.Environment;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The operator's terminal, shared by results, messages, a live display and questions. Output goes above the live
/// lines, never into them. While one thread holds the terminal for a question, the display pauses and all other output
/// is held back; concurrent questions wait for their turn.
///
/// `turn` is taken before the object's lock, which guards the fields and the order of the bytes. No thread waits for
/// the operator while it holds the object's lock.
public final class Screen {
    private final PrintStream terminal;

    /// Output that was held back during a question.
    private final List<Runnable> held = new ArrayList<>();

    private final ReentrantLock turn = new ReentrantLock(true);
    private final Secrets secrets = new Secrets();
    private @Nullable Answers answers;
    private int drawn;
    private boolean lineOpen;
    private @Nullable Thread taker;

    Screen(PrintStream terminal) {
        this.terminal = terminal;
    }

    /// Takes the terminal for a question: the live lines are cleared, the cursor is at the start of a line. Also for a
    /// program that inherits the terminal, since it writes past this class.
    ///
    /// @throws InterruptedException if the caller was interrupted while another thread held the terminal
    public Environment.Turn take() throws InterruptedException {
        turn.lockInterruptibly();
        synchronized (this) {
            erase();
            if (lineOpen) {
                terminal.println();
                lineOpen = false;
            }
            terminal.flush();
            taker = Thread.currentThread();
        }
        return () -> {
            release();
            turn.unlock();
        };
    }

    /// Asks and waits for the answer.
    ///
    /// @param dropTyped whether to discard what was typed before the question appeared
    /// @return what was typed; empty at the end of the input, or if the caller was interrupted
    String ask(InputStream in, String question, boolean dropTyped) {
        try (var _ = take()) {
            Answers typed = answers(in);
            if (dropTyped) {
                typed.dropTyped();
            }
            terminal.print(question);
            terminal.flush();
            String answer = typed.next();
            if (!answer.endsWith("\n")) {
                terminal.println(); // Enter would have ended the line on the screen
            }
            return answer.strip();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /// Whether the operator has been asked for input.
    public boolean hasPrompted() {
        return answers != null;
    }

    /// The stream for the thread that holds the terminal.
    PrintStream terminal() {
        return terminal;
    }

    /// What the operator types, for the thread that holds the terminal.
    Answers answers(InputStream in) {
        Answers typed = answers;
        if (typed == null) {
            typed = Answers.of(in);
            answers = typed;
        }
        return typed;
    }

    /// What was typed without echo.
    Secrets secrets() {
        return secrets;
    }

    /// Interrupts the thread that holds the terminal for a question: the operator wants to stop.
    synchronized void interrupt() {
        Thread asking = taker;
        if (asking != null) {
            terminal.println();
            release();
            asking.interrupt();
        }
    }

    private synchronized void release() {
        taker = null;
        held.forEach(Runnable::run);
        held.clear();
    }

    /// Replaces the live lines.
    ///
    /// @param above lines that stay, above them
    /// @return false if it has to wait: a question is open, or a line is unfinished
    synchronized boolean draw(List<String> above, List<String> live) {
        if (taker != null || lineOpen) {
            return false;
        }
        if (drawn == 0 && above.isEmpty() && live.isEmpty()) {
            return true;
        }
        erase();
        var text = new StringBuilder();
        above.forEach(line -> text.append(line).append('\n'));
        live.forEach(line -> text.append(line).append('\n'));
        terminal.print(text);
        terminal.flush();
        drawn = live.size();
        return true;
    }

    private void erase() {
        if (drawn > 0) {
            terminal.print("\u001b[" + drawn + "A\r\u001b[J");
            drawn = 0;
        }
    }

    /// Writes for a stream that ends on this terminal.
    synchronized void write(PrintStream to, byte[] bytes, int offset, int length) {
        if (length == 0) {
            return;
        }
        if (taker != null) {
            byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
            held.add(() -> write(to, copy, 0, copy.length));
            return;
        }
        erase();
        to.write(bytes, offset, length);
        lineOpen = bytes[offset + length - 1] != '\n';
    }
}
