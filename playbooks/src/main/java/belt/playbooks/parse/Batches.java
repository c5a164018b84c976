package belt.playbooks.parse;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A play's `serial` and `max_fail_percentage`.
///
/// @param sizes of the first batches, as numbers or with `%`; the last one holds for all further ones; none for all
///     nodes at once
/// @param mostFailedPercent the play ends once more than this part of a batch has failed; empty for no limit
public record Batches(List<String> sizes, Optional<Double> mostFailedPercent) {
    static final Batches ONE = new Batches(List.of(), Optional.empty());

    public <T> List<List<T>> of(List<T> nodes) {
        var batches = new ArrayList<List<T>>();
        int from = 0;
        while (from < nodes.size()) {
            int size = sizes.isEmpty() ? 0 : size(batches.size(), nodes.size());
            int to = size <= 0 ? nodes.size() : Math.min(nodes.size(), from + size);
            batches.add(nodes.subList(from, to));
            from = to;
        }
        return batches;
    }

    /// A percentage is rounded down, but to at least one node.
    private int size(int batch, int nodes) {
        String size = sizes.get(Math.min(batch, sizes.size() - 1));
        return size.endsWith("%")
                ? Math.max(
                        1,
                        (int)
                                (Double.parseDouble(size.substring(0, size.length() - 1))
                                        / 100
                                        * nodes))
                : Integer.parseInt(size);
    }

    public boolean tooManyFailed(long failed, int nodes) {
        return mostFailedPercent.filter(most -> failed * 100.0 / nodes > most).isPresent();
    }
}
