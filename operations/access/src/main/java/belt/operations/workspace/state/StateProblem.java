package belt.operations.workspace.state;

import belt.core.ProblemCode;

/// What is wrong with the operator's files, or with what was chosen from them.
public enum StateProblem implements ProblemCode {
    NO_CLUSTER("state.no-such-cluster", "Run belt cluster ls to see the clusters"),
    NO_ACTIVE("state.nothing-active", "Choose one with belt use CLUSTER or belt active NODE"),
    BROKEN_LINK(
            "state.broken-link",
            "Run belt as the user who created the cluster, or recover its directory with belt adopt"),
    CREDENTIAL("state.credential", "Check the value of BELT_CREDENTIAL, or unset it"),
    CLUSTER_EXISTS(
            "state.cluster-exists", "Change it with belt cluster update, or choose another name"),
    CLUSTER_IN_USE(
            "state.cluster-in-use",
            "Remove the cluster's machines with belt rm @all, or finish or roll back its create operations"),
    BAD_CLUSTER_NAME(
            "state.bad-cluster-name", "Use letters, digits and hyphens, beginning with a letter"),
    NO_MACHINE("state.no-such-machine", "Run belt ls to see the machines"),
    NO_MATCH("state.nothing-selected", "Run belt ls to see what can be selected"),
    LOCKED("state.locked", "Wait for the other command to finish, then run this one again"),
    LEASED("state.leased", "Run the command again later, or increase --timeout"),
    LEASE_LOST("state.lease-lost", "Run the command again: it waits for its turn and continues"),
    OUTDATED("state.outdated", "Run the command again: the cluster directory is now up to date"),
    NO_MIRROR(
            "state.no-mirror",
            "Run belt ls --refresh in the directory where the cluster was created"),
    UNACCEPTED_SETTING(
            "state.unaccepted-setting",
            "Check the values, then run belt cluster update --accept-shared"),
    FILES(
            "state.files",
            "Check the owner and permissions of the file or directory, and the free disk space"),
    CONFIG("state.bad-config", "Fix the line shown in the message");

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
