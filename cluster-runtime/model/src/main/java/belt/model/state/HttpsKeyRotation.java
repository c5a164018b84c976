package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.util.List;

/// The latest request to replace the ACME account and the keys of issued certificates. A client writes it, and the leader starts it.
///
/// @param id chosen by the client, so that a resumed command does not rotate twice
/// @param retired the secret ids of the certificates to replace
/// @param warnings the CAs at which the old account could not be deactivated, as sentences
public record HttpsKeyRotation(
        String id, boolean started, List<String> retired, List<String> warnings) {
    public static final ResourceType<HttpsKeyRotation> KIND =
            new ResourceType<>(
                    "https-key-rotation",
                    HttpsKeyRotation.class,
                    ResourceAccess.of(Level.READ, Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "latest";

    public HttpsKeyRotation {
        retired = List.copyOf(retired);
        warnings = List.copyOf(warnings);
    }

    public static HttpsKeyRotation requested(String id) {
        return new HttpsKeyRotation(id, false, List.of(), List.of());
    }
}
