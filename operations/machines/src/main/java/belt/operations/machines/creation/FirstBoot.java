package belt.operations.machines.creation;

import belt.provider.Batch;

/// Completes the first-boot user data of a call's machines, right before the call. Completing the same call again,
/// after a crash, gives the same bytes: providers compare repeated calls.
@FunctionalInterface
public interface FirstBoot {
    /// @param call about to be made
    /// @return the same call with its whole user data
    /// @throws belt.core.BeltException if that cannot be prepared: nothing was requested from the provider
    Batch complete(Batch call) throws InterruptedException;

    /// The public SSH host key that the call's machines have by their user data; empty if they make their own.
    ///
    /// @param whole what {@link #complete} returned
    default String hostKey(Batch whole) {
        return "";
    }

    /// Leaves the user data as the operator wrote it.
    static FirstBoot asWritten() {
        return call -> call;
    }
}
