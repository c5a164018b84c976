package belt.operations.workspace.invocation;

import belt.core.ProblemCode;

/// What can be wrong with what an operator asks for, before anything is done. The ids are those of the command line, which
/// showed them first.
public enum RequestProblem implements ProblemCode {
    BAD_VALUE("cli.bad-value", "Add --help to the command to see the valid values"),
    CONFIRM("cli.not-confirmed", "Add -y, or run the command in a terminal and confirm the prompt"),
    RISK("cli.risk-not-accepted", "Pass -y and --accept-risk with the risk shown in the message"),
    UNKNOWN_PROVIDER("cli.unknown-provider", "Run belt help providers to see the providers");

    private final String id;
    private final String fix;

    RequestProblem(String id, String fix) {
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
