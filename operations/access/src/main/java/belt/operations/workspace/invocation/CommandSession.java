package belt.operations.workspace.invocation;

import belt.core.StopRequest;
import belt.operations.workspace.state.Access;
import belt.provider.Selection;
import java.util.List;

/// An {@link Invocation} as a command line gives it.
public record CommandSession(
        Environment environment,
        Reporter out,
        Prompt prompt,
        StopRequest interrupts,
        Access access,
        Limits limits,
        Selection selection,
        boolean strictHostKeys,
        List<String> command,
        Connections connections)
        implements Invocation {
    public CommandSession {
        command = List.copyOf(command);
    }

    static CommandSession like(Invocation other, Environment environment, Reporter out) {
        return new CommandSession(
                environment,
                out,
                other.prompt(),
                other.interrupts(),
                other.access(),
                other.limits(),
                other.selection(),
                other.strictHostKeys(),
                other.command(),
                other.connections());
    }
}
