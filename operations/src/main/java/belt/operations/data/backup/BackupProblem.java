package belt.operations.data.backup;

import belt.core.ProblemCode;

/// Problems with backups of clusters.
public enum BackupProblem implements ProblemCode {
    FILE("backup.file", "Name a file in a folder that you may write, such as ~/demo.backup"),
    UNREADABLE("backup.unreadable", "Use another backup, and check this file's copies"),
    NEWER("backup.newer-format", "Use the version that wrote it, or a later one: belt version"),
    PASSPHRASE(
            "backup.passphrase",
            "Name the place of the passphrase in BELT_BACKUP_PASSPHRASE, or run the command on a terminal"),
    MEMBER("backup.member", "Name a machine that is in no cluster, for example a new one"),
    EXISTS("backup.exists", "Name another file, or none for one with the present time");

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
