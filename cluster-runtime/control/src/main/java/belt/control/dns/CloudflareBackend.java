package belt.control.dns;

import belt.core.Durations;
import belt.core.Secret;
import belt.core.json.Json;
import belt.core.json.JsonReader;
import belt.model.dns.DnsSettings;
import belt.net.Cidr;
import belt.net.ProxyVariables;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Cloudflare's API v4, with an API token.
final class CloudflareBackend implements DnsBackend {
    /// The TTL that the API reports as 1.
    private static final Duration AUTOMATIC_TTL = Duration.ofMinutes(5);

    private record Zone(String id, String name) {}

    private final String url;
    private final Secret token;
    private final HttpClient client;
    private final Map<String, Zone> zones = new ConcurrentHashMap<>();

    CloudflareBackend(DnsSettings.Cloudflare settings, Secret token) {
        this.url = settings.apiUrl();
        this.token = token;
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (url.startsWith("https:")) {
            builder.proxy(ProxyVariables.ofNode().selector());
        }
        this.client = builder.build();
    }

    @Override
    public List<DnsRecord> list(String zone, String name) throws DnsFailure {
        return decode(name, fetchNamed(zone, name));
    }

    /// A record of any type hides its name, and those below it, from the wildcards above.
    @Override
    public List<DnsRecord> listWildcard(String zone, String name) throws DnsFailure {
        for (String each : DnsBackend.namesBelow(enclosing(zone).name(), name)) {
            if (!fetchNamed(zone, each).isEmpty()) {
                break;
            }
            String wildcard = "*." + DnsBackend.parent(each);
            List<Map<?, ?>> found = fetchNamed(zone, wildcard);
            if (!found.isEmpty()) {
                return decode(wildcard, found).stream().filter(DnsRecord::leadsToServer).toList();
            }
        }
        return List.of();
    }

    /// The API accepts records below a delegation, but nobody is sent to them.
    @Override
    public void requireNotDelegated(String zone, String name) throws DnsFailure {
        List<String> names = DnsBackend.namesBelow(enclosing(zone).name(), name);
        for (Map<?, ?> json : fetchAll(recordsPath(zone) + "?type=NS")) {
            if (text(json, "type").equals("NS") && names.contains(text(json, "name"))) {
                throw new DnsFailure(
                        "Cloudflare does not serve "
                                + name
                                + ": an NS record delegates "
                                + text(json, "name")
                                + " to "
                                + text(json, "content"),
                        false);
            }
        }
    }

    private List<Map<?, ?>> fetchNamed(String zone, String name) throws DnsFailure {
        List<Map<?, ?>> found = fetchAll(recordsPath(zone) + "?name=" + name.replace("*", "%2A"));
        found.removeIf(json -> !name.equalsIgnoreCase(text(json, "name")));
        return found;
    }

    private static List<DnsRecord> decode(String name, List<Map<?, ?>> records) {
        var found = new ArrayList<DnsRecord>();
        for (Map<?, ?> json : records) {
            for (DnsRecord.Type type : DnsRecord.Type.values()) {
                if (type.name().equals(text(json, "type"))) {
                    found.add(decode(name, type, json));
                }
            }
        }
        return found;
    }

    private static DnsRecord decode(String name, DnsRecord.Type type, Map<?, ?> json) {
        String content = text(json, "content");
        return new DnsRecord(
                name,
                type,
                type == DnsRecord.Type.TXT
                        ? content.replaceAll("^\"|\"$", "")
                        : Cidr.canonical(content),
                json.get("ttl") instanceof Number ttl && ttl.longValue() > 1
                        ? Duration.ofSeconds(ttl.longValue())
                        : AUTOMATIC_TTL,
                text(json, "id"),
                Boolean.TRUE.equals(json.get("proxied")));
    }

