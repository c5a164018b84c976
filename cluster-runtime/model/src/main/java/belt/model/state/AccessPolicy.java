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
            new AccessPolicy(
                    0, new Api("", "", ""), new Ssh("", List.of(), List.of(), Rotation.NONE));

    /// Certificates of operator CAs, in PEM.
    ///
    /// @param roots the CAs to trust; empty for no change
    /// @param issuer the CA that must have signed the node's API certificate; empty for any
    /// @param former replaced CAs that some nodes may still use
    public record Api(String roots, String issuer, String former) {}

    /// @param key the type and Base64 of the cluster's key
    /// @param replaced the Base64 of the keys that it replaces
    /// @param revoked the Base64 of revoked admins' keys
    public record Ssh(String key, List<String> replaced, List<String> revoked, Rotation rotation) {
        public Ssh {
            replaced = List.copyOf(replaced);
            revoked = List.copyOf(revoked);
        }
    }

    /// A new SSH key that nodes authorize beside the old ones, until a login has proven it.
    ///
    /// @param key its type and Base64; empty if there is none
    /// @param old the Base64 of the keys that it will replace
    /// @param mark the comment that nodes append to it
    public record Rotation(String key, List<String> old, String mark) {
        public static final Rotation NONE = new Rotation("", List.of(), "");

        public Rotation {
            old = List.copyOf(old);
        }

        /// The keys that a rotation to another key has to replace. They include this one's, if it was abandoned.
        public List<String> replacedBy(String next, List<String> known) {
            return Stream.of(old, known, List.of(base64(key)))
                    .flatMap(List::stream)
                    .filter(each -> !each.isEmpty() && !each.equals(base64(next)))
                    .distinct()
                    .toList();
        }

        private static String base64(String key) {
            return key.substring(key.indexOf(' ') + 1);
        }
    }

    public AccessPolicy withApi(Api next) {
        return with(next, ssh);
    }

    public AccessPolicy addingSshKey(List<String> old, String key, String mark) {
        var rotation = new Rotation(key, ssh.rotation().replacedBy(key, old), mark);
        return with(api, new Ssh(ssh.key(), ssh.replaced(), ssh.revoked(), rotation));
    }

    public AccessPolicy replacingSshKeys(List<String> old, String key) {
        List<String> replaced = union(ssh.replaced(), ssh.rotation().replacedBy(key, old));
        return with(api, new Ssh(key, replaced, ssh.revoked(), Rotation.NONE));
    }

    public AccessPolicy revokingSshKeys(List<String> keys) {
        return with(
                api,
                new Ssh(ssh.key(), ssh.replaced(), union(ssh.revoked(), keys), ssh.rotation()));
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
