package belt.model.route;

import java.util.Locale;

/// The protocol that the proxy speaks to a route's service.
public enum BackendProtocol {
    /// HTTP/1.1.
    HTTP,
    /// HTTP/2 without TLS, which gRPC servers expect.
    H2C;

    /// @throws IllegalArgumentException with words that follow the text in a message
    public static BackendProtocol parse(String text) {
        return switch (text) {
            case "http" -> HTTP;
            case "h2c" -> H2C;
            default -> throw new IllegalArgumentException("neither http nor h2c (for gRPC)");
        };
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
