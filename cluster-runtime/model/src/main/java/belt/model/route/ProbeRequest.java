package belt.model.route;

/// The request that tests a route at {@link ProxyLabels#PROBE_PORT}.
public record ProbeRequest(String host, String path, BackendProtocol protocol) {
    /// The proxy's status if the backend responded, whatever its own status was.
    public static final int RESPONDED = 204;

    /// @throws IllegalArgumentException if no route can have this host or path
    public ProbeRequest {
        host = Route.hostPattern(host);
        path = Route.path(path);
    }

    public static ProbeRequest of(Route route) {
        return new ProbeRequest(route.host(), route.path(), route.protocol());
    }

    /// A gRPC server may reset anything but a call, so it gets a call of a method that does not exist.
    public String text() {
        String start =
                switch (protocol) {
                    case HTTP -> "HEAD " + path + " HTTP/1.1";
                    case H2C ->
                            "POST "
                                    + (path.equals("/") ? "/belt" : path)
                                    + "/BeltProbe HTTP/1.1\r\nContent-Type: application/grpc\r\nTE: trailers\r\nContent-Length: 0";
                };
        return start
                + "\r\nHost: "
                + host
                + "\r\nUser-Agent: belt-probe\r\nConnection: close\r\n\r\n";
    }
}
