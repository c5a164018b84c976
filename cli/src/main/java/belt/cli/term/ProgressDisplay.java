package belt.cli.term;

import belt.operations.Progress;

/// Chooses how progress is shown.
public final class ProgressDisplay {
    private ProgressDisplay() {}

    /// The display for a stream.
    ///
    /// @param kind `auto`, `tty`, `plain`, `json` or `off`
    /// @param verbosity negative for `-q`, else the number of `-v`
    /// @param operation what is being done, for the JSON events
    public static Progress of(
            Io io, String kind, int verbosity, boolean colours, String operation) {
        String chosen = kind.equals("auto") ? automatic(io, verbosity < 0) : kind;
        return switch (chosen) {
            case "tty" -> new LiveProgress(io, colours, verbosity > 0);
            case "plain" -> new PlainProgress(io, verbosity > 0);
            case "json" -> new JsonProgress(io, operation);
            default -> Progress.NONE;
        };
    }

    private static String automatic(Io io, boolean quiet) {
        if (quiet) {
            return "off";
        }
        boolean dumb = io.variable("TERM").filter("dumb"::equals).isPresent();
        boolean live = io.terminals().err() && !dumb && io.variable("CI").isEmpty();
        return live ? "tty" : "plain";
    }
}
