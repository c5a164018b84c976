package belt.operations.up;

import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the steps of `up` put at risk in a cluster that exists.
///
/// @param forecast has the changes of nodes; null if no manager has answered
/// @param unseen what is said about tasks and their data in that case
/// @param quorumLoss the warning about managers that are demoted or removed
public record UpRisks(@Nullable Forecast forecast, Relocation unseen, Optional<String> quorumLoss) {
    static final UpRisks NONE = new UpRisks(null, Relocation.NONE, Optional.empty());
}
