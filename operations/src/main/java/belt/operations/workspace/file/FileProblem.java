package belt.operations.workspace.file;

import belt.core.ProblemCode;

/// What can be wrong with a cluster's file beside its YAML.
public enum FileProblem implements ProblemCode {
    UNREADABLE("file.unreadable", "Check the path and the rights of the file"),
    NO_GROUPS("file.no-groups", "Give a group of workers min or max in belt.yaml, and run belt up"),
    CANNOT_RUN("file.cannot-run", "Change the service at the place that the message names");

    private final String id;
    private final String fix;

    FileProblem(String id, String fix) {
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
