package belt.operations.access.api;

import belt.core.ShellWords;
import belt.model.Edit;
import belt.model.NodeSpec;
import belt.model.ServiceSpec;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.state.SecretWords;
import belt.spec.SpecChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/// Formats the changes of a spec for a plan: `- availability: active`, `+ availability: drain`.
public final class SpecDiff {

    private SpecDiff() {}

    /// The image of a new service, or its command.
    public static String program(ServiceSpec spec) {
        return spec.exec() && spec.command().size() > 1
                ? ShellWords.join(ServiceValues.command(spec.command()))
                : spec.program();
    }

    public static List<Phrase> lines(ServiceSpec before, ServiceSpec after) {
        return lines(SpecChanges.between(before, after), true);
    }

    public static List<Phrase> lines(NodeSpec before, NodeSpec after) {
        return lines(SpecChanges.between(before, after), false);
    }

    public static List<Phrase> lines(Edit edit) {
        return lines(SpecChanges.of(edit), edit instanceof Edit.OfService);
    }

    /// The lines for undoing an edit.
    public static List<Phrase> reversedLines(Edit edit) {
        return lines(SpecChanges.of(edit).reversed(), edit instanceof Edit.OfService);
    }

    /// The removed and the added lines; empty if nothing changes.
    private static List<Phrase> lines(SpecChanges changes, boolean service) {
        var lines = new ArrayList<Phrase>();
        changes.removed()
                .forEach(each ->
                        lines.add(
                                line(Phrase::removed, service ? ServiceValues.hide(each) : each)));
        changes.added()
                .forEach(each ->
                        lines.add(line(Phrase::added, service ? ServiceValues.hide(each) : each)));
        if (changes.opensPort()) {
            lines.add(Phrase.of("port.opened", "! a private port becomes public"));
        }
        return List.copyOf(lines);
    }

    /// Secrets are hidden only after the comparison, because a changed password is a difference.
    private static Phrase line(
            BiFunction<String, String, Phrase> change, SpecChanges.Setting setting) {
        List<String> words = SecretWords.redacted(setting.words());
        return change.apply(
                setting.label(), words.size() == 1 ? words.getFirst() : ShellWords.join(words));
    }
}
