package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.NaturalOrder;
import belt.core.Outcome;
import belt.core.ProblemCode;
import belt.core.ShellWords;
import belt.provision.ssh.connect.SshProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Machines that failed with the same problem, told once.
///
/// @param code the problem
/// @param machines their names, in natural order
/// @param byReason what was seen → the machines where it was
/// @param detail what belt found out in addition, if it is the same everywhere
/// @param remedy one command that helps; null if the code's own fix is the best
public record FailureGroup(
        ProblemCode code,
        List<String> machines,
        Map<String, List<String>> byReason,
        @Nullable String detail,
        @Nullable String remedy) {
    /// The failures among these outcomes, the most frequent first.
    public static List<FailureGroup> of(List<? extends Outcome<?>> outcomes) {
        var byCode = new LinkedHashMap<ProblemCode, List<Outcome.Failed<?>>>();
        for (Outcome<?> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<?> failed) {
                byCode.computeIfAbsent(failed.problem().code(), _ -> new ArrayList<>()).add(failed);
            }
        }
        var groups = new ArrayList<FailureGroup>();
        byCode.forEach((code, failed) -> groups.add(group(code, failed)));
        groups.sort(
                Comparator.<FailureGroup>comparingInt(group -> -group.machines().size())
                        .thenComparing(group -> group.code().id()));
        return groups;
    }

    private static FailureGroup group(ProblemCode code, List<Outcome.Failed<?>> failed) {
        var names = new ArrayList<String>();
        var byReason = new LinkedHashMap<String, List<String>>();
        for (Outcome.Failed<?> each : failed) {
            names.add(each.node());
            byReason.computeIfAbsent(reason(each), _ -> new ArrayList<>()).add(each.node());
        }
        names.sort(NaturalOrder.INSTANCE);
        BeltException first = failed.getFirst().problem();
        boolean same =
                failed.stream().allMatch(each -> each.problem().detail().equals(first.detail()));
        return new FailureGroup(
                code,
                List.copyOf(names),
                byReason,
                same ? first.detail().orElse(null) : null,
                remedy(code, names, failed));
    }

    /// The command that helps all of them.
    private static @Nullable String remedy(
            ProblemCode code, List<String> names, List<Outcome.Failed<?>> failed) {
        List<String> each =
                failed.stream().flatMap(one -> one.problem().remedy().stream()).distinct().toList();
        if (each.size() == 1) {
            return each.getFirst();
        }
        if (code instanceof SshProblem problem && problem.mayPass()) {
            return "belt status " + ShellWords.quote(NameRanges.of(names));
        }
        return each.isEmpty() ? null : RepeatedCommand.of(each);
    }

    /// The message without the machine that it begins with, {@link belt.provision.ssh.connect.SshTarget#describe} or its
    /// name, so that the same one on many machines is one reason.
    private static String reason(Outcome.Failed<?> failed) {
        String subject = Pattern.quote(failed.node()) + "(?: \\(\\S+@\\S+:\\d+\\))?[: ]+";
        return String.valueOf(failed.problem().getMessage()).replaceFirst("^" + subject, "");
    }
}
