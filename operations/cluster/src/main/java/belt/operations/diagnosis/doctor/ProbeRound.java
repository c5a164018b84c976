package belt.operations.diagnosis.doctor;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One probe of all nodes. Each hears only what the others send within its own window, and slow nodes begin theirs late.
///
/// @param window how long each node sent and listened
/// @param lags by the nodes' names: how much longer than the window the answer took, and so how late it began at worst
/// @param failures by the nodes' names: why a node that reported earlier did not report this time
record ProbeRound(Duration window, Map<String, Duration> lags, Map<String, String> failures) {
    /// The most that nodes accept.
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    /// The nodes whose silence proves nothing.
    List<Finding> doubts() {
        return Stream.concat(
                        late().filter(each ->
                                Collections.disjoint(each.nodes(), failures.keySet())),
                        failed())
                .toList();
    }

    private Stream<Finding> failed() {
        return failures.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(each ->
                        Finding.of(
                                Cause.INCONCLUSIVE,
                                List.of(each.getKey()),
                                each.getKey()
                                        + " did not complete a repeated probe: "
                                        + each.getValue()));
    }

    /// The nodes that may have shared less than a third of the window with others.
    private Stream<Finding> late() {
        return lags.entrySet().stream()
                .filter(each -> each.getValue().compareTo(window.multipliedBy(2).dividedBy(3)) > 0)
                .sorted(Map.Entry.comparingByKey())
                .map(each ->
                        Finding.of(
                                Cause.INCONCLUSIVE,
                                List.of(each.getKey()),
                                "%s took %d s for a probe of %d s"
                                        .formatted(
                                                each.getKey(),
                                                window.plus(each.getValue()).toSeconds(),
                                                window.toSeconds())));
    }

    /// A window that is long enough for these nodes, if there is one.
    Duration nextWindow() {
        if (late().findAny().isEmpty()) {
            return window;
        }
        long wanted = Collections.max(lags.values()).multipliedBy(2).toSeconds() + 1;
        return Duration.ofSeconds(Math.min(wanted, TIMEOUT.toSeconds()));
    }
}
