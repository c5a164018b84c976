package belt.provision.ssh;

import belt.core.ShellWords;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A command for a machine's POSIX shell. Its text shows in the machine's process list: secrets go through `stdin`.
///
/// @param script the script for `/bin/sh -c`
/// @param asRoot whether to use sudo if the account is not root
/// @param purpose for messages, an infinitive without "to"; may be empty
/// @param limit when the command is killed and counts as failed
/// @param stdin its input; null for none
/// @param sinks receive its output while it runs; null to collect it
public record RemoteCommand(
        String script,
        boolean asRoot,
        String purpose,
        Limit limit,
        @Nullable InputStream stdin,
        @Nullable Sinks sinks) {
    /// @param time how long the command may take if that is fixed; else how long it may be silent whatever the {@link Patience}
    /// @param fixed whether the time ends also a command that makes progress
    public record Limit(Duration time, boolean fixed) {}

    /// Receivers of a command's output. They are called on the session's only reading thread: a receiver that blocks
    /// delays everything else on that session. They are flushed, never closed.
    public record Sinks(OutputStream stdout, OutputStream stderr) {}

    /// Runs as the login account, without input, for as long as it makes progress: see {@link Patience}.
    public static RemoteCommand of(String script) {
        return new RemoteCommand(
                script, false, "", new Limit(Patience.MIN_TIMEOUT, false), null, null);
    }

    /// The words are quoted for the shell.
    public static RemoteCommand of(List<String> words) {
        return of(ShellWords.join(words));
    }

    public RemoteCommand root() {
        return new RemoteCommand(script, true, purpose, limit, stdin, sinks);
    }

    /// Names what the operator waits for.
    public RemoteCommand to(String what) {
        return new RemoteCommand(script, asRoot, what, limit, stdin, sinks);
    }

    /// With a fixed limit: one that the operator has set, or for an answer that belt can do without.
    public RemoteCommand within(Duration time) {
        return new RemoteCommand(script, asRoot, purpose, new Limit(time, true), stdin, sinks);
    }

    /// For work that may be silent this long on a healthy machine.
    public RemoteCommand allowing(Duration silence) {
        return new RemoteCommand(script, asRoot, purpose, new Limit(silence, false), stdin, sinks);
    }

    /// The stream is read to its end and closed.
    public RemoteCommand reading(InputStream in) {
        return new RemoteCommand(script, asRoot, purpose, limit, in, sinks);
    }

    public RemoteCommand writing(OutputStream stdout, OutputStream stderr) {
        return new RemoteCommand(script, asRoot, purpose, limit, stdin, new Sinks(stdout, stderr));
    }
}
