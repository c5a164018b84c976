package belt.operations.applications.stack.image;

import belt.core.Secret;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Environment;
import java.util.Map;

/// The operator's registry logins for one deployment.
///
/// @param scope which of them the cluster may store
public record ImageLogins(Map<String, Secret> byImage, Images.LoginScope scope) {
    public static final ImageLogins NONE = new ImageLogins(Map.of(), Images.LoginScope.ALL);

    /// The logins for `--with-registry-auth`.
    public static ImageLogins all(Environment environment, StackSpec stack)
            throws InterruptedException {
        return new ImageLogins(RegistryLogins.of(environment, stack), Images.LoginScope.ALL);
    }

    /// The logins that may be sent to a node, by image.
    public Map<String, Secret> sendable() {
        return scope == Images.LoginScope.STORED ? Map.of() : byImage;
    }
}
