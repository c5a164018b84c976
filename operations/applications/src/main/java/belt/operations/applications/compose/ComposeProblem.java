package belt.operations.applications.compose;

import belt.core.ProblemCode;

/// What can be wrong with a compose file beside its form.
public enum ComposeProblem implements ProblemCode {
    UNSUPPORTED("compose.unsupported-key", "Change the key as the message describes"),
    VARIABLE(
            "compose.variable",
            "Set the variable, store it with belt secret set, or reach stored secrets with belt use --import"),
    STORED_SECRET(
            "compose.stored-secret", "Use another variable there, or remove the stored secret"),
    OTHER_NAME("compose.other-name", "Set name: in the Compose file to the intended stack"),
    UNDEFINED("compose.undefined-name", "Define the name in the section shown in the message");

    private final String id;
    private final String fix;

    ComposeProblem(String id, String fix) {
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
