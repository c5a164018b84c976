package belt.provider.digitalocean;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.provider.ProviderProblem;
import belt.provider.Surroundings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.http.client.methods.CloseableHttpResponse;
import org.apache.http.client.methods.RequestBuilder;
import org.apache.http.entity.ContentType;
import org.apache.http.entity.StringEntity;
import org.apache.http.util.EntityUtils;
import org.jspecify.annotations.Nullable;

/// Calls that the vendor's client lacks or whose responses it cannot parse (ADR 0120), over the same HTTP client.
final class Api {
    static final int PAGE = 200;
    private static final int PARALLEL_PAGES = 5;
    private static final int TRIES = 4;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final LimitedHttp http;
    private final String host;
    private final Secret token;
    private final Surroundings around;

    Api(LimitedHttp http, Settings settings, Secret token, Surroundings around) {
        this.http = http;
        this.host = settings.api().toString().replaceAll("/+$", "");
        this.token = token;
        this.around = around;
    }

    /// Work that may be repeated.
    interface Work<T> {
        T run() throws InterruptedException;
    }

    /// Retries an idempotent call a few times while DigitalOcean is not available.
    <T> T patiently(Work<T> work) throws InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                return work.run();
            } catch (BeltException.Unreachable e) {
                if (tries == TRIES || e.code() != ProviderProblem.UNAVAILABLE) {
                    throw e;
                }
                around.waiting().pause(PAUSE.multipliedBy(1L << tries), "DigitalOcean to respond");
            }
        }
    }

    JsonObject get(String path) throws InterruptedException {
        return patiently(() -> call("GET", path, null));
    }

    /// All pages of a list.
    ///
    /// @param path with or without a query
    /// @param name the list's field
    /// @param read is called from several threads
    <T> List<T> all(String path, String name, Function<JsonObject, T> read)
            throws InterruptedException {
        var all = new ArrayList<T>();
        Page<T> page = page(path, 1, name, read);
        var jobs =
                IntStream.rangeClosed(2, Math.ceilDiv(page.total(), PAGE))
                        .mapToObj(number ->
                                new Fanout.Job<>(path, () -> page(path, number, name, read)))
                        .toList();
        var ahead = new ArrayDeque<Outcome<Page<T>>>();
        if (jobs.size() > 1) {
            ahead.addAll(new Fanout(PARALLEL_PAGES).run(jobs));
        }
        for (int next = 2; ; next++) {
            all.addAll(page.items());
            int total = page.total();
            if (!page.hasNext()
                    && (page.items().size() < PAGE || next > Math.ceilDiv(total, PAGE))) {
                return all;
            }
            // A page that was read before the list grew could leave a gap after its predecessor.
            page =
                    switch (ahead.poll()) {
                        case Outcome.Failed<Page<T>>(_, var problem) -> throw problem;
                        case Outcome.Done<Page<T>>(_, var early) when early.total() >= total ->
                                early;
                        case null, default -> page(path, next, name, read);
                    };
            // Removals have moved items to pages that were already read.
            int moved = Math.ceilDiv(Math.max(0, total - page.total()), PAGE);
            for (int earlier = next - 1; earlier >= Math.max(1, next - moved); earlier--) {
                all.addAll(
                        page(path, earlier, name, read).items().stream()
                                .filter(each -> !all.contains(each))
                                .toList());
            }
        }
    }

    private record Page<T>(List<T> items, int total, boolean hasNext) {}

    private <T> Page<T> page(String path, int number, String name, Function<JsonObject, T> read)
            throws InterruptedException {
        JsonObject answer =
                get(
                        path
                                + (path.contains("?") ? "&" : "?")
                                + "per_page="
                                + PAGE
                                + "&page="
                                + number);
        try {
            return new Page<>(
                    list(answer, name, path).stream().map(read).toList(),
                    total(answer),
                    answer.has("links", "pages", "next"));
        } catch (RuntimeException e) {
            throw readFailure(path, e);
        }
    }

    /// The total number of items; 0 if the response does not say.
    static int total(JsonObject answer) {
        return (int) answer.number("meta", "total");
    }

    /// A list field of a response.
    static List<JsonObject> list(JsonObject answer, String name, String call) {
        if (!(answer.find(name) instanceof List)) {
            throw Failures.unreadable(call, "it has no list " + name);
        }
        return answer.objects(name);
    }

    /// An object field of a response.
    static JsonObject object(JsonObject answer, String name, String call) {
        if (!(answer.find(name) instanceof Map)) {
            throw Failures.unreadable(call, "it has no " + name);
        }
        return answer.object(name);
    }

    /// Fails unless an object of a response has all these members. For readers that {@link #read} or {@link #all} calls.
    static void require(JsonObject from, String... names) {
        for (String name : names) {
            if (!from.has(name)) {
                throw new NoSuchElementException(from.placeOf(name));
            }
        }
    }

    /// Parses a response; a mismatch is an error with the call's name.
    static <T> T read(String call, JsonObject from, Function<JsonObject, T> read) {
        try {
            return read.apply(from);
        } catch (RuntimeException e) {
            throw readFailure(call, e);
        }
    }

    private static BeltException readFailure(String call, RuntimeException e) {
        return e instanceof BeltException known ? known : Failures.unreadable(call, e.toString());
    }

    /// One call.
    ///
    /// @return the response; an empty object if it has no body
    JsonObject call(String method, String path, @Nullable JsonObject body)
            throws InterruptedException {
        String call = method + " " + path.replaceAll("\\?.*", "");
        RequestBuilder request =
                RequestBuilder.create(method)
                        .setUri(host + path)
                        .setHeader("Authorization", "Bearer " + token.reveal())
                        .setHeader("Accept", "application/json");
        if (body != null) {
            request.setEntity(new StringEntity(body.toString(), ContentType.APPLICATION_JSON));
        }
        int status;
        String text;
        try (CloseableHttpResponse response = http.execute(request.build())) {
            status = response.getStatusLine().getStatusCode();
            text =
                    response.getEntity() == null
                            ? ""
                            : EntityUtils.toString(response.getEntity(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            if (e instanceof LimitedHttp.Interrupted || Thread.currentThread().isInterrupted()) {
                Thread.interrupted();
                throw new InterruptedException(call);
            }
            throw Failures.ofNoAnswer(call, e);
        }
        if (status >= 300) {
            throw Failures.ofStatus(call, status, message(text));
        }
        return text.isBlank() ? JsonObject.empty() : parse(call, text);
    }

    private static JsonObject parse(String call, String text) {
        try {
            return JsonObject.of(
                    JsonReader.exact(text.getBytes(StandardCharsets.UTF_8)).object(),
                    (place, _, _) -> {
                        throw Failures.unreadable(call, place + " has an unexpected type");
                    },
                    "");
        } catch (JsonReader.Malformed e) {
            throw Failures.unreadable(call, String.valueOf(e.getMessage()));
        }
    }

    /// The vendor's message in an error response; empty for a proxy's page.
    private static String message(String text) {
        try {
            return JsonObject.parse(text).text("message");
        } catch (IOException _) {
            return ""; // HTML
        }
    }
}
