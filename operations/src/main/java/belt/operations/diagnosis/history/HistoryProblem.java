package belt.operations.diagnosis.history;

import belt.core.ProblemCode;

/// Why a change is not taken back.
public enum HistoryProblem implements ProblemCode {
    UNKNOWN("history.unknown-change", "Look for its number with belt history"),
    CHANGED_SINCE("history.changed-since", "Undo the later changes first, or change it by hand"),
    NOT_YOURS("history.not-yours", "Name the change by its number: belt history lists them"),
    IN_PROGRESS("history.in-progress", "Wait for the operation, or end it with belt op cancel"),
    IRREVERSIBLE("history.irreversible", "Make it again by hand");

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
