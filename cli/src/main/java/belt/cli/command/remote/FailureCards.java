package belt.cli.command.remote;

import belt.cli.command.Call;
import belt.cli.command.Exit;
import belt.cli.output.FailureReport;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.Words;
import belt.operations.access.ssh.FailureGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Tells each kind of failure of many machines once: how many, what was seen where, and one command that helps.
public final class FailureCards {
    private static final int REASONS = 5;

    private FailureCards() {}

    /// Prints them on stderr.
    ///
    /// @param total how many machines were to be worked on
    public static void print(Call call, List<FailureGroup> groups, int total) {
        var report = new FailureReport(call.io().err(), Call.style(call.values(), call.io()));
        for (FailureGroup group : groups) {
            boolean one = group.byReason().size() == 1;
            String share = group.machines().size() + " of " + Words.count(total, "machine");
            String names = NameRanges.of(group.machines());
            String message =
                    one
                            ? names + ": " + group.byReason().keySet().iterator().next()
                            : share + " failed: " + names;
            var problem =
                    new BeltException.PartlyFailed(
                            group.code(), message, one ? Map.of() : folded(group.byReason()));
            var details = new ArrayList<String>();
            if (one && total > 1) {
                details.add(share);
            }
            if (group.detail() != null) {
                details.add(group.detail());
            }
            if (!details.isEmpty()) {
                problem.withDetail(String.join("\n", details));
            }
            if (group.remedy() != null) {
                problem.withRemedy(group.remedy());
            }
            report.print(problem, Exit.PARTLY_FAILED);
        }
    }

    private static Map<String, List<String>> folded(Map<String, List<String>> byReason) {
        var folded = new LinkedHashMap<String, List<String>>();
        for (Map.Entry<String, List<String>> each : byReason.entrySet()) {
            if (folded.size() == REASONS) {
                folded.put(
                        "and " + (byReason.size() - REASONS) + " more reasons",
                        List.of("the others"));
                break;
            }
            folded.put(each.getKey(), List.of(NameRanges.of(each.getValue())));
        }
        return folded;
    }
}
