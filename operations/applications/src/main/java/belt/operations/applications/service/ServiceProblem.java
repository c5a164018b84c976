package belt.operations.applications.service;

import belt.core.ProblemCode;

/// Reasons why a service does not match its spec.
public enum ServiceProblem implements ProblemCode {
    NO_ROOM("upgrade.no-room", "Add a node, or upgrade fewer nodes at a time with --batch"),
    FOREIGN_WRITER(
            "volume.foreign-writer",
            "Stop the other container, or set overlap: true on the volume"),
    NO_RESTIC(
            "volume.no-restic",
            "Install restic 0.11 or later on the node, then run the command again"),
    VOLUME_MOVING(
            "service.volume-moving", "Wait for the move to finish, then run the command again"),
    LOCAL_PORT("service.local-port", "Choose another local port, or 0 for any free one"),
    DOES_NOT_RUN(
            "service.does-not-run",
            "Read the tasks' errors with belt service ps NAME, then update the service or the nodes"),
    NOT_SERVED(
            "service.not-served",
            "Check the port on which the service listens, and read the details with belt why NAME"),
    NO_ROUTE("service.no-route", "Name a route of the project as HOST or HOST/PATH, or add one"),
    PROXY_BEHIND(
            "service.proxy-behind",
            "Check the proxy with belt why belt-proxy, then run the command again"),
    UPDATE_PAUSED(
            "service.update-paused",
            "Read the tasks' errors with belt service ps NAME, then update again or run belt service rollback NAME");

    private final String id;
    private final String fix;

    ServiceProblem(String id, String fix) {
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
