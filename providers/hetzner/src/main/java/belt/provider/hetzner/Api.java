package belt.provider.hetzner;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.net.ProxyChoice;
import belt.net.ProxyVariables;
import belt.provider.Answers;
import belt.provider.ProviderProblem;
import belt.provider.Surroundings;
import belt.provider.net.Authorities;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// Calls of the API, with its pages, retries and errors. Errors are told apart by their code, since one status has several. Thread-safe.
final class Api implements AutoCloseable {
    static final int PAGE = 50;

    private static final int TRIES = 6;
    private static final int MAX_PAGES = 1_000;
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration ANSWER = Duration.ofSeconds(90);

    /// Codes of calls that had no effect, and may succeed a little later.
    private static final Set<String> PASSING =
            Set.of("rate_limit_exceeded", "conflict", "locked", "resource_in_use");

    private final URI endpoint;
    private final Secret token;
    private final Surroundings around;
    private final Budget budget;
    private final HttpClient http;

    /// Empty without a proxy that asks for it.
    private final Secret proxyLogin;

    Api(Settings settings, Secret token, Surroundings around) {
        if (!token.reveal().matches("[!-~]+")) {
            throw new BeltException.MissingCredentials(
                    ProviderProblem.CREDENTIALS, "the Hetzner token contains invalid characters");
        }
        this.endpoint = settings.api();
        this.token = token;
        this.around = around;
        this.budget = new Budget(around);
        Optional<ProxyChoice> proxy = around.findProxy(endpoint);
        this.proxyLogin =
                Secret.of(
                        proxy.filter(each -> !each.user().isEmpty())
                                .map(each ->
                                        Base64.getEncoder()
                                                .encodeToString(
                                                        (each.user()
                                                                        + ":"
                                                                        + each.password().reveal())
                                                                .getBytes(StandardCharsets.UTF_8)))
                                .orElse(""));
        this.http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT)
                        .proxy(ProxyVariables.of(around.environment()).selector())
                        .sslContext(tls(settings.authorities()))
                        .build();
    }

    private static SSLContext tls(String authorities) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, authorities.isEmpty() ? null : Authorities.trust(authorities), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new BeltException.InvalidInput(
                            HetznerProblem.REFUSED,
                            "the CA certificates in " + authorities + " cannot be read",
                            e)
                    .withDetail(e.toString());
        }
    }

    Budget budget() {
        return budget;
    }

    JsonObject get(String path) throws InterruptedException {
        return call("GET", path, null);
    }

    /// All elements of a collection, each once. One that is added meanwhile moves others to the next page, and one that is removed moves
    /// others to a page that was already read.
    ///
    /// @param kind `servers`
    /// @param filter a parameter's name and its value, in turns
    List<JsonObject> all(String kind, String... filter) throws InterruptedException {
        var query = new StringBuilder("?per_page=" + PAGE);
        for (int i = 0; i < filter.length; i += 2) {
            query.append('&')
                    .append(filter[i])
                    .append('=')
                    .append(URLEncoder.encode(filter[i + 1], StandardCharsets.UTF_8));
        }
        var items = new LinkedHashMap<Long, JsonObject>();
        int total = 0;
        int page = 1;
        for (int requests = 0; requests < MAX_PAGES; requests++) {
            JsonObject answer = get("/" + kind + query + "&page=" + page);
            if (!answer.has(kind)) {
                throw unreadable("GET /" + kind, "it has no " + kind);
            }
            answer.objects(kind).forEach(each -> items.put(each.number("id"), each));
            JsonObject paging = answer.object("meta").object("pagination");
            int before = total;
            total = paging.has("total_entries") ? (int) paging.number("total_entries") : total;
            if (total < before && page > 1) {
                page = Math.max(1, page - Math.ceilDiv(before - total, PAGE));
            } else if (paging.has("next_page")) {
                page++;
            } else {
                return List.copyOf(items.values());
            }
        }
        throw unreadable("GET /" + kind, "it has more than " + MAX_PAGES + " pages");
    }

    /// Removes something; it may be gone already.
    void delete(String path) throws InterruptedException {
        try {
            call("DELETE", path, null);
        } catch (BeltException.NotFound _) {
            // as wanted
        }
    }

    /// Makes a shared resource unless it is there. Names are unique, so a lost answer or a faster belt shows when it is looked for again.
    ///
    /// @param kind `networks`
    JsonObject ensure(String kind, String name, Map<String, ?> body) throws InterruptedException {
        for (int tries = 1; ; tries++) {
            Optional<JsonObject> there = all(kind, "name", name).stream().findFirst();
            if (there.isPresent()) {
                return there.get();
            }
            var named = new HashMap<String, Object>(body);
            named.put("name", name);
            try {
                return call("POST", "/" + kind, named).object(kind.substring(0, kind.length() - 1));
            } catch (BeltException e) {
                if (tries == 2
                        || (e.code() != HetznerProblem.NAME_TAKEN
                                && e.code() != ProviderProblem.OUTCOME_UNKNOWN)) {
                    throw e;
                }
            }
        }
    }

    /// Only a POST is not sent again when its answer is lost.
    JsonObject call(String method, String path, @Nullable Map<String, ?> body)
            throws InterruptedException {
        String call = method + " " + path.replaceFirst("\\?.*", "");
        boolean repeatable = !method.equals("POST");
        for (int tries = 1; ; tries++) {
            budget.take();
            BeltException failure;
            try {
                HttpResponse<byte[]> answer =
                        http.send(
                                request(method, path, body),
                                HttpResponse.BodyHandlers.ofByteArray());
                answer.headers()
                        .firstValue("RateLimit-Remaining")
                        .filter(text -> text.matches("[0-9]{1,9}"))
                        .ifPresent(text -> budget.learn(Long.parseLong(text)));
                if (answer.statusCode() == 407) {
                    throw new ConnectException("the proxy requires authentication (407)");
                }
                Optional<JsonObject> json = parse(answer.body());
                if (answer.statusCode() / 100 == 2) {
                    return json.orElseThrow(() -> unreadable(call, "it is not a JSON object"));
                }
                JsonObject error = json.orElse(JsonObject.empty()).object("error");
                failure = Failures.of(call, answer.statusCode(), error);
                boolean broken = failure.code() == ProviderProblem.UNAVAILABLE;
                if (broken && !repeatable && answer.statusCode() != 503) {
                    throw Answers.outcomeUnknown("Hetzner", call, failure);
                }
                if (!broken && !PASSING.contains(error.text("code"))) {
                    throw failure;
                }
            } catch (IOException e) {
                failure =
                        new BeltException.Unreachable(
                                        ProviderProblem.UNAVAILABLE,
                                        "Hetzner did not respond to " + call,
                                        e)
                                .withDetail(e.toString());
                if (e instanceof ConnectException
                        || e instanceof HttpConnectTimeoutException
                        || e instanceof SSLHandshakeException) {
                    throw failure;
                }
                if (!repeatable) {
                    throw Answers.outcomeUnknown("Hetzner", call, failure);
                }
            }
            if (tries == TRIES) {
                throw failure;
            }
            around.waiting()
                    .pause(
                            Duration.ofSeconds(1L << (tries - 1)),
                            String.valueOf(failure.getMessage()));
        }
    }

    private HttpRequest request(String method, String path, @Nullable Map<String, ?> body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(endpoint + path))
                        .timeout(ANSWER)
                        .header("Authorization", "Bearer " + token.reveal())
                        .header("User-Agent", "belt");
        if (!proxyLogin.reveal().isEmpty()) {
            request.header("Proxy-Authorization", "Basic " + proxyLogin.reveal());
        }
        return (body == null
                        ? request.method(method, HttpRequest.BodyPublishers.noBody())
                        : request.header("Content-Type", "application/json")
                                .method(
                                        method,
                                        HttpRequest.BodyPublishers.ofString(Json.compact(body))))
                .build();
    }

    private static Optional<JsonObject> parse(byte[] body) {
        try {
            return Optional.of(
                    JsonObject.of(body.length == 0 ? Map.of() : JsonReader.exact(body).object()));
        } catch (JsonReader.Malformed _) {
            return Optional.empty();
        }
    }

    private static BeltException unreadable(String call, String why) {
        return new BeltException.OperationFailed(
                        HetznerProblem.ANSWER, "Hetzner's response to " + call + " cannot be read")
                .withDetail(why);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
