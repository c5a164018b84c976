package belt.model;

import java.util.regex.Pattern;

/// The state of the Git checkout from which a stack was deployed.
///
/// @param commit the full hash; empty outside a repository
public record Revision(String commit, Tree tree) {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");
    private static final int SHORT_HASH = 7;

    public static final Revision NONE = new Revision("", Tree.UNCHECKED);

    /// Whether the files were those of the commit.
    public enum Tree {
        /// Git was not available, or too slow.
        UNCHECKED,
        CLEAN,
        DIRTY
    }

    public Revision {
        if (!commit.isEmpty() && !isHash(commit)) {
            throw new IllegalArgumentException("a commit must be a full hash");
        }
    }

    public static boolean isHash(String text) {
        return HASH.matcher(text).matches();
    }

    /// `3f2a1c9` or `3f2a1c9-dirty`; empty without a commit.
    public String text() {
        return commit.isEmpty()
                ? ""
                : commit.substring(0, SHORT_HASH)
                        + switch (tree) {
                            case CLEAN -> "";
                            case DIRTY -> "-dirty";
                            case UNCHECKED -> "-unchecked";
                        };
    }
}
