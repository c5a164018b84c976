package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.model.state.ProjectPreview;
import belt.operations.Progress;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// Removes a whole preview ahead of its expiry. Its data was never meant to last, so that needs no consent.
public record PreviewDown(Call call, ProjectPreview preview) {
    public PlannedChange planned() {
        return PlannedChange.remove("preview", preview.stack(), Phrase.note("with its data"));
    }

    public void execute() throws InterruptedException {
        List<String> remains;
        try (Progress progress = call.progress("preview");
                var scope = call.interrupts().watching("belt op attach " + preview.operation())) {
            scope.interruptible(true);
            remains =
                    new ApplicationsWiring(call.invocation())
                            .previewOperations()
                            .remove(preview.request(), progress);
        }
        remains.forEach(call.out()::warn);
    }
}
