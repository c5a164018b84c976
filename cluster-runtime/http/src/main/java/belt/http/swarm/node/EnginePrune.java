package belt.http.swarm.node;

import belt.core.Durations;
import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.spec.ApiError;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One prune request, carried out object by object. The engine's filters cannot exclude objects in addition to those that the client excludes.
public final class EnginePrune {
    /// Limits a list of volumes or networks to those that no container uses.
    static final String UNUSED = "?filters=" + encode("{\"dangling\":[\"true\"]}");

    private final Engine engine;
    private final Filters filters;
    private final Instant until;

    /// @throws ApiError 400 if the filter `until` is invalid
    public EnginePrune(Engine engine, Filters filters, Instant now) {
        this.engine = engine;
        this.filters = filters;
        if (filters.all("until").size() > 1) {
            throw ApiError.badRequest("more than one until filter specified");
        }
        this.until =
                filters.has("until") ? time(filters.all("until").getFirst(), now) : Instant.MAX;
    }

    private static Instant time(String text, Instant now) {
        try {
            if (text.matches(".*[hms]")) {
                return now.minus(Durations.parse(text));
            }
            if (text.matches("\\d{4}-\\d\\d-\\d\\d(T[\\d:.]+)?")) {
                return LocalDateTime.parse(text.contains("T") ? text : text + "T00:00")
                        .atZone(ZoneId.systemDefault())
                        .toInstant();
            }
            return LogTime.parse(text).orElse(Instant.EPOCH);
        } catch (IllegalArgumentException | DateTimeException _) {
            throw ApiError.badRequest("invalid filter 'until=" + text + "'");
        }
    }

    /// Removes the unused networks that do not have a label.
    ///
    /// @return their names
    public List<String> networks(String keptLabel) throws IOException {
        var removed = new ArrayList<String>();
        for (JsonObject each : list("/networks" + UNUSED)) {
            if (each.text("Scope").equals("local")
                    && !each.flag("ConfigOnly")
                    && !each.textMap("Labels").containsKey(keptLabel)
                    && matches(each, Instant.parse(each.text("Created")))
                    && remove("/networks/", each.text("Id")).isPresent()) {
                removed.add(each.text("Name"));
            }
        }
        return removed;
    }

    boolean matches(JsonObject object, Instant created) {
        Map<String, String> labels = object.textMap("Labels");
        return !created.isAfter(until)
                && hasAll("label", labels)
                && !(filters.has("label!") && hasAll("label!", labels));
    }

    /// Unlike in the cluster's lists, `key=` matches only an empty value.
    private boolean hasAll(String filter, Map<String, String> labels) {
        return filters.all(filter).stream()
                .map(each -> each.split("=", 2))
                .allMatch(pair ->
                        pair.length == 1
                                ? labels.containsKey(pair[0])
                                : pair[1].equals(labels.get(pair[0])));
    }

    boolean flag(String filter, boolean fallback) {
        String value = String.join(",", filters.all(filter));
        return switch (value) {
            case "" -> fallback;
            case "1", "true" -> true;
            case "0", "false" -> false;
            default -> throw ApiError.badRequest("invalid filter '" + filter + "=" + value + "'");
        };
    }

    JsonObject read(String target) throws IOException {
        return require(engine.get(target)).json();
    }

    List<JsonObject> list(String target) throws IOException {
        return require(engine.get(target)).objects();
    }

    /// Never uses force, so the engine keeps an object that has come into use since it was listed.
    ///
    /// @return empty if the object is in use or already gone
    Optional<Engine.Answer> remove(String collection, String name) throws IOException {
        Engine.Answer answer = engine.delete(collection + encode(name).replace("%2F", "/"));
        return Set.of(403, 404, 409).contains(answer.status())
                ? Optional.empty()
                : Optional.of(require(answer));
    }

    private static Engine.Answer require(Engine.Answer answer) {
        if (answer.status() >= 300) {
            throw new ApiError(answer.status(), JsonBodies.parse(answer.bytes()).text("message"));
        }
        return answer;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
