package belt.operations.workspace.credential;

import belt.core.ProblemCode;

/// What can go wrong with accounts.
public enum AccountProblem implements ProblemCode {
    UNKNOWN("account.unknown", "Choose an account that belt account ls shows"),
    UNKNOWN_KEY("account.unknown-key", "Use one of the listed keys"),
    EXISTS("account.exists", "Choose another name, or remove that account first"),
    IN_CLEAR(
            "account.secret-in-clear",
            "Specify the source of the secret: env:NAME, file:PATH, command:WORDS or keyring:NAME"),
    NO_SECRET("account.no-secret", "Check the variable, file or command shown in the message"),
    OPEN_FILE(
            "account.open-file",
            "Restrict access to the file with chmod 600, or use command:cat FILE"),
    BAD_NAME("account.bad-name", "Use letters, digits, dots, hyphens and underscores"),
    FILE("account.file", "Correct the file shown in the message");

    private final String id;
    private final String fix;

    AccountProblem(String id, String fix) {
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
