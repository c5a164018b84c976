package belt.api;

import belt.model.NodeBuild;
import belt.model.upgrade.Bundle;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The upgrade of a worker's beltd.
public sealed interface UpgradeMessage extends Message {

    /// @param upgrade the name of the upgrade
    /// @param restart whether to switch to the bundle, or only to stage it
    /// @param timeout how long the new daemon may take to reconnect
    /// @param peers the addresses of workers that probably have the archive
    record Install(
            String upgrade, Bundle bundle, boolean restart, Duration timeout, List<String> peers) {
        public Install {
            peers = List.copyOf(peers);
        }
    }

    /// ↓ Replaces the node's orders. Sent at the start of a session, and whenever they change.
    ///
    /// @param install null if there is nothing to install; a node in a trial then returns to its previous version
    /// @param keep the bundles that a manager serves
    record Orders(@Nullable Install install, List<Bundle> keep) implements UpgradeMessage {
        public Orders {
            keep = List.copyOf(keep);
        }
    }

    /// ↑ Replaces the build in the node's description.
    record Report(NodeBuild build) implements UpgradeMessage {}
}
