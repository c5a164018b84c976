package belt.model.setting;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A setting that is absent, valid or malformed. Requests with a malformed setting are rejected, but managers that did not know the setting
/// have stored its labels unchecked. Such a setting has no effect.
///
/// @param error why it is malformed
public record Parsed<T>(@Nullable T value, @Nullable String error) {
    public static <T> Parsed<T> absent() {
        return new Parsed<>(null, null);
    }

    /// Whether it is valid or malformed.
    public boolean isGiven() {
        return value != null || error != null;
    }

    /// Empty if it is absent or malformed.
    public Optional<T> find() {
        return Optional.ofNullable(value);
    }

    /// Empty if it is absent.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public Optional<T> checked() {
        if (error != null) {
            throw new IllegalArgumentException(error);
        }
        return find();
    }
}
