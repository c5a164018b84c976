package belt.operations.applications.bind;

import belt.core.ProblemCode;

/// Reasons why the source of a bind mount cannot be used.
public enum BindProblem implements ProblemCode {
    MISSING("bind.missing", "Create the file, or correct the path in the Compose file"),
    UNREADABLE(
            "bind.unreadable",
            "Make the file readable, stop programs that write to it, and deploy again"),
    CONFLICT(
            "bind.conflict",
            "Revert your edit, or set x-belt: {bind: files} on the service's mount to apply it"),
    IN_USE("bind.in-use", "Remove the other project, or give this project another name"),
    OPEN_DATABASE(
            "bind.open-database",
            "Mount the directory of the database, or stop its application and checkpoint it"),
    EXCLUDED(
            "bind.excluded",
            "Remove the path from exclude, or move it out of the mounted directory"),
    LOCAL_FILE("bind.local-file", "Set x-belt.bind on the mount to files or host"),
    TEMPORARY("bind.temporary", "Keep the data in a named volume, or outside /tmp"),
    SPLIT("bind.split", "Make the mount read-only, or set x-belt.bind on it"),
    LINK("bind.link-outside", "Replace the link with a copy, or bind its target directly");

    private final String id;
    private final String fix;

    BindProblem(String id, String fix) {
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
