package belt.model.image;

import belt.core.Secret;
import belt.core.Sha256;
import belt.core.json.JsonReader;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// How the registry login that a service has compares with a client's. They are compared by fingerprint, so that neither side has to reveal
/// its login.
public enum LoginMatch {
    NONE,
    SAME,
    SAME_USER,
    OTHER_USER;

    public static LoginMatch of(@Nullable Secret stored, String fingerprint) {
        if (stored == null || !hasSecret(stored)) {
            return NONE;
        }
        if (fingerprint.equals(fingerprint(stored))) {
            return SAME;
        }
        return fingerprint.startsWith(userDigest(stored)) ? SAME_USER : OTHER_USER;
    }

    /// Clients that are not logged in send a login without one.
    public static boolean hasSecret(Secret login) {
        Map<?, ?> fields = fields(login);
        return fields.containsKey("password") || fields.containsKey("identitytoken");
    }

    public static String fingerprint(Secret login) {
        return userDigest(login) + Sha256.ofText(login.reveal());
    }

    private static String userDigest(Secret login) {
        return Sha256.ofText(Objects.toString(fields(login).get("username"), ""));
    }

    private static Map<?, ?> fields(Secret login) {
        try {
            return JsonReader.of(Base64.getUrlDecoder().decode(login.reveal())).value()
                            instanceof Map<?, ?> fields
                    ? fields
                    : Map.of();
        } catch (IllegalArgumentException | JsonReader.Malformed _) {
            return Map.of();
        }
    }
}
