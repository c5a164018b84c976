package belt.cluster.api;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The API of one of two clusters that are compared, with a manager `node1` and a worker `node2`.
public final class SwarmSide {
    /// The newest version that Debian 12's engine knows.
    private static final String VERSION = "/v1.41";

    private static final Pattern ID =
            Pattern.compile("(?<![0-9a-zA-Z])[0-9a-z]{25}(?![0-9a-zA-Z])");

    private final Map<String, String> urls;
    private final List<String> curlOptions;

    /// Id → what stands for it in both clusters.
    private final Map<String, String> names = new HashMap<>();

    /// @param urls by node
    public SwarmSide(Map<String, String> urls, List<String> curlOptions) {
        this.urls = urls;
        this.curlOptions = curlOptions;
    }

    record Answer(int status, String body) {
        JsonObject object() {
            try {
                return JsonObject.parse(body.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(status + " " + body, e);
            }
        }

        /// The elements of a list, or one object a line.
        List<JsonObject> objects() {
            String list =
                    body.startsWith("[")
                            ? body
                            : "[" + String.join(",", body.lines().toList()) + "]";
            return new Answer(status, "{\"all\":" + list + "}").object().objects("all");
        }
    }

    static String filters(String key, String value) {
        return "filters="
                + URLEncoder.encode(
                        Json.compact(Map.of(key, Map.of(value, true))), StandardCharsets.UTF_8);
    }

    Answer get(String path) {
        return call("node1", "GET", path, null);
    }

    Answer call(String node, String method, String path, @Nullable Object body) {
        var words =
                new ArrayList<>(
                        List.of("curl", "-sSg", "-m", "120", "-w", "%{http_code}", "-X", method));
        words.addAll(curlOptions);
        if (body != null) {
            words.addAll(
                    List.of(
                            "-H",
                            "Content-Type: application/json",
                            "--data-binary",
                            body.toString()));
        }
        words.add(urls.get(node) + VERSION + path);
        try {
            String all =
                    new String(
                            new ProcessBuilder(words)
                                    .redirectErrorStream(true)
                                    .start()
                                    .getInputStream()
                                    .readAllBytes(),
                            StandardCharsets.UTF_8);
            return new Answer(
                    Integer.parseInt(all.substring(all.length() - 3)),
                    all.substring(0, all.length() - 3).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Learns the ids of what exists now.
    void learnIds() {
        for (String kind : List.of("services", "secrets", "configs")) {
            get("/" + kind)
                    .objects()
                    .forEach(each ->
                            names.put(each.text("ID"), "<" + each.text("Spec", "Name") + ">"));
        }
        get("/networks")
                .objects()
                .forEach(each -> names.put(each.text("Id"), "<" + each.text("Name") + ">"));
        get("/nodes")
                .objects()
                .forEach(each ->
                        names.put(
                                each.text("ID"), "<" + each.text("Description", "Hostname") + ">"));
    }

    /// Field → its values in all elements of an answer, sorted, without what differs between any two clusters.
    Map<String, List<String>> fields(Answer answer) {
        var fields = new TreeMap<String, List<String>>();
        add("status", answer.status(), fields);
        if (answer.body().startsWith("{") || answer.body().startsWith("[")) {
            answer.objects().forEach(each -> add("", each.members(), fields));
        } else if (!answer.body().isEmpty()) {
            answer.body().lines().forEach(line -> add("text", line, fields));
        }
        fields.values().forEach(values -> values.sort(null));
        return fields;
    }

    private void add(String path, @Nullable Object value, Map<String, List<String>> fields) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((key, each) ->
                    add(
                            (path.isEmpty() ? "" : path + ".") + general(key.toString()),
                            each,
                            fields));
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            list.forEach(each -> add(path, each, fields));
        } else {
            boolean counter =
                    path.endsWith("vxlanid_list")
                            || (value instanceof Number
                                    && path.matches(".*(Index|Pid|PID|[tT]ime|timeNano|Created)"));
            fields.computeIfAbsent(path, _ -> new ArrayList<>())
                    .add(counter ? "<number>" : general(Json.compact(value)));
        }
    }

    private String general(String text) {
        String plain =
                text.replaceAll("(?s)-----BEGIN.*END [A-Z ]*-----", "<pem>")
                        .replaceAll("^\"Up .*", "<up>")
                        .replaceAll("SWMTKN-[\\w-]+", "<token>")
                        .replaceAll("[0-9a-f]{64}", "<hex>")
                        .replaceAll("[A-Za-z0-9+/]{36,}=*", "<base64>")
                        .replaceAll("2\\d{3}-\\d\\d-\\d\\dT[\\d:.]+(Z|\\+00:00)", "<time>")
                        .replaceAll("\\b(10\\.\\d+|172\\.1[78])(\\.\\d+){2}\\b", "<address>")
                        .replaceAll("([0-9a-f]{2}:){5}[0-9a-f]{2}", "<mac>");
        return ID.matcher(plain)
                .replaceAll(id -> Matcher.quoteReplacement(names.getOrDefault(id.group(), "<id>")));
    }
}
