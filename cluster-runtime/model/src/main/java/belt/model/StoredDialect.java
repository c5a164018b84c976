package belt.model;

import org.jspecify.annotations.Nullable;

/// The migration of specs without a dialect. Version 0.3.0 stored none, and set `keep-unhealthy` on exactly the services of Compose
/// projects. It runs whenever a spec is decoded, because managers compare specs when they apply the log, and must agree on the result.
final class StoredDialect {
    private StoredDialect() {}

    /// The value that a spec stores; null for the default.
    ///
    /// @param declared null if the spec's source has no dialect
    static @Nullable Dialect of(@Nullable Dialect declared, ContainerSpec container) {
        if (TaskOption.KEEP_UNHEALTHY.isSet(container)) {
            return declared == null ? Dialect.COMPOSE : declared;
        }
        return declared == Dialect.STACK ? null : declared;
    }
}
