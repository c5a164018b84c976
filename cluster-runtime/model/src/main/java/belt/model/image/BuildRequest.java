package belt.model.image;

import belt.core.Bytes;
import belt.core.Secret;
import belt.core.TextFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// A build, as the operator sends it to a node before the files. Components are only added at the end. Older nodes ignore them, so one
/// that affects the image also needs a capability in {@link BuilderInfo}.
///
/// @param name the same for all builds of a service, which lets BuildKit reuse its copy of the context
/// @param dockerfile its text
/// @param classicDockerfile its path in the context, which selects the classic builder; empty for BuildKit
/// @param directories the names of the additional contexts whose files follow those of the main context
/// @param images the images that names in the Dockerfile stand for
/// @param extraHosts each as `name:address`
/// @param secrets by id
/// @param logins by registry, as in `X-Registry-Auth`
public record BuildRequest(
        String name,
        String dockerfile,
        String classicDockerfile,
        BuildOptions options,
        List<String> directories,
        Map<String, String> images,
        List<String> extraHosts,
        Map<String, Bytes> secrets,
        Map<String, Secret> logins) {
    /// BuildKit's limit.
    public static final int MAX_SECRET_BYTES = 500 << 10;

    public BuildRequest {
        directories = List.copyOf(directories);
        images = Map.copyOf(images);
        extraHosts = List.copyOf(extraHosts);
        secrets = Map.copyOf(secrets);
        logins = Map.copyOf(logins);
    }

    /// Decodes the text as the file that it was, because belt 0.4.0 sends it with its byte order mark.
    public Dockerfile parseDockerfile() {
        return Dockerfile.parse(
                TextFile.decode("Dockerfile", dockerfile.getBytes(StandardCharsets.UTF_8)));
    }

    /// Whether text can name a secret or an additional context without being read as further options.
    public static boolean isName(String text) {
        return text.matches("[\\w./:@+-]+");
    }
}
