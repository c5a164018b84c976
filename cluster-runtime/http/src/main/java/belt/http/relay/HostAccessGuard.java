package belt.http.relay;

import belt.http.server.ClientRights;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.model.HostAccess;
import belt.spec.ApiError;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lets only admins enter the container of a task that has {@link HostAccess}.
public final class HostAccessGuard {
    private static final Pattern ENTRY =
            Pattern.compile("/+containers/+(.+?)/+(exec|attach|attach/ws|archive)/*");

    private HostAccessGuard() {}

    /// Checks a request that is about to be passed to the engine.
    ///
    /// @throws ApiError 403
    public static void check(Exchange exchange, Engine engine) throws IOException {
        Permission role = ClientRights.role(exchange);
        if (role == Permission.ADMIN) {
            return;
        }
        Matcher entry =
                ENTRY.matcher(
                        URLDecoder.decode(
                                exchange.path().replace("+", "%2B"), StandardCharsets.UTF_8));
        if (!entry.matches()) {
            return;
        }
        String container = entry.group(1);
        Engine.Answer answer =
                engine.get(
                        "/containers/"
                                + URLEncoder.encode(container, StandardCharsets.UTF_8)
                                + "/json");
        if (answer.status() != 200 && answer.status() != 404) {
            throw new ApiError(
                    502,
                    "cannot inspect container "
                            + container
                            + ": the engine returned status "
                            + answer.status());
        }
        if (answer.json().find("Config", "Labels", HostAccess.LABEL) instanceof String access) {
            throw new ApiError(
                    403,
                    "container %s has host access (%s): this request needs the role admin, but this operator has the role %s"
                            .formatted(container, access, role));
        }
    }
}
