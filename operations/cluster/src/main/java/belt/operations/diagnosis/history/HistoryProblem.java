package belt.operations.diagnosis.history;

import belt.core.ProblemCode;

/// Why a change is not taken back.
public enum HistoryProblem implements ProblemCode {
    UNKNOWN("history.unknown-change", "Find the change number with belt history"),
    CHANGED_SINCE(
            "history.changed-since", "Undo the later changes first, or change the object manually"),
    NOT_YOURS("history.not-yours", "Specify the change number from belt history"),
    IN_PROGRESS("history.in-progress", "Wait for the operation, or cancel it with belt op cancel"),
    IRREVERSIBLE("history.irreversible", "Recreate the object manually");

    private final String id;
    private final String fix;

    HistoryProblem(String id, String fix) {
        this.id = id;
        this.fix = fix;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String fix() {
        return fix;
    }
}
