package belt.core.json;

import org.jspecify.annotations.Nullable;

/// How a {@link JsonObject} treats a document whose types must be right, such as a request.
@FunctionalInterface
public interface JsonRules {
    /// What a reader asked for. `TEXTS` is an element of a list of strings.
    enum Type {
        TEXT,
        TEXTS,
        INTEGER,
        NUMBER,
        FLAG,
        OBJECT,
        LIST
    }

    /// Called for a value of another type. If it returns, the value reads as empty.
    ///
    /// @param place such as `machines[3].name`
    /// @param found null only for an element of a list or map: a member that is `null` counts as absent
    void mismatch(String place, Type expected, @Nullable Object found);

    /// Whether a name that is missing is looked up again regardless of case.
    default boolean ignoresCase() {
        return false;
    }
}
