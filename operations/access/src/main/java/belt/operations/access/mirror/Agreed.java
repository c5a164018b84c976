package belt.operations.access.mirror;

import belt.core.json.JsonObject;
import belt.operations.workspace.state.ClusterState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What a folder last knew of the mirror, by which it tells its own changes from those of others.
///
/// @param mark which state of the mirror that was
/// @param digests of the entries in that state, by key
/// @param sent digests that the folder has sent since, and that may have arrived; the empty one for a removal
record Agreed(Mark mark, Map<String, String> digests, Map<String, List<String>> sent) {
    static final Agreed NONE = new Agreed(Mark.NONE, Map.of(), Map.of());

    static final String FILE = "mirror.jsonl";

    /// @param epoch a random text; another one means that the mirror was begun anew
    /// @param revision the version of its last change
    /// @param managers the machines to ask first
    record Mark(String epoch, long revision, List<String> managers) {
        static final Mark NONE = new Mark("", 0, List.of());
    }

    /// The mark alone, which takes no time with thousands of machines.
    static Mark markOf(ClusterState cluster) {
        return lines(cluster)
                .findFirst()
                .map(Agreed::parse)
                .map(json ->
                        new Mark(
                                json.text("epoch"),
                                json.number("revision"),
                                json.texts("managers")))
                .orElse(Mark.NONE);
    }

    static Agreed of(ClusterState cluster) {
        JsonObject json = parse(lines(cluster).skip(1).findFirst().orElse(""));
        if (!json.has("digests")) {
            return NONE;
        }
        var sent = new HashMap<String, List<String>>();
        json.object("sent")
                .members()
                .keySet()
                .forEach(key -> sent.put(key, json.texts("sent", key)));
        return new Agreed(markOf(cluster), json.textMap("digests"), sent);
    }

    /// A folder that has lost its inventory has not removed all machines: it knows nothing.
    private static Stream<String> lines(ClusterState cluster) {
        return Files.exists(cluster.folder().resolve(Entries.MACHINES))
                ? cluster.read(FILE).orElse("").lines()
                : Stream.empty();
    }

    private static JsonObject parse(String line) {
        try {
            return JsonObject.parse(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            return JsonObject.empty(); // as a folder that never met the mirror
        }
    }

    /// The digest of the directory's files when the mirror last had all their content. Empty if this state has changed since then.
    static String pushedSources(ClusterState cluster) {
        return parse(lines(cluster).findFirst().orElse("")).text("sources");
    }

    void save(ClusterState cluster) {
        save(cluster, "");
    }

    /// @param sources see {@link #pushedSources}
    void save(ClusterState cluster, String sources) {
        JsonObject first =
                JsonObject.empty()
                        .put(1L, "format")
                        .put(mark.epoch(), "epoch")
                        .put(mark.revision(), "revision")
                        .put(mark.managers(), "managers")
                        .put(sources, "sources");
        cluster.write(
                FILE,
                first + "\n" + JsonObject.empty().put(digests, "digests").put(sent, "sent") + "\n");
    }

    /// Empty for an entry that was not there.
    String digest(String key) {
        return digests.getOrDefault(key, "");
    }

    /// Whether nobody else has changed an entry of the mirror.
    boolean expects(String key, String digest) {
        return digest.equals(digest(key)) || sent.getOrDefault(key, List.of()).contains(digest);
    }

    static Map<String, String> digestsOf(Map<String, String> entries) {
        var digests = new HashMap<String, String>();
        entries.forEach((key, value) -> digests.put(key, Entries.digest(value)));
        return digests;
    }
}
