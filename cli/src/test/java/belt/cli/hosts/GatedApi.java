package belt.cli.hosts;

import belt.http.relay.LeaderForwarder;
import belt.http.server.ApiHandler;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;

/// A node's API behind a {@link ChangeGate}. It concerns only the changes that a command sends to this node: not what a manager
/// forwards, and not what a test asks by itself.
record GatedApi(ApiHandler api, ChangeGate gate) implements ApiHandler {
    /// By it a command keeps the record of its operation, on a thread and at times of its own.
    private static final String RECORD = "/belt/v1/resources/";

    /// And by this its lease.
    private static final String MIRROR = "/belt/v1/mirror";

    @Override
    public void answer(Exchange exchange) throws IOException, InterruptedException {
        if (exchange.path().endsWith("/services")
                && exchange.header(LeaderForwarder.AUTHOR) == null
                && gate.isDemoted(this)) {
            throw ApiError.unavailable(
                    "This node is not a swarm manager. It has been demoted or removed.");
        }
        if (exchange.header(LeaderForwarder.COMMAND) == null
                || exchange.path().equals("/belt/v1/sessions/query")
                || exchange.path().equals("/belt/v1/preview")
                || exchange.header(LeaderForwarder.AUTHOR) != null) {
            api.answer(exchange);
            return;
        }
        String what = exchange.method() + " " + exchange.path().replaceAll("[0-9a-z]{25}", "ID");
        if (exchange.path().startsWith(RECORD) || exchange.path().startsWith(MIRROR)
                ? gate.isShut()
                : !gate.pass(what)) {
            exchange.cut(new IOException("belt is shut out"));
            return;
        }
        if (gate.losesResponse(what)) {
            exchange.body(1 << 20);
            exchange.disconnect();
        }
        boolean done = false;
        try {
            api.answer(exchange);
            done = exchange.status() < 400;
        } finally {
            if (!done) {
                gate.withdraw(what);
            }
        }
    }
}
