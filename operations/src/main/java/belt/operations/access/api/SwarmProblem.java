package belt.operations.access.api;

import belt.core.ProblemCode;

/// What keeps belt from finding, making or joining a cluster.
public enum SwarmProblem implements ProblemCode {
    NO_MACHINES("swarm.no-machines", "Make machines with belt create SIZE PATTERN"),
    NOBODY_ANSWERS(
            "swarm.nobody-answers",
            "Look at the machines with belt ls, start them with belt start"),
    NO_MANAGER(
            "swarm.no-manager",
            "Start the managers with belt start NODE; only if there never was one, belt init NODE"),
    OTHER_CLUSTER(
            "swarm.other-cluster", "Let the node leave its cluster first: belt swarm leave NODE"),
    POOL_IN_USE("swarm.pool-in-use", "Name another address pool, or none to get one that is free"),
    POOL_FIXED(
            "swarm.pool-fixed",
            "Name the cluster's address pool or none, and give new networks a subnet"),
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
