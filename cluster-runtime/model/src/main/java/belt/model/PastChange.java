package belt.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A change of the cluster that somebody asked for.
///
/// @param number rises by one with each of them; 0 before it is stored
/// @param at leader's clock
/// @param author who asked for it
/// @param command the command line, or the request if the client did not tell one
/// @param edit what was changed
/// @param deployment the deployment that it is part of; null if none
public record PastChange(
        long number,
        Instant at,
        String author,
        String command,
        Edit edit,
        @Nullable Deployment deployment) {
    public PastChange stored(long newNumber, Instant now) {
        return new PastChange(newNumber, now, author, command, edit, deployment);
    }
}
