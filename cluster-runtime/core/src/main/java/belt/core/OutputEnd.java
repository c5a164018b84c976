package belt.core;

/// How beltd confirms the end of a process's output. In Docker's protocol, the end of an attached stream looks like a lost connection.
public final class OutputEnd {
    /// A client sends this header to ask for the confirmation. A node that supports it repeats the header in its response.
    public static final String HEADER = "x-belt-confirm-end";

    /// The stream number of the frame that follows the output. Docker uses 0 to 3. The frame is empty, or has an exit code of four bytes.
    public static final byte STREAM = 127;

    private OutputEnd() {}
}
