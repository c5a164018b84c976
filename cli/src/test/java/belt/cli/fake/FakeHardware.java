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

    /// Carries a change out, before the provider records it.
    ///
    /// @param verb `start`, `stop` or `resize`
    default void change(String verb, String machine) {}
}
