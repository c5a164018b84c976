package belt.operations.workspace.cluster;

import belt.core.ProblemCode;

/// What keeps belt from making or changing machines and nodes.
public enum OperateProblem implements ProblemCode {
    CANNOT_RUN_HERE(
            "host.cannot-run-here",
            "Do what the message names on this host, then run the command again"),
    NEEDS_ROOT("host.needs-root", "Run the same command with sudo"),
    PACKAGES("host.packages-missing", "Install the packages that the message names with apt-get"),
    NO_BUNDLE("host.no-node-bundle", "Build belt again: ./belt version"),
    NO_SUCH_VERSION(
            "host.no-such-bundle",
            "Give a version that is there, or none: no --version, no BELT_NODE_VERSION"),
    NOT_READY("node.not-ready", "Look at the node's log: belt logs --unit beltd NODE"),
    OTHER_CLUSTER(
            "node.other-cluster",
            "Remove the server from the other cluster first: belt rm NODE, where that cluster was made"),
    NOTHING_TAGGED("adopt.nothing-tagged", "Check the name, the provider and the account"),
    NAMESAKE("adopt.cluster-exists", "Rebuild its folder with belt adopt, or choose another name"),
    OTHER_KEY("adopt.other-key", "Move the key that is there away, if the other is the right one"),
    NO_KEY("adopt.no-key", "Give the private key's file, with its .pub beside it"),
    NO_CA("operator.no-ca", "Run the command in the folder in which the cluster was made"),
    RETIRED_KEY(
            "keys.retired",
            "Replace this folder with a copy of the one in which the keys were rotated"),
    ROTATION_BLOCKED(
            "keys.rotation-blocked", "Fix what the message names, then run the same command again"),
    WAIT("status.not-reached", "Look at the machines with belt ls; give --timeout more time");

    private final String id;
    private final String fix;

    OperateProblem(String id, String fix) {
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
