package belt.operations.diagnosis.support;

import belt.core.ProblemCode;

/// What keeps belt from writing a support bundle.
public enum SupportProblem implements ProblemCode {
    FILE("support.file", "Specify a different file, or a directory with free space");

    private final String id;
    private final String fix;

    SupportProblem(String id, String fix) {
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
