package belt.model;

import belt.core.Secret;
import belt.core.json.JsonReader;
import belt.model.Dialect.Rule;
import belt.model.image.ImageName;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Chooses the login with which a task's image is pulled. A service keeps its login when its image changes, and the engine's classic image
/// store sends a login to any registry. Compose services therefore use it only for its own registry; other services behave as in Swarm.
public final class PullLogin {
    private PullLogin() {}

    public static @Nullable Secret of(ServiceSpec spec) {
        Secret login = spec.registryAuth();
        return login != null
                        && spec.dialect().has(Rule.LOGIN_PER_REGISTRY)
                        && isForAnotherRegistry(login, spec.image())
                ? null
                : login;
    }

    private static boolean isForAnotherRegistry(Secret login, String image) {
        try {
            return JsonReader.of(Base64.getUrlDecoder().decode(login.reveal())).value()
                            instanceof Map<?, ?> fields
                    && fields.get("serveraddress") instanceof String address
                    && !address.isEmpty()
                    && !ImageName.registry(address.replaceFirst("^https?://", "") + "/")
                            .equals(ImageName.registry(image));
        } catch (IllegalArgumentException | JsonReader.Malformed _) {
            return false;
        }
    }
}
