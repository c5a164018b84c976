package belt.operations.machines.creation;

import belt.core.BeltException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Why machines were not made in this run, in the provider's words. Written from several threads.
final class CreationErrors {
    private final Map<String, BeltException> byName = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable BeltException> hopeless = new AtomicReference<>();

    void add(List<String> names, BeltException problem) {
        names.forEach(name -> byName.put(name, problem));
    }

    /// Removes the error of a machine that exists after all.
    void clear(String name) {
        byName.remove(name);
    }

    /// Records an error that every further call would get.
    void giveUp(BeltException problem) {
        hopeless.set(problem);
    }

    boolean isHopeless() {
        return hopeless.get() != null;
    }

    /// Why a machine does not exist.
    BeltException of(Item item) {
        Item.Failure failure = item.failure();
        return Optional.ofNullable(byName.get(item.name()))
                .or(() -> Optional.ofNullable(hopeless.get()))
                .orElseGet(() ->
                        new BeltException.OperationFailed(
                                        CreationProblem.NOT_MADE,
                                        item.name()
                                                + " was not created"
                                                + (failure == null ? "" : ": " + failure.reason()))
                                .withRemedy("belt resume"));
    }
}
