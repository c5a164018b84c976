package belt.operations.diagnosis.doctor;

import belt.client.WayReport;
import belt.client.WayReport.Attempt;
import belt.net.probe.Purpose;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The results of test traffic on the network paths that a node's clients and tasks use.
///
/// @param report the results of the node's own probes
/// @param operator the results of connecting from the operator's computer to a sample of the node's published TCP ports
/// @param rules the node's that dropped probes; they are looked for only after something was missing
record Ways(WayReport report, Map<Integer, Knock> operator, List<DropRule> rules) {
    /// Of a node that was not asked, or did not answer.
    static final Ways UNTRIED =
            new Ways(
                    new WayReport(List.of(), List.of(), Map.of(), List.of(), false),
                    Map.of(),
                    List.of());

    public Ways {
        operator = Map.copyOf(operator);
        rules = List.copyOf(rules);
    }

    Stream<Attempt> attempts(Purpose purpose) {
        return report.attempts().stream().filter(each -> each.purpose().equals(purpose.word()));
    }

    /// Whether it is worth looking for rules that drop probes. Only that shows what becomes of datagrams.
    boolean isSuspect() {
        return operator.values().stream().anyMatch(each -> each != Knock.ACCEPTED)
                || report.attempts().stream()
                        .anyMatch(each ->
                                each.sent() == 0
                                        || (failures(each) > 0
                                                && !isOutOfReach(each)
                                                && !each.to().startsWith("127.")));
    }

    /// Whether its target did not answer the node itself either.
    boolean isOutOfReach(Attempt attempt) {
        return attempt.purpose().equals(Purpose.OUTSIDE.word())
                && attempts(Purpose.OUTSIDE)
                        .noneMatch(each ->
                                each.from().isEmpty()
                                        && each.to().equals(attempt.to())
                                        && each.answered() > 0);
    }

    /// Elsewhere a refusal shows that the way is open.
    private static long failures(Attempt attempt) {
        boolean mustAccept =
                attempt.purpose().equals(Purpose.PUBLISHED.word())
                        || attempt.purpose().equals(Purpose.NAMES.word());
        return attempt.sent() - attempt.answered() + (mustAccept ? attempt.refused() : 0);
    }

    /// With a later round. What failed in only one of them does not count: tasks come and go.
    Ways then(Ways later) {
        List<Attempt> attempts =
                later.report.attempts().stream()
                        .map(each ->
                                report.attempts().stream()
                                        .filter(earlier ->
                                                List.of(
                                                                earlier.purpose(),
                                                                earlier.from(),
                                                                earlier.to())
                                                        .equals(
                                                                List.of(
                                                                        each.purpose(),
                                                                        each.from(),
                                                                        each.to())))
                                        .findFirst()
                                        .map(earlier -> confirm(earlier, each))
                                        .orElse(
                                                new Attempt(
                                                        each.purpose(),
                                                        each.from(),
                                                        each.to(),
                                                        each.service(),
                                                        0,
                                                        0,
                                                        0)))
                        .toList();
        return new Ways(
                new WayReport(
                        attempts,
                        later.report.unmasqueraded(),
                        later.report.claims(),
                        later.report.macs(),
                        later.report.portsSkipped()),
                operator,
                rules);
    }

    Ways with(int port, Knock knock) {
        var knocks = new HashMap<>(operator);
        knocks.put(port, knock);
        return new Ways(report, knocks, rules);
    }

    private static Attempt confirm(Attempt first, Attempt second) {
        if (failures(first) == 0 || failures(second) == 0) {
            return failures(first) == 0 ? first : second;
        }
        return new Attempt(
                first.purpose(),
                first.from(),
                first.to(),
                first.service(),
                first.sent() + second.sent(),
                first.answered() + second.answered(),
                first.refused() + second.refused());
    }

    /// Of `10.0.0.1:8080/tcp`.
    static int port(Attempt attempt) {
        return Integer.parseInt(attempt.to().replaceAll(".*:|/.*", ""));
    }
}
