package belt.operations.access.api;

import belt.core.ShellWords;
import belt.model.NodeSpec;
import belt.model.ServiceSpec;
import belt.operations.workspace.state.SecretWords;
import belt.spec.SpecChanges;
import java.util.List;
import java.util.stream.Stream;

/// Formats the changes of a spec for a plan: `- availability: active`, `+ availability: drain`.
public final class SpecDiff {

    private SpecDiff() {}

    public static List<String> lines(ServiceSpec before, ServiceSpec after) {
        return lines(SpecChanges.between(before, after));
    }

    public static List<String> lines(NodeSpec before, NodeSpec after) {
        return lines(SpecChanges.between(before, after));
    }

    /// The removed and the added lines; empty if nothing changes.
    public static List<String> lines(SpecChanges changes) {
        return Stream.concat(
                        changes.removed().stream().map(each -> "  - " + text(each)),
                        changes.added().stream().map(each -> "  + " + text(each)))
                .toList();
    }

    /// Secrets are hidden only after the comparison, because a changed password is a difference.
    private static String text(SpecChanges.Setting setting) {
        List<String> words = SecretWords.redacted(setting.words());
        return setting.label()
                + ": "
                + (words.size() == 1 ? words.getFirst() : ShellWords.join(words));
    }
}
