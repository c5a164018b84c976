package belt.operations.data.backup;

import belt.core.ProblemCode;

/// Problems with backups of clusters.
public enum BackupProblem implements ProblemCode {
    FILE("backup.file", "Specify a file in a writable directory, such as ~/demo.backup"),
    UNREADABLE("backup.unreadable", "Use another copy of this file, or a different backup"),
    NEWER("backup.newer-format", "Use the version that wrote it, or a later one: belt version"),
    PASSPHRASE(
            "backup.passphrase",
            "Set BELT_BACKUP_PASSPHRASE to the source of the passphrase, or run the command in a terminal"),
    MEMBER("backup.member", "Specify a machine that is not part of a cluster, such as a new one"),
    EXISTS("backup.exists", "Specify a different file, or omit it to use a timestamped name");

    private final String id;
    private final String fix;

    BackupProblem(String id, String fix) {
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
