package belt.operations.applications.stack;

import belt.core.ProblemCode;

/// Reasons why a stack does not match its files.
public enum StackProblem implements ProblemCode {
    NOT_THERE("stack.not-there", "Create the missing object, or remove external: true"),
    CONTENT("stack.content-changed", "Give it another name in the file"),
    AUTOSCALE("stack.autoscale", "Correct that key under x-belt.autoscale in the service"),
    CLAIM("stack.claim-refused", "Run the suggested command, then deploy again"),
    SPLIT_VOLUME(
            "stack.split-volume",
            "Let the services run on one node, or declare the volume a cache"),
    SEVERAL_WRITERS(
            "stack.several-writers", "Keep one replica, or allow the replicas to share the volume"),
    NO_RELEASE("stack.no-earlier-release", "Deploy the earlier version from its files"),
    UNKNOWN_RELEASE("stack.no-such-release", "Run belt stack rollback --list to see the releases"),
    NO_SNAPSHOT("stack.no-snapshot", "Roll back without --with-data, and restore a backup"),
    CANNOT_RESTORE(
            "stack.cannot-roll-back",
            "Fix the reported problem, or deploy the earlier version from its files"),
    NETWORK_DIFFERS(
            "stack.network-differs",
            "Free the network or its subnet, or give the network another name"),
    VOLUME_DIFFERS(
            "stack.volume-differs", "Restore the volume's definition, or give it another name"),
    PORT_IN_USE(
            "stack.port-in-use", "Stop the program that uses the port, or publish another port"),
    NOTHING("stack.no-such-stack", "Run belt stack ls to see the stacks"),
    LOGIN("stack.no-registry-login", "Log in with docker login, or omit --with-registry-auth");

    private final String id;
    private final String fix;

    StackProblem(String id, String fix) {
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
