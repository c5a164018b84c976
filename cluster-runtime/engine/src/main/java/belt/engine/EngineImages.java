package belt.engine;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The images of an engine. Archives pass as streams, whatever their size.
public final class EngineImages {
    /// An image in the engine, or a step of a build.
    ///
    /// @param parent the id of the step before it; empty unless it was built here
    /// @param digests its names in registries, `nginx@sha256:…`
    public record Listed(
            String id, String parent, List<String> tags, List<String> digests, Instant created) {}

    /// Reads an archive.
    @FunctionalInterface
    public interface Reader<T> {
        T read(InputStream archive) throws IOException;
    }

    private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(10);

    private final EngineApi api;

    EngineImages(EngineApi api) {
        this.api = api;
    }

    /// Builds with the engine's classic builder. Interrupting the caller ends the build.
    ///
    /// @param options the parameters of `POST /build`
    /// @param logins as in `X-Registry-Config`; null if none
    /// @param output gets what the build prints, in pieces
    /// @return the image's id
    /// @throws BeltException.OperationFailed with the engine's message if the build fails
    public String build(
            Map<String, String> options,
            @Nullable Secret logins,
            InputStream context,
            Consumer<String> output)
            throws InterruptedException {
        var path = new StringBuilder("/build?version=1&forcerm=1");
        options.forEach((name, value) ->
                path.append('&').append(name).append('=').append(EngineApi.encode(value)));
        var ids = new ArrayList<String>(); // one for each stage
        follow(
                api.upload(
                        path.toString(),
                        context,
                        logins == null ? Map.of() : Map.of("X-Registry-Config", logins.reveal())),
                step -> {
                    if (step.has("stream")) {
                        output.accept(step.text("stream"));
                    }
                    if (step.has("aux", "ID")) {
                        ids.add(step.text("aux", "ID"));
                    }
                });
        if (ids.isEmpty()) {
            throw new BeltException.OperationFailed(
                    EngineProblem.FAILED, "the build produced no image");
        }
        return ids.getLast();
    }

    /// Removes the entries of BuildKit's cache that have not been used for some time.
    public void pruneBuildCache(Duration unused) throws InterruptedException {
        api.post(
                "/build/prune?all=1&filters="
                        + EngineApi.encode("{\"until\":[\"" + unused.toSeconds() + "s\"]}"),
                null);
    }

    /// Loads an archive as `docker save` writes it.
    public void load(InputStream archive) throws InterruptedException {
        follow(
                api.upload("/images/load?quiet=1", archive, Map.of()),
                step -> {
                    // The containerd store reports this as progress, and keeps the unusable image.
                    String text = step.text("stream");
                    if (text.startsWith("Error unpacking image")) {
                        throw new BeltException.OperationFailed(EngineProblem.FAILED, text.strip());
                    }
                });
    }

    /// Makes an image of a root file system, with the tag `latest`.
    void importArchive(String name, InputStream archive) throws InterruptedException {
        follow(
                api.upload("/images/create?fromSrc=-&tag=latest&repo=" + name, archive, Map.of()),
                _ -> {});
    }

    /// The failure that a line of a progress stream reports. The API has deprecated `error` in favor of `errorDetail`.
    static Optional<String> findError(JsonObject step) {
        JsonObject detail = step.object("errorDetail");
        return Stream.of(
                        detail.text("message"),
                        step.text("error"),
                        detail.isEmpty() ? "" : detail.toString())
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    private static void follow(EngineApi.Stream progress, Consumer<JsonObject> steps)
            throws InterruptedException {
        try (progress) {
            var lines =
                    new BufferedReader(
                            new InputStreamReader(progress.body(), StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonObject step = line.isBlank() ? JsonObject.empty() : JsonObject.parse(line);
                Optional<String> error = findError(step);
                if (error.isPresent()) {
                    throw new BeltException.OperationFailed(EngineProblem.FAILED, error.get());
                }
                steps.accept(step);
            }
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("an answer of the engine");
            }
            throw new BeltException.OperationFailed(
                    EngineProblem.FAILED, "the engine's response was interrupted", e);
        }
    }

    /// Reads an image as `docker save` writes it.
    public <T> T save(String id, Reader<T> reader) throws IOException, InterruptedException {
        try (EngineApi.Stream archive = api.stream("GET", "/images/" + id + "/get", Map.of())) {
            return reader.read(archive.body());
        }
    }

    /// @param name with a tag
    public void tag(String id, String name) throws InterruptedException {
        int colon = name.lastIndexOf(':');
        api.post(
                "/images/"
                        + id
                        + "/tag?repo="
                        + EngineApi.encode(name.substring(0, colon))
                        + "&tag="
                        + EngineApi.encode(name.substring(colon + 1)),
                null);
    }

    /// All images, with the steps of builds.
    public List<Listed> list() throws InterruptedException {
        var all = new ArrayList<Listed>();
        for (JsonObject each : api.list("/images/json?all=1")) {
            all.add(
                    new Listed(
                            each.text("Id"),
                            each.text("ParentId"),
                            names(each.texts("RepoTags")),
                            names(each.texts("RepoDigests")),
                            Instant.ofEpochSecond(each.number("Created"))));
        }
        return all;
    }

    private static List<String> names(List<String> names) {
        return names.stream().filter(name -> !name.startsWith("<none>")).toList();
    }

    /// The ids of the images of all containers, running or not.
    public Set<String> ofContainers() throws InterruptedException {
        var ids = new HashSet<String>();
        api.list("/containers/json?all=1").forEach(each -> ids.add(each.text("ImageID")));
        return ids;
    }

    /// Removes an image with all its names.
    ///
    /// @throws BeltException.Conflict if a container or another image needs it
    public void remove(Listed image) throws InterruptedException {
        for (String name :
                Stream.of(image.tags(), image.digests(), List.of(image.id()))
                        .flatMap(List::stream)
                        .toList()) {
            untag(name);
        }
    }

    /// Removes one name, and the image with its last name. Has no effect if the name does not exist.
    public void untag(String name) throws InterruptedException {
        try {
            api.delete("/images/" + name);
        } catch (BeltException.NotFound _) { // already removed
        }
    }

    /// Whether the engine uses the containerd image store. There an image's id is the digest of its manifest instead of its configuration.
    public boolean usesContainerd() throws InterruptedException {
        return api.get("/info").plain("DriverStatus").contains("io.containerd.snapshotter");
    }

    /// Whether a registry confirms that it has an image; false also if it refuses the request or does not answer.
    ///
    /// @param reference `repository@digest`
    /// @param login as in `X-Registry-Auth`; null if none
    public boolean isInRegistry(String reference, @Nullable Secret login)
            throws InterruptedException {
        Map<String, String> headers =
                login == null ? Map.of() : Map.of("X-Registry-Auth", login.reveal());
        try {
            return api.within(
                    REGISTRY_TIMEOUT,
                    () -> {
                        api.stream("GET", "/distribution/" + reference + "/json", headers).close();
                        return true;
                    });
        } catch (BeltException _) {
            return false;
        }
    }

    /// Where the engine keeps its data.
    public Path folder() throws InterruptedException {
        return Path.of(api.get("/info").text("DockerRootDir"));
    }

    /// The paths of an image's `VOLUME` instructions.
    ///
    /// @throws BeltException.NotFound if the engine does not have the image
    public List<String> volumes(String reference) throws InterruptedException {
        return api.get("/images/" + reference + "/json").object("Config", "Volumes").names();
    }
}
