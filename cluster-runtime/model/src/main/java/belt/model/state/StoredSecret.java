package belt.model.state;

import belt.core.Secret;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.SecretReferences;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// A value that the services of one project use through {@link SecretReferences}. The value is the resource's secret content.
///
/// @param version counts its values from 1
/// @param author who has set the current one
public record StoredSecret(String project, String name, long version, String author) {
    public static final ResourceType<StoredSecret> KIND =
            new ResourceType<>(
                    "stored-secret",
                    StoredSecret.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));

    /// Linux allows twice as much for a variable or an argument.
    public static final int MAX_BYTES = 64 << 10;

    /// The start of the names of a project's resources.
    public static String prefix(String project) {
        return project + "/";
    }

    public static String resourceName(String project, String name) {
        return prefix(project) + name;
    }

    /// Why a value cannot be stored. An empty one would change what `${NAME:-default}` means in services that are already deployed.
    public static Optional<String> findFault(Secret value) {
        String text = value.reveal();
        if (text.isEmpty()) {
            return Optional.of("is empty");
        }
        if (text.indexOf('\0') >= 0) {
            return Optional.of("contains a NUL byte");
        }
        return text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES
                ? Optional.of("has more than " + MAX_BYTES + " bytes")
                : Optional.empty();
    }
}
