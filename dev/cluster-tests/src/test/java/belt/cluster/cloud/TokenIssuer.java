package belt.cluster.cloud;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The authorization service of a {@link Registry}, which exchanges a login for a short-lived bearer token. Its state is guarded
/// by its monitor.
final class TokenIssuer {
    private static final int LIFETIME_SECONDS = 300;

    private final Certificates certificates;
    private final String service;
    private final Predicate<String> isPublic;
    private final Set<String> issued = new HashSet<>();
    private String password = UUID.randomUUID().toString();

    /// @param isPublic whether a repository can be pulled without a login
    TokenIssuer(Certificates certificates, String service, Predicate<String> isPublic) {
        this.certificates = certificates;
        this.service = service;
        this.isPublic = isPublic;
    }

    synchronized String password() {
        return password;
    }

    /// The current login, encoded for basic authentication.
    private String encodedLogin() {
        return Base64.getEncoder()
                .encodeToString(
                        (Registry.USER + ":" + password()).getBytes(StandardCharsets.UTF_8));
    }

    synchronized void expireLogin() {
        password = UUID.randomUUID().toString();
        issued.clear();
    }

    /// Whether an `Authorization` header holds a token that was issued since the login last expired.
    synchronized boolean isCurrent(String authorization) {
        return issued.contains(authorization);
    }

    void answer(HttpExchange exchange) throws IOException {
        String login = exchange.getRequestHeaders().getFirst("Authorization");
        if (!exchange.getRequestMethod().equals("GET")) {
            Replies.text(exchange, 404, ""); // Clients then fall back from OAuth 2 to GET.
        } else if (login != null && !login.equals("Basic " + encodedLogin())) {
            Replies.registryError(
                    exchange, 401, "UNAUTHORIZED", "the login is wrong or has expired");
        } else {
            List<String> granted =
                    repositories(exchange)
                            .filter(name -> login != null || isPublic.test(name))
                            .toList();
            String token = issue(granted, login != null);
            Replies.json(exchange, 200, Map.of("token", token, "expires_in", LIFETIME_SECONDS));
        }
    }

    private static Stream<String> repositories(HttpExchange exchange) {
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        return Stream.of(query.split("&"))
                .map(parameter -> URLDecoder.decode(parameter, StandardCharsets.UTF_8))
                .filter(parameter -> parameter.startsWith("scope=repository:"))
                .map(scope -> scope.split(":", -1)[1]);
    }

    synchronized String issue(List<String> repositories, boolean mayPush) {
        List<String> actions = mayPush ? List.of("pull", "push") : List.of("pull");
        var access =
                repositories.stream()
                        .map(name -> Map.of("type", "repository", "name", name, "actions", actions))
                        .toList();
        long now = Instant.now().getEpochSecond();
        String token =
                certificates.sign(
                        Map.of(
                                "iss", service,
                                "aud", service,
                                "nbf", now,
                                "exp", now + LIFETIME_SECONDS,
                                "access", access));
        issued.add("Bearer " + token);
        return token;
    }
}
