package belt.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Identifies one deployment or rollback of a stack. The history stores it with each of its changes.
///
/// @param id random
/// @param revision of the release that it deploys or restores; not part of {@link #text}
public record Deployment(String stack, String id, boolean rollback, Revision revision) {
    /// The request header that carries {@link #text}.
    public static final String HEADER = "X-Belt-Deployment";

    /// The kind of the history's entry that marks a deployment as failed.
    public static final String FAILURE = "deployment-failure";

    private static final Pattern TEXT =
            Pattern.compile("(deploy|rollback) ([a-zA-Z0-9_.-]{1,200}) ([a-z0-9]{1,40})");

    public Deployment(String stack, String id, boolean rollback) {
        this(stack, id, rollback, Revision.NONE);
    }

    /// Reads {@link #text}; empty for anything else.
    public static Optional<Deployment> find(String text) {
        Matcher words = TEXT.matcher(text);
        return words.matches()
                ? Optional.of(
                        new Deployment(
                                words.group(2), words.group(3), words.group(1).equals("rollback")))
                : Optional.empty();
    }

    public String text() {
        return (rollback ? "rollback " : "deploy ") + stack + " " + id;
    }
}
