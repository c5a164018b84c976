package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Tree;
import belt.cli.term.Io;
import belt.cli.term.Terminals;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The command line in this process, by default without a terminal, in a folder of its own.
final class BeltRun {
    final Map<String, String> env = new HashMap<>();
    String out = "";
    String err = "";
    InstantSource clock = InstantSource.system();
    Tree tree = Belt.tree();
    Terminals terminals = Terminals.NONE;
    InputStream in = new ByteArrayInputStream(new byte[0]);
    private final Path folder;
    private volatile ByteArrayOutputStream stdout = new ByteArrayOutputStream();
    private volatile ByteArrayOutputStream stderr = new ByteArrayOutputStream();

    BeltRun(Path folder) {
        this.folder = folder;
        env.put("HOME", folder.resolve("home").toString());
    }

    /// Runs a command and requires this exit code.
    void belt(int exit, String... words) {
        int was = run(words);
        assertThat(was).as(String.join(" ", words) + "\n" + out + err).isEqualTo(exit);
    }

    /// Prints the output of the last command, for another process that reads it.
    void print(String heading) {
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8)
                .println(heading + "\n" + out + err);
    }

    /// What a command that runs on another thread has printed.
    String outSoFar() {
        return stdout.toString(StandardCharsets.UTF_8);
    }

    /// What a command that runs on another thread has said.
    String errSoFar() {
        return stderr.toString(StandardCharsets.UTF_8);
    }

    /// Runs a command.
    ///
    /// @return its exit code
    int run(String... words) {
        stdout = new ByteArrayOutputStream();
        stderr = new ByteArrayOutputStream();
        int was =
                Belt.run(
                        List.of(words),
                        new Io(
                                in,
                                new PrintStream(stdout, true, StandardCharsets.UTF_8),
                                new PrintStream(stderr, true, StandardCharsets.UTF_8),
                                terminals,
                                Map.copyOf(env),
                                folder,
                                folder,
                                clock,
                                () -> 0),
                        tree);
        out = stdout.toString(StandardCharsets.UTF_8);
        err = stderr.toString(StandardCharsets.UTF_8);
        return was;
    }

    interface Change {
        void apply() throws IOException;
    }

    /// Answers the next prompt with yes, after making a change while the prompt waits.
    void confirmAfter(Change change) {
        terminals = new Terminals(true, false, true);
        in =
                new SequenceInputStream(
                        new InputStream() {
                            @Override
                            public int read() throws IOException {
                                change.apply();
                                return -1;
                            }

                            @Override
                            public int read(byte[] buffer, int offset, int length)
                                    throws IOException {
                                return read();
                            }
                        },
                        new ByteArrayInputStream("y\n".getBytes(StandardCharsets.UTF_8)));
    }
}
