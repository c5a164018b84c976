package belt.operations.machines.creation;

import belt.core.StopRequest;
import belt.operations.Progress;
import belt.provider.MachineProvider;
import belt.provider.Surroundings;
import java.time.Duration;
import java.time.Instant;

/// What a creation and its rollback need.
///
/// @param provider where machines come from
/// @param ledger where everything is recorded
/// @param around clock and waiting
/// @param progress shows how far each machine is
/// @param stop checked between two calls
/// @param parallel how many calls at once at most
/// @param timeout how long to wait until machines are active
public record CreationContext(
        MachineProvider provider,
        Ledger ledger,
        Surroundings around,
        Progress progress,
        StopRequest stop,
        int parallel,
        Duration timeout) {
    /// How long a provider's listings may lag behind, and a call whose reply was lost may still take effect. Only after
    /// that long does a machine that is not listed count as missing. An estimate: the vendors promise no figure;
    /// seconds are usual.
    static final Duration SETTLED = Duration.ofSeconds(30);

    /// The polling interval. One listing serves all machines.
    static final Duration POLL = Duration.ofSeconds(5);

    Instant now() {
        return around.clock().instant();
    }

    void pause(String why) throws InterruptedException {
        around.waiting().pause(POLL, why);
    }

    /// Whether what happened then shows in listings by now.
    boolean settledSince(Instant then) {
        return then.equals(Instant.MIN) || !now().isBefore(then.plus(SETTLED));
    }
}
