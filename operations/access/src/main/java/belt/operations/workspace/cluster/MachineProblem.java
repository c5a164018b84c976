package belt.operations.workspace.cluster;

import belt.core.ProblemCode;

/// What can go wrong with Docker Machine's verbs.
public enum MachineProblem implements ProblemCode {
    NO_SUCH("machine.no-such", "Run belt machine ls to see the machines"),
    NO_DEFAULT("machine.no-default", "Specify a machine name after the subcommand"),
    EXISTS("machine.exists", "Choose another name, or remove that machine first"),
    BAD_NAME("machine.bad-name", "Use letters, digits, hyphens and dots"),
    PRE_CREATE("machine.pre-create", "Fix the reported problem; nothing was created"),
    OTHER_DRIVER("machine.other-driver", "Use the flags of the driver that you chose"),
    OTHER_REACH(
            "machine.other-reach",
            "Create the machine in a separate cluster, with belt cluster new and belt -c NAME machine create"),
    NO_DRIVER("machine.no-driver", "Choose a driver with -d: belt help providers lists them"),
    CLASSIC_SWARM("machine.classic-swarm", "Create a cluster from the machines with belt init"),
    OWN_FOLDER("machine.own-folder", "Import the directory with belt import docker-machine"),
    OWN_CERTIFICATES("machine.own-certificates", "Omit the flag: each cluster has its own CA"),
    ALREADY("machine.already", "Do nothing: the machine is already in that state"),
    NOT_RUNNING("machine.not-running", "Start it with belt machine start"),
    NOT_ACTIVE("machine.not-active", "Set DOCKER_HOST with belt machine env"),
    FILTER("machine.bad-filter", "Use driver=, state=, name=, label= or swarm="),
    REMOTE("machine.remote-command", "Check the command's output"),
    COPY("machine.copy", "Check both paths, their permissions and the free space"),
    NO_PROGRAM("machine.no-program", "Install the missing program"),
    DOCKER_CONTEXT(
            "machine.docker-context",
            "Check the permissions of the Docker CLI's configuration directory");

    private final String id;
    private final String fix;

    MachineProblem(String id, String fix) {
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
