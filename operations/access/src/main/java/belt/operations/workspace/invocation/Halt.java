package belt.operations.workspace.invocation;

import belt.core.StopRequest;

/// A reason of belt's own to end a command after the step in hand, as Ctrl-C does. Thread-safe.
public final class Halt implements Connections.Kept, StopRequest {
    private volatile boolean wanted;
    private volatile boolean noticed;

    private Halt() {}

    /// That of a command.
    public static Halt of(Connections connections) {
        return connections.of(Halt.class, Halt.class, Halt::new);
    }

    public void request() {
        wanted = true;
    }

    @Override
    public boolean requested() {
        boolean now = wanted;
        if (now) {
            noticed = true;
        }
        return now;
    }

    /// Whether some work was cut short by it.
    public boolean wasNoticed() {
        return noticed;
    }

    @Override
    public void end() {
        wanted = false;
        noticed = false;
    }
}
