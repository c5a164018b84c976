package belt.http.relay;

import java.util.Set;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;

/// The head of a forwarded request.
final class RequestHead {
    private static final Set<HttpHeader> HOP_BY_HOP =
            Set.of(
                    HttpHeader.CONNECTION,
                    HttpHeader.KEEP_ALIVE,
                    HttpHeader.PROXY_CONNECTION,
                    HttpHeader.TE,
                    HttpHeader.TRAILER,
                    HttpHeader.TRANSFER_ENCODING,
                    HttpHeader.UPGRADE,
                    HttpHeader.EXPECT, // beltd requests the client's body itself
                    HttpHeader.HOST,
                    HttpHeader.CONTENT_LENGTH);

    /// What a manager says to another about a request that it forwards.
    private static final String OWN_PREFIX = "x-belt-";

    private final ClassicHttpRequest message;

    RequestHead(String method, String target) {
        // The shorter constructors would parse the target, and could change it.
        message = new BasicClassicHttpRequest(method, null, null, target);
        message.addHeader("Host", "docker");
    }

    RequestHead header(String name, String value) {
        message.addHeader(name, value);
        return this;
    }

    /// Copies the headers that are neither specific to the connection nor belt's own, and a requested upgrade.
    RequestHead copy(HttpFields client) {
        for (HttpField field : client) {
            boolean ours = field.getLowerCaseName().startsWith(OWN_PREFIX);
            if (!ours && (field.getHeader() == null || !HOP_BY_HOP.contains(field.getHeader()))) {
                header(field.getName(), String.valueOf(field.getValue()));
            }
        }
        String upgrade = client.get(HttpHeader.UPGRADE);
        if (upgrade != null && client.contains(HttpHeader.CONNECTION, "upgrade")) {
            header("Connection", "Upgrade").header("Upgrade", upgrade);
        }
        return this;
    }

    ClassicHttpRequest message() {
        return message;
    }
}
