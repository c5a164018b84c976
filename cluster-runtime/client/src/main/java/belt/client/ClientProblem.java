package belt.client;

import belt.core.ProblemCode;

/// Problems between the operator and a node's API.
public enum ClientProblem implements ProblemCode {
    UNREACHABLE(
            "api.unreachable",
            "Check that the machine is running with belt ls, and read its log with belt logs --unit beltd NODE"),
    CONNECTION_LOST(
            "api.connection-lost", "Check whether the command took effect before you run it again"),
    TLS("api.tls-failed", "Renew the node's certificate by provisioning the machine again"),
    NO_CERTIFICATE(
            "api.no-certificate",
            "Generate the cluster's keys by creating a machine with belt create"),
    CERTIFICATE_UNREADABLE(
            "api.certificate-unreadable", "Run the command as the user who created the cluster"),
    NOT_UNDERSTOOD("api.answer-not-understood", "Check that belt and beltd are the same version"),
    NOT_LET_IN(
            "api.not-let-in",
            "Check that your certificate belongs to this cluster, has not been revoked, and has the required role"),
    REFUSED("api.request-refused", "Fix the problem shown in the error"),
    NOT_FOUND("api.not-found", "List the existing objects with belt node ls or belt service ls"),
    CONFLICT("api.changed-meanwhile", "Run the same command again to use the current state"),
    EXISTS(
            "api.exists-already",
            "Resolve the conflict shown in the error; if a name is taken, choose a different one"),
    UNAVAILABLE(
            "api.no-manager",
            "Select a manager with --host, or add the node to the cluster with belt swarm join MANAGER NODE"),
    NO_LEADER(
            "api.no-leader",
            "Try again in a moment, or find stopped managers with belt ls and start them with belt start MANAGER"),
    FAILED("api.failed", "Check the manager's log with belt logs --unit beltd NODE");

    private final String id;
    private final String fix;

    ClientProblem(String id, String fix) {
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
