package belt.operations.data.volume;

import belt.core.ProblemCode;

/// Why something cannot be done with a volume.
public enum VolumeProblem implements ProblemCode {
    NOT_CLAIMED(
            "volume.not-claimed",
            "List the claimed volumes with belt volume ls, or claim this one in the compose file"),
    NO_SUCH_COPY("volume.no-such-copy", "List the retained copies with belt volume ls --retained"),
    IN_USE("volume.in-use", "Stop what the message names, then run the command again"),
    CANNOT_MOVE(
            "volume.cannot-move",
            "Choose another node, or bring back the one that the message names"),
    COPY_FAILED(
            "volume.copy-failed",
            "Mend the cause that the message names, then run the command again: the data is whole where it was"),
    REPOSITORY(
            "volume.repository",
            "Correct the cause that the message names, then run the command again"),
    AMBIGUOUS_SNAPSHOT(
            "volume.ambiguous-snapshot",
            "List the snapshots with belt volume snapshots, and choose one with --snapshot"),
    NO_BACKUP("volume.no-backup", "Give the volume a backup in the compose file, and deploy it");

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
