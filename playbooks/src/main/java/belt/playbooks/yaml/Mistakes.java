package belt.playbooks.yaml;

import belt.core.BeltException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The mistakes found while a playbook is read, so that all of them can be told at once. Not thread-safe.
public final class Mistakes {

    /// By message: a file that is imported twice has its mistakes once.
    private final Map<String, BeltException> found = new LinkedHashMap<>();

    /// Reads one part; the others are read even if it is wrong.
    public void in(Runnable part) {
        try {
            part.run();
        } catch (BeltException.InvalidInput e) {
            found.putIfAbsent(String.valueOf(e.getMessage()), e);
            for (Throwable other : e.getSuppressed()) {
                if (other instanceof BeltException.InvalidInput wrong) {
                    found.putIfAbsent(String.valueOf(wrong.getMessage()), wrong);
                }
            }
        }
    }

    /// Passes them on to the `Mistakes` around: the first, with the others as suppressed ones.
    public void raise() {
        List<BeltException> all = List.copyOf(found.values());
        if (!all.isEmpty()) {
            BeltException first = all.getFirst();
            List<Throwable> known = List.of(first.getSuppressed());
            all.stream()
                    .skip(1)
                    .filter(other -> !known.contains(other))
                    .forEach(first::addSuppressed);
            throw first;
        }
    }

    public void add(BeltException mistake) {
        found.putIfAbsent(String.valueOf(mistake.getMessage()), mistake);
    }

    /// In the order in which they were found.
    public List<BeltException> list() {
        return List.copyOf(found.values());
    }

    public boolean isEmpty() {
        return found.isEmpty();
    }

    /// @throws BeltException.InvalidInput if there are any: the first, with the others as its detail
    public void check() {
        if (found.isEmpty()) {
            return;
        }
        List<String> messages = List.copyOf(found.keySet());
        BeltException first = Objects.requireNonNull(found.get(messages.getFirst()));
        if (messages.size() > 1) {
            first.withDetail(String.join("\n", messages.subList(1, messages.size())));
        }
        throw first;
    }
}
