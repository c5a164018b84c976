package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.util.List;
import java.util.stream.Stream;

/// Which operator credentials the nodes accept. The leader sends it at the start of each session, so a node that missed a rotation or a
/// revocation catches up. It contains only public keys.
///
/// @param revision increases with every change
public record AccessPolicy(long revision, Api api, Ssh ssh) {
    public static final ResourceType<AccessPolicy> KIND =
            new ResourceType<>(
                    "access-policy",
                    AccessPolicy.class,
                    ResourceAccess.of(Level.ADMIN, Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "current";

    /// The relayed query to which a node responds with the revision that it has applied.
    public static final String STATUS = "/belt/v1/access";

    public static final AccessPolicy NONE =
            new AccessPolicy(0, new Api("", "", ""), new Ssh("", List.of(), List.of()));

    /// Certificates of operator CAs, in PEM.
    ///
    /// @param roots the CAs to trust; empty for no change
    /// @param issuer the CA that must have signed the node's API certificate; empty for any
    /// @param former replaced CAs that some nodes may still use
    public record Api(String roots, String issuer, String former) {}

    /// @param key the type and Base64 of the cluster's key
    /// @param replaced the Base64 of the keys that it replaces
    /// @param revoked the Base64 of revoked admins' keys
    public record Ssh(String key, List<String> replaced, List<String> revoked) {
        public Ssh {
            replaced = List.copyOf(replaced);
            revoked = List.copyOf(revoked);
        }
    }

    public AccessPolicy withApi(Api next) {
        return with(next, ssh);
    }

    public AccessPolicy replacingSshKeys(List<String> old, String key) {
        return with(api, new Ssh(key, union(ssh.replaced(), old), ssh.revoked()));
    }

    public AccessPolicy revokingSshKeys(List<String> keys) {
        return with(api, new Ssh(ssh.key(), ssh.replaced(), union(ssh.revoked(), keys)));
    }

    private AccessPolicy with(Api nextApi, Ssh nextSsh) {
        return nextApi.equals(api) && nextSsh.equals(ssh)
                ? this
                : new AccessPolicy(revision + 1, nextApi, nextSsh);
    }

    private static List<String> union(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
