package belt.operations.applications.object;

import belt.core.ProblemCode;

/// Why objects are not recorded or made.
public enum ObjectProblem implements ProblemCode {
    UNREADABLE(
            "objects.unreadable",
            "Specify a JSON file with networks, services and nodes keyed by name"),
    IN_USE(
            "objects.in-use",
            "Detach the object from its services with belt service update, or remove the services"),
    NOTHING("objects.nothing-recorded", "Find the change with belt history");

    private final String id;
    private final String fix;

    ObjectProblem(String id, String fix) {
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
