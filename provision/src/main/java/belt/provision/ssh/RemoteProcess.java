package belt.provision.ssh;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Secret;
import belt.core.ShellWords;
import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSchException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A command that runs on a machine. Closing it also ends the command on the machine: OpenSSH keeps a command without a
/// terminal running when its channel is closed, so belt's wrapper prints the process id and a second channel kills its
/// process group.
public final class RemoteProcess implements AutoCloseable {
    private static final int CAPTURE = 16 * 1024 * 1024;
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Map<String, Integer> SIGNALS =
            Map.of("HUP", 1, "INT", 2, "QUIT", 3, "ABRT", 6, "KILL", 9, "SEGV", 11, "TERM", 15);

    private final SshSession session;
    private final RemoteCommand command;
    private final ChannelExec channel;
    private final MarkedOutput output;
    private final @Nullable BoundedCapture stdout;
    private final @Nullable BoundedCapture stderr;
    private final @Nullable SudoDialog sudo;
    private final OutputStream errors;
    private final CommandWatchdog watchdog;
    private final long began = System.nanoTime();

    private RemoteProcess(
            SshSession session,
            RemoteCommand command,
            ChannelExec channel,
            MarkedOutput output,
            @Nullable BoundedCapture stdout,
            @Nullable BoundedCapture stderr,
            @Nullable SudoDialog sudo,
            OutputStream errors,
            CommandWatchdog watchdog) {
        this.watchdog = watchdog;
        this.session = session;
        this.command = command;
        this.channel = channel;
        this.output = output;
        this.stdout = stdout;
        this.stderr = stderr;
        this.sudo = sudo;
        this.errors = errors;
    }

    static RemoteProcess start(SshSession session, RemoteCommand command) {
        return start(session, command, session.sudoPassword());
    }

    /// @param password for sudo, if the command needs it; null if sudo needs none
    static RemoteProcess start(
            SshSession session, RemoteCommand command, @Nullable Secret password) {
        return JschExecutor.call(() -> open(session, command, password));
    }

    private static RemoteProcess open(
            SshSession session, RemoteCommand command, @Nullable Secret password) {
        boolean asRoot = command.asRoot() && !session.target().isRoot();
        SudoDialog dialog = asRoot && password != null ? new SudoDialog(password) : null;
        var wrapper = Wrapper.of(command.script(), asRoot, dialog);
        RemoteCommand.Sinks sinks = command.sinks();
        BoundedCapture out = sinks == null ? new BoundedCapture(CAPTURE) : null;
        BoundedCapture err = sinks == null ? new BoundedCapture(CAPTURE) : null;
        CommandWatchdog watchdog = session.watchdog(command);
        var output =
                new MarkedOutput(
                        wrapper.mark(),
                        watchdog.watch(out == null ? sinks(sinks).stdout() : out),
                        dialog == null ? () -> {} : dialog::over);
        ChannelExec channel;
        try {
            channel = (ChannelExec) session.jsch().openChannel("exec");
        } catch (JSchException e) {
            throw session.lost("cannot start a command", e);
        }
        OutputStream sink = watchdog.watch(err == null ? sinks(sinks).stderr() : err);
        OutputStream errors = dialog == null ? sink : dialog.errors(sink);
        var process =
                new RemoteProcess(
                        session, command, channel, output, out, err, dialog, errors, watchdog);
        try {
            channel.setCommand(wrapper.commandLine());
            channel.setOutputStream(output);
            channel.setErrStream(errors, false);
            InputStream in = dialog == null ? command.stdin() : dialog.input(command.stdin());
            if (in != null) {
                channel.setInputStream(watchdog.watch(in));
            }
            // opened before connect(): JSch sends no end of file for a stream that was never set
            OutputStream stdin = in == null ? channel.getOutputStream() : null;
            channel.connect(SshSession.CHANNEL_MILLIS);
            if (stdin != null) {
                stdin.close();
            }
        } catch (JSchException | IOException e) {
            if (!process.hasEnded()) {
                throw session.lost("cannot start a command", e);
            }
        }
        return process;
    }

    /// Whether the machine has reported the command's end. JSch's `start` fails with a null pointer if a command ends
    /// while it still starts a thread for its input: then there was nothing left to start.
    private boolean hasEnded() {
        return channel.getExitStatus() >= 0 || channel.getExitSignal() != null;
    }

    private static RemoteCommand.Sinks sinks(RemoteCommand.@Nullable Sinks sinks) {
        if (sinks == null) {
            throw new BeltException.Bug("a command has neither sinks nor captures");
        }
        return sinks;
    }

