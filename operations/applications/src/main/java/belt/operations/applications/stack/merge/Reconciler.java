package belt.operations.applications.stack.merge;

import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.setting.RunState;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.workspace.plan.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Decides what becomes of an existing service, for `up`, `stack deploy`, `put` and `monitor`.
public final class Reconciler {
    /// The plan line for an unchanged service that is stopped or has exited.
    public static final Phrase START = Phrase.of("service.start", "start again");

    /// The prefix of the labels in which belt records how it has deployed an object. They are never a reason for an update.
    public static final String MARKS = "belt.yaml.";

    private Reconciler() {}

    /// @param live the service as it is
    /// @param spec the service as it should be
    /// @param foreign the settings that somebody else has made and that stay, a few words each
    public record Result(ServiceSpec live, ServiceSpec spec, List<String> foreign) {
        /// The removed and added values, a line each; empty if nothing changes.
        public List<Phrase> lines() {
            List<Phrase> lines = SpecDiff.lines(withoutMarks(live), withoutMarks(spec));
            if (lines.isEmpty()
                    && spec.container().projectMounts().stream().anyMatch(this::isShippedAgain)) {
                return List.of(
                        Phrase.of("service.ship-again", "apply its bind-mounted files again"));
            }
            return lines.isEmpty() && spec.runState().isStartOf(live.runState())
                    ? List.of(Reconciler.START)
                    : lines;
        }

        private boolean isShippedAgain(ProjectMount mount) {
            return live.container().projectMounts().stream()
                    .anyMatch(old ->
                            old.source().equals(mount.source())
                                    && old.sequence() < mount.sequence());
        }

        /// The same difference in a few words for each setting.
        public List<Phrase> changes() {
            return new ChangeSummary(withoutMarks(live), withoutMarks(spec)).words();
        }
    }

    /// @param live with its networks by name; otherwise they count as changed
    /// @param file its marks are added to those of the live service
    public static Result reconcile(ServiceSpec live, ServiceSpec file, Ownership ownership) {
        var foreign = new ArrayList<String>();
        ServiceSpec merged =
                ownership.merge(live, BackupSpecs.keepingCommand(live, file), foreign::add);
        return new Result(
                live,
                merged.withLabels(
                        withMarksOf(merged.labels(), withMarksOf(live.labels(), merged.labels()))),
                List.copyOf(foreign));
    }

    static ServiceSpec withoutMarks(ServiceSpec spec) {
        return spec.withLabels(withoutMarks(spec.labels())).withRunState(RunState.INITIAL);
    }

    public static Map<String, String> withoutMarks(Map<String, String> labels) {
        var own = new HashMap<>(labels);
        own.keySet().removeIf(label -> label.startsWith(MARKS));
        return own;
    }

    public static Map<String, String> withMarksOf(
            Map<String, String> marked, Map<String, String> labels) {
        var all = new HashMap<>(labels);
        marked.forEach((label, value) -> {
            if (label.startsWith(MARKS)) {
                all.put(label, value);
            }
        });
        return all;
    }
}
