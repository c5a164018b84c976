package belt.operations.workspace.state;

import belt.core.BeltException;

/// Whether an invocation may change anything. One that only plans may not: everything that it could change, the files of
/// `.belt/`, providers, machines and the cluster, gets this from the command's context and only
/// reads.
public enum Access {
    READ_WRITE,
    READ_ONLY;

    /// Must be called before anything is changed.
    ///
    /// @param deed what is about to be done, to follow "was about to"
    /// @throws BeltException.Bug in an invocation that only plans: the operation did not check for it
    public void require(String deed) {
        if (this == READ_ONLY) {
            throw refused(deed);
        }
    }

    /// What {@link #require} throws.
    public static BeltException refused(String deed) {
        return new BeltException.Bug("a dry run attempted to " + deed + ": nothing was changed");
    }

    public boolean writes() {
        return this == READ_WRITE;
    }
}
