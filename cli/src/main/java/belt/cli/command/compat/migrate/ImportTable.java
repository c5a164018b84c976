package belt.cli.command.compat.migrate;

import belt.cli.command.Call;
import belt.cli.command.Exit;
import belt.cli.output.View;
import belt.core.BeltException;
import belt.operations.workspace.migration.ImportProblem;
import belt.operations.workspace.migration.ImportReport;
import belt.operations.workspace.migration.ImportReport.Fate;
import belt.operations.workspace.migration.ImportReport.Line;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;

/// Prints what became of each thing that was to be imported.
final class ImportTable {
    private ImportTable() {}

    /// @param sources what a saved plan is bound to, besides the names
    /// @return the exit code
    /// @throws BeltException.OperationFailed if something could not be taken over
    static int print(Call call, ImportReport report, Object... sources) {
        call.out()
                .list(
                        View.<Line>of("imported", Line::name)
                                .column("WHAT", Line::what)
                                .column("NAME", Line::name)
                                .column("RESULT", line -> words(call, line.fate()))
                                .column("NOTE", Line::note)
                                .unsorted(),
                        report.lines());
        call.out()
                .pending(
                        report.lines().stream()
                                .filter(line -> line.fate() == Fate.TAKEN)
                                .map(line ->
                                        PlannedChange.create(
                                                        line.what(),
                                                        line.name(),
                                                        Phrase.note(line.note()))
                                                .binding(sources))
                                .toList());
        if (report.incomplete()) {
            throw new BeltException.OperationFailed(
                    ImportProblem.LEFT_OUT,
                    "some items could not be imported; see the table for details");
        }
        return Exit.DONE;
    }

    private static String words(Call call, Fate fate) {
        return fate == Fate.TAKEN && !call.access().writes() ? "to be taken over" : fate.words();
    }
}
