package belt.operations.access.api;

import belt.core.ShellWords;
import belt.model.Edit;
import belt.model.NodeSpec;
import belt.model.ServiceSpec;
import belt.operations.workspace.state.SecretWords;
import belt.spec.SpecChanges;
import java.util.ArrayList;
import java.util.List;

/// Formats the changes of a spec for a plan: `- availability: active`, `+ availability: drain`.
public final class SpecDiff {

    private SpecDiff() {}

    /// The image of a new service, or its command.
    public static String program(ServiceSpec spec) {
        return spec.exec() && spec.command().size() > 1
                ? ShellWords.join(ServiceValues.command(spec.command()))
                : spec.program();
    }

    public static List<String> lines(ServiceSpec before, ServiceSpec after) {
        return lines(SpecChanges.between(before, after), true);
    }

    public static List<String> lines(NodeSpec before, NodeSpec after) {
        return lines(SpecChanges.between(before, after), false);
    }

    public static List<String> lines(Edit edit) {
        return lines(SpecChanges.of(edit), edit instanceof Edit.OfService);
    }

    /// The lines for undoing an edit.
    public static List<String> reversedLines(Edit edit) {
        return lines(SpecChanges.of(edit).reversed(), edit instanceof Edit.OfService);
    }

    /// The removed and the added lines; empty if nothing changes.
    private static List<String> lines(SpecChanges changes, boolean service) {
        var lines = new ArrayList<String>();
        changes.removed()
                .forEach(each ->
                        lines.add("  - " + text(service ? ServiceValues.hide(each) : each)));
        changes.added()
                .forEach(each ->
                        lines.add("  + " + text(service ? ServiceValues.hide(each) : each)));
        if (changes.opensPort()) {
            lines.add("  ! a private port becomes public");
        }
        return List.copyOf(lines);
    }

    /// Secrets are hidden only after the comparison, because a changed password is a difference.
    private static String text(SpecChanges.Setting setting) {
        List<String> words = SecretWords.redacted(setting.words());
        return setting.label()
                + ": "
                + (words.size() == 1 ? words.getFirst() : ShellWords.join(words));
    }
}
