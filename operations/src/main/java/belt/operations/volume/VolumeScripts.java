package belt.operations.volume;

/// What runs on the nodes to copy a volume; `$1` is the folder of its data. The copy grows beside that folder and takes its place at the
/// end, so the data of both nodes is whole at every moment. GNU tar's incremental archives carry what changed since the last one.
final class VolumeScripts {
    private static final String START =
            "set -eu; export LC_ALL=C; data=$1; copy=$1.incoming; state=$1.tar-state\n";

    private static final String TAR = "tar --numeric-owner --xattrs --xattrs-include='*' --acls ";

    /// Prints something unless the folder is empty.
    static final String ANY_FILE = START + "find \"$data\" -mindepth 1 -print -quit";

    /// Prints the KiB that the data takes.
    static final String SIZE = START + "du -sk \"$data\" 2>/dev/null | cut -f1";

    /// Removes what an earlier attempt left, and prints the free KiB.
    static final String PREPARE =
            START
                    + "rm -rf \"$copy\" \"$data.old\"; mkdir -m 700 \"$copy\"; df -Pk \"$copy\" | awk 'NR == 2 { print $4 }'";

    /// Makes the next archive a complete one.
    static final String FORGET = START + "rm -f \"$state\"";

    /// Ends with 1 if files changed while they were read.
    static final String SEND =
            START
                    + TAR
                    + "--format=posix --sparse --listed-incremental=\"$state\" -C \"$data\" -cf - .";

    static final String RECEIVE =
            START + TAR + "--listed-incremental=/dev/null -p -C \"$copy\" -xf -";

    /// Sockets are not copied, and the times of folders are not compared.
    private static final String DIGEST =
            """
            find . -type s -o -type f -printf '%p %m %U %G %s %T@\\0' -o -printf '%p %y %m %U %G %l\\0' | sort -z | sha256sum\
            """;

    static final String DIGEST_OF_DATA = START + "cd \"$data\"; " + DIGEST;

    static final String DIGEST_OF_COPY = START + "cd \"$copy\"; " + DIGEST;

    static final String TAKE_OVER =
            START
                    + """
                    sync -f "$copy"
                    [ ! -e "$data" ] || mv -T "$data" "$data.old"
                    mv -T "$copy" "$data"
                    sync -f "$data"
                    rm -rf "$data.old"
                    """;

    static final String DISCARD = START + "rm -rf \"$copy\"";

    private VolumeScripts() {}
}
