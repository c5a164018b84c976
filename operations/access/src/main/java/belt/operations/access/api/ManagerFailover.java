package belt.operations.access.api;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.operations.access.api.Apis.Reached;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Provides manager clients that survive a demotion or a leader election. Any thread may call it: its only state is one volatile reference.
final class ManagerFailover {
    private final ManagerChoice choice;
    private final Polling polling;
    private volatile @Nullable ClusterClient recent;

    ManagerFailover(ManagerChoice choice, Polling polling) {
        this.choice = choice;
        this.polling = polling;
    }

    Reached manager() throws InterruptedException {
        recent = null;
        Reached found = choice.searchManager();
        ClusterClient client = withFallback(found, List.of());
        if (found.decides()) {
            recent = client;
        }
        return new Reached(found.machine(), client, found.standing());
    }

    ClusterClient recentManager() throws InterruptedException {
        ClusterClient known = recent;
        return known != null && known.hasJustResponded() ? known : manager().client();
    }

    void changeThroughElections(String what, Consumer<ClusterClient> change)
            throws InterruptedException {
        try {
            change.accept(manager().client());
        } catch (BeltException.Unreachable e) {
            if (e.code() != ClientProblem.NO_LEADER) {
                throw e;
            }
            polling.require(
                    what,
                    CoreProblem.DEADLINE,
                    () -> {
                        change.accept(manager().client());
                        return true;
                    });
        }
    }

    /// @param refused the names of the machines that have already refused the request
    private ClusterClient withFallback(Reached manager, List<String> refused) {
        var asked = new ArrayList<>(refused);
        asked.add(manager.machine().name());
        return manager.client().orElse(() -> nextManager(asked));
    }

    /// A node that was just demoted can still report that it is a manager, so the other machines are preferred.
    private ClusterClient nextManager(List<String> refused) {
        try {
            Optional<Reached> other = choice.findOtherManager(refused);
            return withFallback(other.isPresent() ? other.get() : choice.searchManager(), refused);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BeltException.OperationFailed(
                    CoreProblem.INTERRUPTED, "interrupted while looking for a manager", e);
        }
    }
}
