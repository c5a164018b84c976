package belt.model.upgrade;

import belt.model.NodeId;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Asks the leader for a {@link WorkerUpgrade}.
///
/// @param name chosen by the client, so that a repeated request starts no second upgrade
/// @param bundles one for each architecture; a manager must have their archives
/// @param nodes empty for all workers, including those that return or join later
/// @param timeout how long a new daemon may take to reconnect
public record UpgradeRequest(
        String name, List<Bundle> bundles, List<NodeId> nodes, WavePace pace, Duration timeout) {

    /// The selection has to fit in an entry of the log.
    public static final int MAX_NODES = 10_000;

    private static final int MAX_BUNDLES = 4;

    /// The nodes of an upgrade that is not for all workers. They are stored apart, because the upgrade is rewritten at every step.
    public record Selection(List<NodeId> nodes) {

        public static final ResourceType<Selection> KIND =
                new ResourceType<>("upgrade-selection", Selection.class, ResourceAccess.INTERNAL);

        public Selection {
            nodes = List.copyOf(nodes);
        }
    }

    public UpgradeRequest {
        bundles = List.copyOf(bundles);
        nodes = List.copyOf(nodes);
    }

    public static boolean isName(String text) {
        return text.matches("[a-z0-9]{1,25}");
    }

    /// Why it is invalid; empty if it is valid.
    public Optional<String> findFault() {
        if (!isName(name)) {
            return Optional.of("invalid upgrade name '" + name + "'");
        }
        if (bundles.isEmpty()
                || bundles.size() > MAX_BUNDLES
                || bundles.stream().map(Bundle::architecture).distinct().count() < bundles.size()) {
            return Optional.of(
                    "an upgrade takes one bundle for each of 1 to "
                            + MAX_BUNDLES
                            + " architectures");
        }
        if (nodes.size() > MAX_NODES) {
            return Optional.of(
                    "an upgrade names at most " + MAX_NODES + " nodes, not " + nodes.size());
        }
        if (pace.canary() < 0 || pace.largest() < 1 || pace.tolerated() < 0) {
            return Optional.of("invalid pace " + pace);
        }
        if (timeout.isNegative() || timeout.toDays() > 365) {
            return Optional.of("invalid upgrade timeout " + timeout);
        }
        return bundles.stream().flatMap(each -> each.findFault().stream()).findFirst();
    }
}
