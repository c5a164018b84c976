package belt.engine;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;

/// Occupies container names with placeholders, which have an empty image and never run.
public final class ReservedNames {
    /// Its value is the project.
    public static final String LABEL = "belt.reserved-for";

    private static final String NAME_LABEL = "belt.reserved-name";

    /// `docker ps` shows this name.
    private static final String IMAGE = "adopted-by-belt";

    private static final int EMPTY_ARCHIVE_BYTES = 1024;

    private final DockerEngine engine;
    private final EngineApi api;

    ReservedNames(DockerEngine engine, EngineApi api) {
        this.engine = engine;
        this.api = api;
    }

    /// Skips the names that are in use.
    public void reserve(String project, List<String> names)
            throws IOException, InterruptedException {
        List<String> held =
                engine.list(LABEL + "=" + project).values().stream()
                        .map(labels -> labels.getOrDefault(NAME_LABEL, ""))
                        .toList();
        for (String name : names) {
            if (!held.contains(name)) {
                create(project, name);
            }
        }
    }

    private void create(String project, String name) throws IOException, InterruptedException {
        if (engine.findImage(IMAGE).isEmpty()) {
            try (EngineApi.Stream reply =
                    api.upload(
                            "/images/create?fromSrc=-&tag=latest&repo=" + IMAGE,
                            new ByteArrayInputStream(new byte[EMPTY_ARCHIVE_BYTES]),
                            Map.of())) {
                reply.body().transferTo(OutputStream.nullOutputStream());
            }
        }
        JsonObject body =
                JsonObject.of(
                        Map.of(
                                "Image",
                                IMAGE,
                                "Cmd",
                                List.of("belt help adoption"),
                                "Labels",
                                Map.of(LABEL, project, NAME_LABEL, name),
                                "HostConfig",
                                Map.of("NetworkMode", "none")));
        try {
            api.post("/containers/create?name=" + EngineApi.encode(name), body);
        } catch (BeltException.Conflict _) {
            // Another container has the name.
        }
    }

    public void release(String project) throws InterruptedException {
        for (String id : engine.list(LABEL + "=" + project).keySet()) {
            engine.remove(id);
            try {
                api.delete("/images/" + IMAGE);
            } catch (BeltException.Conflict | BeltException.NotFound _) {
                // The image is removed with the last placeholder.
            }
        }
    }
}
