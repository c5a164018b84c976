package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;

/// The cluster's account at every ACME CA. The secret content is its private key.
///
/// @param thumbprint of the public key, with which the proxy responds to challenges
public record AcmeAccount(String thumbprint) {
    public static final ResourceType<AcmeAccount> KIND =
            new ResourceType<>(
                    "acme-account",
                    AcmeAccount.class,
                    ResourceAccess.of(Level.ADMIN, Level.LEADER).withRemove(Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "belt-acme-account";
}
