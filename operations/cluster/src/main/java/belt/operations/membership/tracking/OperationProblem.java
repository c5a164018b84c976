package belt.operations.membership.tracking;

import belt.core.ProblemCode;

/// Why an operation is not followed or cancelled.
public enum OperationProblem implements ProblemCode {
    UNKNOWN("operation.unknown", "Find the operation ID with belt op ls"),
    FAILED("operation.failed", "Run the operation's command again, as shown by belt op ls"),
    NOT_CANCELLABLE(
            "operation.not-cancellable", "Wait for the operation to finish with belt op attach");

    private final String id;
    private final String fix;

    OperationProblem(String id, String fix) {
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
