package belt.operations.workspace.migration;

import belt.core.ProblemCode;

/// What can go wrong when something is taken over.
public enum ImportProblem implements ProblemCode {
    NOT_A_STORE("import.nothing-there", "Specify the other program's storage directory"),
    LEFT_OUT("import.left-out", "Fix the problems listed in the table, then run the command again");

    private final String id;
    private final String fix;

    ImportProblem(String id, String fix) {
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
