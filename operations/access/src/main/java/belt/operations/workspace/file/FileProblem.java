package belt.operations.workspace.file;

import belt.core.ProblemCode;

/// What can be wrong with a cluster's file beside its YAML.
public enum FileProblem implements ProblemCode {
    UNREADABLE("file.unreadable", "Check the file's path and permissions"),
    DUPLICATE("file.duplicate", "Remove or rename the cluster file that you no longer use"),
    NOT_COPIED("file.not-copied", "Check both paths and their permissions"),
    NO_GROUPS(
            "file.no-groups", "Set min or max on a group of workers in belt.yaml, and run belt up"),
    AMBIGUOUS_DOLLAR(
            "file.ambiguous-dollar",
            "Add the key variables to the cluster file, and double each literal dollar sign"),
    ENVIRONMENT("file.mixed-environments", "Separate the environments as the message describes"),
    CANNOT_RUN("file.cannot-run", "Correct the service at the location shown in the message");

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
