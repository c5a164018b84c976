package belt.operations.access.api;

import belt.core.ProblemCode;

/// What keeps belt from finding, making or joining a cluster.
public enum SwarmProblem implements ProblemCode {
    NO_MACHINES("swarm.no-machines", "Create machines with belt create SIZE PATTERN"),
    NOBODY_ANSWERS(
            "swarm.nobody-answers",
            "Check the machines with belt ls, and start them with belt start"),
    NO_MANAGER(
            "swarm.no-manager",
            "Start the managers with belt start NODE; run belt init NODE only if the cluster never had a manager"),
    OUTDATED(
            "swarm.outdated-node",
            "Upgrade through an intermediate release, or run belt repair NODE"),
    OTHER_CLUSTER(
            "swarm.other-cluster",
            "Remove the node from its current cluster first: belt swarm leave NODE"),
    POOL_IN_USE(
            "swarm.pool-in-use", "Specify a different address pool, or omit it to use a free one"),
    POOL_FIXED(
            "swarm.pool-fixed",
            "Keep the cluster's current address pool, and specify a subnet for new networks"),
    DOCKER_CLI("swarm.docker-cli", "Install the docker CLI, here or on the node"),
    NO_CONTAINER("swarm.no-container", "Log in to the node with belt ssh NODE");

    private final String id;
    private final String fix;

    SwarmProblem(String id, String fix) {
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
