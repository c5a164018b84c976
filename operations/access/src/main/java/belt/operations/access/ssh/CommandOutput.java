package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What a command on a machine came to.
///
/// @param exitCode 0 to 255; 128 plus the signal's number if a signal ended it; {@link #UNFINISHED} if it is not known
/// @param signal the signal's name without SIG; null if it exited by itself
public record CommandOutput(
        int exitCode, @Nullable String signal, OutputCapture stdout, OutputCapture stderr) {
    /// The command took too long, or the connection broke.
    public static final int UNFINISHED = -1;

    /// Two machines with the same one did the same.
    ///
    /// @param exitCode as above
    /// @param stdout its checksum
    /// @param stderr its checksum
    public record Key(int exitCode, String stdout, String stderr) {}

    /// Runs a command to its end.
    ///
    /// @param limit how many bytes of each stream are kept
    /// @param unfinished receives what it printed if it did not run to its end, before the exception
    /// @throws BeltException if it could not be run, or took too long
    public static CommandOutput of(
            SshSession session,
            RemoteCommand command,
            int limit,
            Consumer<CommandOutput> unfinished)
            throws InterruptedException {
        var stdout = new OutputCapture(limit);
        var stderr = new OutputCapture(limit);
        try {
            ExecResult result = session.run(command.writing(stdout, stderr));
            return new CommandOutput(result.exitCode(), result.signal(), stdout, stderr);
        } catch (BeltException e) {
            if (stdout.total() + stderr.total() > 0) {
                unfinished.accept(new CommandOutput(UNFINISHED, null, stdout, stderr));
            }
            throw e;
        }
    }

    public Key key() {
        return new Key(exitCode, stdout.checksum(), stderr.checksum());
    }
}
