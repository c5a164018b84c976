package belt.agent.image;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.engine.EngineImages;
import belt.model.image.ClusterImage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records which images of the engine belt has pulled or built, with one file for each. The engine cannot tell them from images that
/// were loaded by hand. Losing a record only means that the image is kept.
final class ImageOrigins {
    private static final Logger LOG = LoggerFactory.getLogger(ImageOrigins.class);
    private static final RecordCodec<Origin> CODEC = RecordCodec.of(Origin.class);
    private static final Pattern BUILD_STEP = Pattern.compile(" ---> ([0-9a-f]{12})\\s*");
    private static final Pattern INSTRUCTION = Pattern.compile("Step \\d+/\\d+ : (\\w+)");

    /// @param repository where the image was pulled from; empty if it was built
    public record Origin(String repository) {
        static final Origin BUILD = new Origin("");
    }

    private final Path folder;

    /// The latest credentials for each repository. They are never written to disk here.
    private final Map<String, Secret> logins = new ConcurrentHashMap<>();

    ImageOrigins(Path folder) {
        this.folder = folder;
    }

    @Nullable Secret login(String reference) {
        return logins.get(repository(reference));
    }

    /// A reference without its tag and digest, spelled as the engine lists it.
    static String repository(String reference) {
        return reference
                .replaceFirst("^(docker\\.io/)?(library/)?", "")
                .replaceFirst("@.*", "")
                .replaceFirst(":[^:/]*$", "");
    }

    void rememberLogin(String reference, @Nullable Secret login) {
        if (login != null) {
            logins.put(repository(reference), login);
        }
    }

    void pulled(String id, String reference, @Nullable Secret login) {
        rememberLogin(reference, login);
        write(id, new Origin(repository(reference)));
    }

    /// Records the image of each step from the output of one build, so that failed builds are covered too.
    Consumer<String> buildRecorder() {
        var isBase = new AtomicBoolean(true);
        return line -> {
            Matcher instruction = INSTRUCTION.matcher(line);
            Matcher step = BUILD_STEP.matcher(line);
            if (instruction.lookingAt()) {
                isBase.set(instruction.group(1).equalsIgnoreCase("FROM"));
            } else if (step.matches() && !isBase.get()) {
                write(step.group(1), Origin.BUILD);
            }
        };
    }

    Optional<Origin> find(String id) {
        try {
            return Optional.of(CODEC.decode(Files.readAllBytes(file(id))));
        } catch (IOException | MalformedException _) {
            return Optional.empty();
        }
    }

    /// Deletes the records of all other images.
    void retain(List<EngineImages.Listed> images) throws IOException {
        Set<Path> kept = images.stream().map(image -> file(image.id())).collect(Collectors.toSet());
        for (File each : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
            if (!kept.contains(each.toPath())) {
                Files.deleteIfExists(each.toPath());
            }
        }
    }

    private void write(String id, Origin origin) {
        try {
            if (!find(id).equals(Optional.of(origin))) {
                Files.createDirectories(folder);
                AtomicFile.of(file(id)).write(CODEC.encode(origin));
            }
        } catch (IOException | BeltException e) {
            LOG.warn("cannot record the origin of image {}: {}", id, e.getMessage());
        }
    }

    private Path file(String id) {
        return folder.resolve(ClusterImage.shortId(id));
    }
}
