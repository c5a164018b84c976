package belt.operations.workspace.cluster;

import belt.core.ProblemCode;

/// What keeps belt from making or changing machines and nodes.
public enum OperateProblem implements ProblemCode {
    CANNOT_RUN_HERE(
            "host.cannot-run-here",
            "Fix the reported problem on this host, then run the command again"),
    NEEDS_ROOT("host.needs-root", "Run the same command with sudo"),
    PACKAGES(
            "host.packages-missing",
            "Install the listed packages with this host's package manager"),
    NO_BUNDLE("host.no-node-bundle", "Build belt again: ./belt version"),
    NO_SUCH_VERSION(
            "host.no-such-bundle",
            "Specify an available version, or omit --version and unset BELT_NODE_VERSION"),
    NOT_READY("node.not-ready", "Check the node's log: belt logs --unit beltd NODE"),
    NOT_TUNED(
            "node.not-tuned",
            "Compare the node with the cluster's kernel settings: belt tune --plan NODE"),
    STILL_IN_DNS(
            "node.still-in-dns",
            "Repair the DNS service or its credentials, then run the command again"),
    OTHER_CLUSTER(
            "node.other-cluster",
            "Remove the server from the other cluster first: run belt rm NODE in that cluster"),
    NOTHING_TAGGED("adopt.nothing-tagged", "Check the name, the provider and the account"),
    NAMESAKE(
            "adopt.cluster-exists",
            "Recover the cluster directory with belt adopt, or choose another name"),
    OTHER_KEY(
            "adopt.other-key", "Move the existing key elsewhere if the new key is the correct one"),
    NO_KEY(
            "adopt.no-key",
            "Specify a private key file that has a matching .pub file in the same directory"),
    NO_CA("operator.no-ca", "Run the command in the directory where the cluster was created"),
    RETIRED_KEY(
            "keys.retired",
            "Replace this cluster directory with a copy of the one in which the keys were rotated"),
    ROTATION_BLOCKED(
            "keys.rotation-blocked", "Fix the reported problem, then run the same command again"),
    WAIT("status.not-reached", "Check the machines with belt ls, or increase --timeout");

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
