package belt.control.scheduler;

import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The requirements of all specs that have tasks, each kept while a task uses it.
final class Needs {
    private final Eligibility.Sets sets;
    private final Function<Need.Key, Optional<ServiceSpec>> specs;
    private final Predicate<ServiceSpec> isEncrypted;
    private final Map<Need.Key, Need> needs = new HashMap<>();
    private final Map<ServiceId, Counted> counted = new HashMap<>();
    private final Map<Need.Key, Failures> failures = new HashMap<>();
    private Instant nextExpiry = Instant.MIN;

    private static final class Counted {
        final NodeCounts counts = new NodeCounts();
        int users;
    }

    /// @param specs looks up specs
    /// @param isEncrypted whether one of a spec's networks is encrypted, which never changes
    Needs(
            Eligibility.Sets sets,
            Function<Need.Key, Optional<ServiceSpec>> specs,
            Predicate<ServiceSpec> isEncrypted) {
        this.sets = sets;
        this.specs = specs;
        this.isEncrypted = isEncrypted;
    }

    static Need.Key key(Task task) {
        return new Need.Key(task.serviceId(), task.specVersion());
    }

    Collection<Need> all() {
        return Collections.unmodifiableCollection(needs.values());
    }

    @Nullable Need find(Task task) {
        return needs.get(key(task));
    }

    /// Adds one task; null if the spec was removed, and the task with it.
    @Nullable Need acquire(Task task) {
        return acquire(key(task));
    }

    @Nullable Need acquire(Need.Key key) {
        Need need = needs.get(key);
        if (need == null) {
            Optional<ServiceSpec> spec = specs.apply(key);
            if (spec.isEmpty()) {
                return null;
            }
            Counted shared = counted.computeIfAbsent(key.service(), _ -> new Counted());
            shared.users++;
            need =
                    new Need(
                            key,
                            spec.get(),
                            isEncrypted.test(spec.get()),
                            sets,
                            shared.counts,
                            failures.computeIfAbsent(key, _ -> new Failures(spec.get())));
            needs.put(key, need);
        }
        need.users++;
        return need;
    }

    /// Removes one task.
    void release(Need need) {
        if (--need.users > 0) {
            return;
        }
        needs.remove(need.key);
        sets.release(need.eligibility);
        Counted shared = counted.get(need.key.service());
        if (shared != null && --shared.users == 0) {
            counted.remove(need.key.service());
        }
    }

    /// Null if the task's spec was removed.
    @Nullable Failures findFailures(Task task) {
        return failures.computeIfAbsent(
                key(task), key -> specs.apply(key).map(Failures::new).orElse(null));
    }

    /// Occasionally drops the expired failures of specs without tasks.
    void expireFailures(Instant now) {
        if (now.isAfter(nextExpiry)) {
            nextExpiry = now.plus(Failures.WINDOW);
            failures.entrySet()
                    .removeIf(each ->
                            !needs.containsKey(each.getKey()) && each.getValue().isExpired(now));
        }
    }

    /// Drops the counts of a removed node, as its index may be reused.
    void nodeRemoved(int index) {
        counted.values().forEach(each -> each.counts.clear(index));
        failures.values().forEach(each -> each.forget(index));
    }
}
