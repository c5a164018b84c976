package belt.model;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The oldest release that belt works with. Nodes are judged by their features, because a build from source can have any version.
public final class MinimumVersion {
    private static final int MAJOR = 0;
    private static final int MINOR = 4;

    public static final String TEXT = MAJOR + "." + MINOR + ".0";

    /// The feature that this release introduced on every node, and that its API shows.
    public static final String FEATURE = "ticket-specs";

    /// What every node of this release reports. Newer nodes report the same, because its leader tests these before it promotes a node or
    /// gives it work.
    public static final List<String> FEATURES =
            List.of(
                    "files",
                    "root-rotation",
                    "raft-key",
                    "key-rotation",
                    "operators",
                    "api-tls-reload",
                    "history",
                    FEATURE,
                    "https",
                    "proxy-options",
                    "dns",
                    "access-policy",
                    "protected-routes",
                    "queries",
                    "claims",
                    "volumes",
                    "state-resources",
                    NodeDescription.SITES,
                    "lookups",
                    "subscriptions");

    private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})\\b");

    private MinimumVersion() {}

    /// For programs of which only the version is known. False for a text that is not a version, such as `dev`.
    public static boolean isAbove(String version) {
        Matcher parts = VERSION.matcher(version);
        if (!parts.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(parts.group(1));
        return major == MAJOR ? Integer.parseInt(parts.group(2)) < MINOR : major < MAJOR;
    }

    /// Whether a node is older. One that has not described itself yet has no platform, and is not.
    public static boolean excludes(Platform platform, List<String> features) {
        return !platform.os().isEmpty() && !features.contains(FEATURE);
    }
}
