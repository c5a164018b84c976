package belt.agent.session;

import belt.api.Message.ManagerAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Chooses the manager to try next: the one named by a redirect, else all in random order. Each round includes only one
/// of those that did not respond last time, so that a node soon reaches a live manager, however many are down. Not
/// thread-safe.
final class ManagerList {
    private final RandomGenerator random;
    private final Deque<ManagerAddress> round = new ArrayDeque<>();

    /// Managers that did not respond at the last attempt, the next to try first.
    private final Deque<ManagerAddress> silent = new ArrayDeque<>();

    private List<ManagerAddress> all;

    ManagerList(List<ManagerAddress> all, RandomGenerator random) {
        this.all = List.copyOf(all);
        this.random = random;
    }

    List<ManagerAddress> all() {
        return all;
    }

    /// @return whether the list changed; an empty list is ignored
    boolean replace(List<ManagerAddress> managers) {
        if (managers.isEmpty() || managers.equals(all)) {
            return false;
        }
        all = List.copyOf(managers);
        silent.retainAll(all);
        round.clear();
        return true;
    }

    /// Tries this manager next.
    void prefer(ManagerAddress manager) {
        round.addFirst(manager);
    }

    void answered(ManagerAddress manager) {
        silent.remove(manager);
    }

    void failed(ManagerAddress manager) {
        silent.remove(manager);
        silent.addLast(manager);
    }

    Optional<ManagerAddress> next() {
        if (round.isEmpty()) {
            var shuffled = new ArrayList<>(all);
            shuffled.removeAll(silent);
            Collections.shuffle(shuffled, java.util.Random.from(random));
            round.addAll(shuffled);
            if (!silent.isEmpty()) {
                round.addLast(silent.getFirst());
            }
        }
        return Optional.ofNullable(round.pollFirst());
    }
}
