package belt.operations.workspace.invocation;

/// Where an operation's messages go. Results are no messages: operations return them.
public interface Reporter {
    /// Prints nothing.
    Reporter SILENT =
            new Reporter() {
                @Override
                public void say(String text) {}

                @Override
                public void warn(String text) {}

                @Override
                public void warnOnce(String text) {}

                @Override
                public void detail(String text) {}
            };

    /// Prints a message, unless the operator wants silence.
    void say(String text);

    /// Prints a warning, even if the operator wants silence.
    void warn(String text);

    /// The same, once a run.
    void warnOnce(String text);

    /// Prints what was left undone, with the command that does it. The work continues, but the command cannot succeed.
    ///
    /// @param part names the work, for {@link #finished}
    default void unfinished(String part, String text) {
        warn(text);
    }

    /// Tells that a part is done, even if an earlier attempt has failed.
    default void finished(String part) {}

    /// Prints a detail for troubleshooting.
    void detail(String text);
}
