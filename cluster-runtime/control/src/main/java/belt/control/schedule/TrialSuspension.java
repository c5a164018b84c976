package belt.control.schedule;

import belt.model.ClusterRestore;
import belt.model.Service;
import belt.store.Change;
import belt.store.View;
import org.jspecify.annotations.Nullable;

/// Tracks what a trial restore suspends, for one control loop that watches {@link Change.OfResource}.
public final class TrialSuspension {
    private @Nullable ClusterRestore restore;

    public void open(View view) {
        restore = view.restore().orElse(null);
    }

    /// @return whether the loop must reconsider all services
    public boolean observe(Change change) {
        if (change instanceof Change.OfResource(_, var after)
                && after != null
                && after.kind().equals(ClusterRestore.KIND.name())) {
            restore = ClusterRestore.KIND.decode(after);
            return true;
        }
        return false;
    }

    public boolean suspendsTasks(Service service) {
        return restore != null && restore.suspendsTasks(service);
    }

    boolean suspendsSchedule(Service service) {
        return restore != null && restore.suspendsSchedule(service);
    }
}
