package belt.cli.term;

/// Signals for a command that runs in this process.
public final class Signal {
    private static final int INT = 2;

    private Signal() {}

    /// One Ctrl-C. A second one would end the process.
    public static void ctrlC(Interrupts interrupts) {
        interrupts.arrived(INT);
    }
}
