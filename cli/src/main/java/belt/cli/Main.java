package belt.cli;

import belt.cli.term.Io;
import belt.cli.term.ResultStream;
import belt.cli.term.TerminalWidth;
import belt.cli.term.Terminals;
import belt.operations.workspace.invocation.Sudo;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// Adapts {@link Belt} to the operating system.
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        Io io = io();
        if (io.sudo().isPresent()) {
            // Only a signal runs shutdown hooks.
            Runtime.getRuntime().addShutdownHook(new Thread(io::handOverFiles));
        }
        int status = Belt.run(args, io);
        io.handOverFiles();
        Runtime.getRuntime()
                .halt(status); // thread pools of libraries must not keep the process alive
    }

    /// The process's own streams and surroundings.
    static Io io() {
        // System.out would encode in the locale's charset, and POSIX has none
        var out = new ResultStream(new FileOutputStream(FileDescriptor.out), Path.of("/dev/fd/1"));
        var err =
                new PrintStream(
                        new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        var directory = Path.of("").toAbsolutePath();
        Map<String, String> env = System.getenv();
        Optional<Sudo> sudo =
                env.containsKey("SUDO_UID") && "root".equals(System.getProperty("user.name"))
                        ? Sudo.find(env, text -> err.println("notice: " + text))
                        : Optional.empty();
        return new Io(
                System.in,
                out,
                err,
                Terminals.parse(System.getProperty("belt.tty")),
                sudo.isPresent() ? sudo.get().restored() : env,
                directory,
                Path.of(System.getProperty("belt.home", directory.toString())),
                InstantSource.system(),
                new TerminalWidth(System.getenv("COLUMNS")),
                sudo,
                Optional.empty());
    }
}
