package belt.operations.up;

import belt.operations.applications.relocation.Relocation;
import java.util.Optional;

/// What the steps of `up` put at risk in a cluster that exists.
///
/// @param relocation what becomes of tasks and their data
/// @param quorumLoss the warning about managers that are demoted or removed
public record UpRisks(Relocation relocation, Optional<String> quorumLoss) {
    static final UpRisks NONE = new UpRisks(Relocation.NONE, Optional.empty());
}
