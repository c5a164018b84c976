package belt.agent.session;

import belt.api.SessionMessage.ManagerAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Chooses the manager to try next: the last known leader or the one named by a redirect, else all in random order. Each
/// round includes only one of those that did not respond last time, so that a node soon reaches a live manager, however
/// many are down. Not thread-safe.
final class ManagerList {
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_DOUBLINGS = 3;

    private final RandomGenerator random;

    // since the last session
    private final Map<ManagerAddress, Integer> timeouts = new HashMap<>();
    private final Set<ManagerAddress> failures = new HashSet<>();

    private final Deque<ManagerAddress> round = new ArrayDeque<>();

    /// Managers that did not respond at the last attempt, the next to try first.
    private final Deque<ManagerAddress> silent = new ArrayDeque<>();

    private List<ManagerAddress> all;
    private @Nullable ManagerAddress preferred;

    ManagerList(List<ManagerAddress> all, RandomGenerator random) {
        this.all = List.copyOf(all);
        this.random = random;
        all.stream().findFirst().ifPresent(round::add);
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
        preferred = manager;
    }

    boolean isPreferred(ManagerAddress manager) {
        return manager.equals(preferred);
    }

    void answered(ManagerAddress manager) {
        failures.remove(manager);
        silent.remove(manager);
    }

    /// How long to wait for a session with this manager. If thousands of nodes queue for a handshake and all give up
    /// before their turn, none ever gets one. So it doubles for as long as the others name this one as
    /// their leader or all are that slow, and is short while another manager is more promising.
    Duration timeout(ManagerAddress manager) {
        int timedOut = timeouts.getOrDefault(manager, 0);
        if (isPreferred(manager) || all.size() == 1 || timeouts.keySet().containsAll(all)) {
            return MIN_TIMEOUT.multipliedBy(2L << Math.min(timedOut, MAX_DOUBLINGS));
        }
        return MIN_TIMEOUT.multipliedBy(timedOut > 0 && anyAnswers() ? 1 : 2);
    }

    void timedOut(ManagerAddress manager) {
        timeouts.merge(manager, 1, Integer::sum);
    }

    /// A session has begun: managers that failed may be back before the next one.
    void welcomed() {
        preferred = null;
        failures.clear();
        timeouts.clear();
    }

    void failed(ManagerAddress manager) {
        silent.remove(manager);
        silent.addLast(manager);
        failures.add(manager);
        preferred = null;
    }

    /// Whether the last attempt at this manager since the last session failed, and none has timed out.
    boolean refused(ManagerAddress manager) {
        return failures.contains(manager) && !timeouts.containsKey(manager);
    }

    /// Whether one responded at the last attempt, or was not tried yet.
    private boolean anyAnswers() {
        return !silent.containsAll(all);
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
