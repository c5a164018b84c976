package belt.operations.workspace.state;

import belt.core.ProblemCode;

/// What is wrong with the operator's files, or with what was chosen from them.
public enum StateProblem implements ProblemCode {
    NO_CLUSTER("state.no-such-cluster", "Run belt cluster ls to see the clusters"),
    NO_ACTIVE("state.nothing-active", "Choose one with belt use CLUSTER or belt active NODE"),
    CREDENTIAL("state.credential", "Check the value of BELT_CREDENTIAL, or unset it"),
    CLUSTER_EXISTS(
            "state.cluster-exists", "Change it with belt cluster update, or choose another name"),
    CLUSTER_IN_USE(
            "state.cluster-in-use", "Remove its machines with belt rm @all, or end its creates"),
    BAD_CLUSTER_NAME(
            "state.bad-cluster-name", "Use letters, digits and hyphens, beginning with a letter"),
    NO_MACHINE("state.no-such-machine", "Run belt ls to see the machines"),
    NO_MATCH("state.nothing-selected", "Run belt ls to see what can be selected"),
    LOCKED("state.locked", "Wait until the other command ends, then run this one again"),
    LEASED("state.leased", "Run the command again later, or give --timeout more time"),
    LEASE_LOST("state.lease-lost", "Run the command again: it waits for its turn and continues"),
    OUTDATED("state.outdated", "Run the command again: the folder is up to date now"),
    NO_MIRROR(
            "state.no-mirror", "Run belt ls --refresh in the folder in which the cluster was made"),
    UNACCEPTED_SETTING(
            "state.unaccepted-setting",
            "Check the values, then run belt cluster update --accept-shared"),
    FILES("state.files", "Look at the named file or folder: its owner, mode and free space"),
    CONFIG("state.bad-config", "Mend the line that the message names");

    private final String id;
    private final String fix;

    StateProblem(String id, String fix) {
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