    /// Waits for the command's end.
    ///
    /// @throws BeltException.OperationFailed after the time-out; the command was killed
    /// @throws BeltException.Unreachable if the connection broke: the command's result is unknown
    /// @throws BeltException.Refused if sudo denied the command
    /// @throws InterruptedException if the caller was interrupted; the command was killed
    public ExecResult await() throws InterruptedException {
        try {
            while (!output.awaitEnd(CommandWatchdog.LOOK.toMillis())
                    || !Deadline.in(CommandWatchdog.LOOK).await(POLL, channel::isClosed)) {
                watchdog.check();
            }
        } catch (BeltException | InterruptedException e) {
            end();
            throw e;
        }
        return result();
    }

    private ExecResult result() {
        String signal = channel.getExitSignal();
        int status = channel.getExitStatus();
        channel.disconnect();
        if (status < 0 && signal == null) {
            throw session.lost("the connection broke while a command ran", null);
        }
        closeErrors();
        String said = stderr == null ? "" : stderr.text();
        if (command.asRoot() && !output.started() && status != 0) {
            boolean rejected = sudo != null && sudo.isRejected();
            throw rejected ? session.sudoPasswordRejected() : session.sudoRefused(said);
        }
        String printed = stdout == null ? "" : output.started() ? stdout.text() : output.preface();
        int code = status >= 0 ? status : 128 + SIGNALS.getOrDefault(signal, 0);
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        return new ExecResult(code, signal, printed, said, took);
    }

    private void closeErrors() {
        try {
            errors.close();
        } catch (IOException e) {
            session.logger().debug("{}: the receiver of errors failed", session.target().node(), e);
        }
    }

    /// Sends a signal to the command's whole process group.
    ///
    /// @param name without SIG, for example `HUP`
    public void signal(String name) throws InterruptedException {
        OptionalLong pid = output.pid(CLOSE_WAIT.toMillis());
        if (pid.isPresent()) {
            String script = Wrapper.signal(pid.getAsLong(), name.toUpperCase(Locale.ROOT));
            session.runBeside(command.asRoot(), script);
        }
    }

    /// Ends the command if it still runs, first by SIGTERM, after two seconds by force.
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted(); // ending it is worth a short wait even then
        try {
            end();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void end() throws InterruptedException {
        try {
            if (!channel.isClosed() && session.isConnected()) {
                OptionalLong pid = output.pid(1_000);
                if (pid.isPresent()) {
                    session.runBeside(command.asRoot(), Wrapper.end(pid.getAsLong()));
                }
            }
        } catch (BeltException e) {
            session.logger().warn("{}: {}", session.target().node(), e.getMessage());
        } finally {
            channel.disconnect();
        }
    }

    /// The command line around a script.
    ///
    /// @param mark the prefix of the first output line
    /// @param commandLine for the account's login shell, whichever it is
    private record Wrapper(String mark, String commandLine) {
        /// @param dialog answers sudo's question; null if it must not ask
        static Wrapper of(String script, boolean sudo, @Nullable SudoDialog dialog) {
            String mark = "belt-pid:" + belt.core.RandomId.next() + ":";
            String inner = "echo " + mark + "$$\n" + script;
            var words = new java.util.ArrayList<String>(List.of("exec"));
            if (dialog != null) {
                // -k: with a remembered password sudo would not ask, and a wrong one would pass
                words.addAll(List.of("sudo", "-k", "-S", "-p", dialog.question(), "--"));
            } else if (sudo) {
                words.addAll(List.of("sudo", "-n", "--"));
            }
            words.addAll(List.of("/bin/sh", "-c", inner));
            return new Wrapper(mark, ShellWords.join(words));
        }

        /// sshd starts a command without a terminal in its own session, so in its own process group; so does sudo in
        /// its own terminal. `kill -NAME -GROUP` without `--` is the only form that dash, bash and busybox all support.
        /// A zombie counts as ended.
        static String end(long pid) {
            return group(pid)
                    + "kill -TERM -$g 2>/dev/null\n"
                    + "i=0\n"
                    + "while [ $i -lt 20 ]; do\n"
                    + "  case \"$(sed 's/.*) //' /proc/$p/stat 2>/dev/null)\" in ''|Z*) break;; esac\n"
                    + "  sleep 0.1; i=$((i+1))\n"
                    + "done\n"
                    + "kill -KILL -$g 2>/dev/null\n"
                    + "exit 0";
        }

        static String signal(long pid, String name) {
            return group(pid) + "kill -" + name + " -$g";
        }

        private static String group(long pid) {
            return "p="
                    + pid
                    + "\ng=$(sed 's/.*) //' /proc/$p/stat 2>/dev/null | cut -d' ' -f3)\n"
                    + "g=${g:-$p}\n" // the group's leader has ended, but its number remains valid
                    + "[ $g -gt 1 ] || exit 0\n";
        }
    }
}
