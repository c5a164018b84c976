package belt.operations.applications.bind;

import java.util.Locale;

/// What the source of a bind mount is; the values of `x-belt.bind`.
public enum BindKind {
    /// Belongs to the project, whose changes replace those of containers.
    FILES,
    /// Belongs to the containers after it has been seeded.
    DATA,
    /// A path on the node.
    HOST;

    public static BindKind parse(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
