package belt.cli.fake;

import belt.provider.MachineBuilder;

/// What is behind the machines of a {@link FakeType}; by default nothing.
public interface FakeHardware {
    /// Adds how a machine is reached.
    default void describe(MachineBuilder machine) {}

    /// Whether a stopped machine can get another size.
    default boolean resizes() {
        return false;
    }

    /// The first three bytes of the machines' addresses.
    default String addresses() {
        return "127.99.0.";
    }

    /// Whether a new machine runs its user data.
    default boolean readsUserData() {
        return false;
    }

    /// Boots a new machine, before the provider records it.
    default void boot(String machine, String userData) {}

    /// Ends a machine, before the provider forgets it.
    default void destroy(String machine) {}

    /// Carries a change out, before the provider records it.
    ///
    /// @param verb `start`, `stop` or `resize`
    default void change(String verb, String machine) {}
}
