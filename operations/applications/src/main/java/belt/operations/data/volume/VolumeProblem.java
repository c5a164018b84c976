package belt.operations.data.volume;

import belt.core.ProblemCode;

/// Why something cannot be done with a volume.
public enum VolumeProblem implements ProblemCode {
    NOT_CLAIMED(
            "volume.not-claimed",
            "List the claimed volumes with belt volume ls, or claim this one in the Compose file"),
    NO_SUCH_COPY("volume.no-such-copy", "List the retained copies with belt volume ls --retained"),
    IN_USE(
            "volume.in-use",
            "Stop the service, container or command that uses the volume, then run the command again"),
    CANNOT_MOVE(
            "volume.cannot-move", "Choose another node, or bring the unavailable node back online"),
    COPY_FAILED(
            "volume.copy-failed",
            "Fix the reported problem, then run the command again; the original data is intact"),
    REPOSITORY("volume.repository", "Fix the reported problem, then run the command again"),
    NOT_OFF("volume.not-off", "Turn the old machine off, then run the command again"),
    AMBIGUOUS_SNAPSHOT(
            "volume.ambiguous-snapshot",
            "List the snapshots with belt volume snapshots, and choose one with --snapshot"),
    INCONSISTENT_SNAPSHOT(
            "volume.inconsistent-snapshot",
            "Choose another snapshot, or pass --allow-inconsistent and load the dump in it"),
    NO_BACKUP(
            "volume.no-backup",
            "Configure a backup for the volume in the Compose file, and deploy it");

    private final String id;
    private final String fix;

    VolumeProblem(String id, String fix) {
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