    /// The changes of a batch reach the name servers one by one, deletions first. Records are therefore edited in place where possible, so
    /// that the name always has an address.
    @Override
    public void change(String zone, List<DnsRecord> remove, List<DnsRecord> add) throws DnsFailure {
        var unused = new ArrayList<>(remove);
        var patches = new ArrayList<Map<String, Object>>();
        var posts = new ArrayList<Map<String, Object>>();
        Set<String> kept = add.stream().map(DnsRecord::value).collect(Collectors.toSet());
        for (DnsRecord record : add) {
            Map<String, Object> json = encode(record);
            // An address that only changes its TTL keeps its record: duplicates are rejected.
            Optional<DnsRecord> reused =
                    unused.stream()
                            .filter(old ->
                                    old.type() == record.type() && old.name().equals(record.name()))
                            .filter(old ->
                                    old.value().equals(record.value())
                                            || !kept.contains(old.value()))
                            .max(Comparator.comparing(old -> old.value().equals(record.value())));
            if (reused.isPresent()) {
                unused.remove(reused.get());
                json.put("id", reused.get().id());
                patches.add(json);
            } else {
                posts.add(json);
            }
        }
        String body =
                Json.compact(
                        Map.of(
                                "deletes",
                                unused.stream().map(old -> Map.of("id", old.id())).toList(),
                                "patches",
                                patches,
                                "posts",
                                posts));
        send(
                request(recordsPath(zone) + "/batch")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private static Map<String, Object> encode(DnsRecord record) {
        var json = new HashMap<String, Object>();
        json.put("name", record.name());
        json.put("type", record.type().name());
        json.put(
                "content",
                record.type() == DnsRecord.Type.TXT ? '"' + record.value() + '"' : record.value());
        json.put("ttl", record.proxied() ? 1 : record.ttl().toSeconds());
        json.put("proxied", record.proxied());
        return json;
    }

    private String recordsPath(String zone) throws DnsFailure {
        return "/zones/" + enclosing(zone).id() + "/dns_records";
    }

    /// The closest of Cloudflare's zones that contains a zone of the settings.
    private Zone enclosing(String zone) throws DnsFailure {
        Zone known = zones.get(zone);
        if (known != null) {
            return known;
        }
        for (String name = zone; name.contains("."); name = DnsBackend.parent(name)) {
            Optional<Map<?, ?>> json =
                    fetchAll("/zones?name=" + name).stream()
                            .max(
                                    Comparator.comparing(
                                            each -> text(each, "status").equals("active")));
            if (json.isPresent()) {
                var found = new Zone(text(json.get(), "id"), name);
                zones.put(zone, found);
                return found;
            }
        }
        throw new DnsFailure("the Cloudflare token has no access to the zone " + zone, false);
    }

    private List<Map<?, ?>> fetchAll(String pathAndQuery) throws DnsFailure {
        var all = new ArrayList<Map<?, ?>>();
        for (int page = 1; ; page++) {
            Map<?, ?> response = send(request(pathAndQuery + "&per_page=50&page=" + page));
            boolean more =
                    all.addAll(objects(response.get("result")))
                            && response.get("result_info") instanceof Map<?, ?> info
                            && info.get("total_pages") instanceof Number pages
                            && page < pages.intValue();
            if (!more) {
                return all;
            }
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path))
                .header("Authorization", "Bearer " + token.reveal());
    }

    private Map<?, ?> send(HttpRequest.Builder request) throws DnsFailure {
        HttpResponse<String> response = exchange(request.build());
        Map<?, ?> body = parse(response.body());
        if (Boolean.TRUE.equals(body.get("success"))) {
            return body;
        }
        zones.clear(); // the zone may have been created again
        int status = response.statusCode();
        throw new DnsFailure(
                "Cloudflare answered with status "
                        + status
                        + objects(body.get("errors")).stream()
                                .map(error -> ": " + text(error, "message"))
                                .collect(Collectors.joining()),
                status == 401 || status == 429 || status >= 500);
    }

    /// A request's own timeout would not cover the body of the response.
    private HttpResponse<String> exchange(HttpRequest request) throws DnsFailure {
        var pending = client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        try {
            return pending.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw DnsFailure.unreachable(
                    "Cloudflare",
                    e.getCause() instanceof IOException cause ? cause : new IOException(e));
        } catch (TimeoutException _) {
            throw new DnsFailure(
                    "Cloudflare did not answer within " + Durations.text(TIMEOUT), true);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new DnsFailure("the leader is stopping", true);
        } finally {
            pending.cancel(true);
        }
    }

    private static Map<?, ?> parse(String body) {
        try {
            return JsonReader.parse(body) instanceof Map<?, ?> map ? map : Map.of();
        } catch (JsonReader.Malformed _) {
            return Map.of(); // an error page
        }
    }

    private static List<Map<?, ?>> objects(@Nullable Object json) {
        var objects = new ArrayList<Map<?, ?>>();
        if (json instanceof List<?> list) {
            for (Object each : list) {
                if (each instanceof Map<?, ?> object) {
                    objects.add(object);
                }
            }
        }
        return objects;
    }

    private static String text(Map<?, ?> json, String member) {
        return json.get(member) instanceof String text ? text : "";
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
