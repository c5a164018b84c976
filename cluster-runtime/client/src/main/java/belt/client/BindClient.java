package belt.client;

import belt.client.link.Patience;
import belt.core.BeltException;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.model.BindStatus;
import belt.model.WrittenFiles;
import belt.model.image.FileIndex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// The files of bind mounts on this client's node.
public final class BindClient {
    private static final String PATH = "/belt/v1/binds";
    private static final int COPIES_PER_REQUEST = 1500;

    /// The node may have to read a large source before it responds.
    private static final Patience SLOW = Patience.of(Duration.ofSeconds(10), Duration.ofHours(1));

    private final ApiRequests api;

    BindClient(ApiRequests api) {
        this.api = api;
    }

    /// The files in a pinned image; empty if it is lost.
    public Optional<FileIndex> findIndex(String image) {
        return find("/index", Map.of("image", image), FileIndex.class);
    }

    /// The layers that an upload to this node must contain.
    public Set<String> missingLayers(List<String> layers) {
        byte[] request = String.join("\n", layers).getBytes(StandardCharsets.UTF_8);
        byte[] response = api.send("POST", PATH + "/missing", request).body();
        return new String(response, StandardCharsets.UTF_8).lines().collect(Collectors.toSet());
    }

    /// The files that were written since a container was created, but at most `age` ago; empty if the volume is gone.
    public Optional<WrittenFiles> findWritten(
            String volume, String subpath, String container, Duration age) {
        return find(
                "/written",
                Map.of(
                        "volume",
                        volume,
                        "subpath",
                        subpath,
                        "container",
                        container,
                        "seconds",
                        Long.toString(age.toSeconds())),
                WrittenFiles.class);
    }

    /// Records that a checkout has received these files.
    public void recordCopies(String volume, List<BindStatus.Copy> copies) {
        copies.stream()
                .gather(Gatherers.windowFixed(COPIES_PER_REQUEST))
                .forEach(batch ->
                        api.send(
                                "POST",
                                PATH + "/copies?volume=" + ApiRequests.word(volume),
                                RecordCodec.of(BindStatus.Copies.class)
                                        .encode(new BindStatus.Copies(batch))));
    }

    private <T extends Record> Optional<T> find(
            String route, Map<String, String> query, Class<T> type) {
        try {
            return Optional.of(
                    RecordCodec.of(type)
                            .decode(api.get(PATH + route + ApiRequests.query(query), SLOW).body()));
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        } catch (MalformedException e) {
            throw api.notUnderstood(new IOException(e.getMessage(), e));
        }
    }
}
