package belt.model.image;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The name of an image that the cluster keeps itself: `belt.internal/shop_web:1@sha256:…`. No registry is asked for it.
///
/// @param repository without the host
/// @param tag `latest` if the name has none
/// @param digest of the image's configuration, which is its id and names its layers by their digests; empty if not pinned
public record ClusterImage(String repository, String tag, String digest) {
    public static final String HOST = "belt.internal";

    /// The parameter of a build that names, with commas, the images of the cluster that its Dockerfile needs.
    public static final String BASES = "bases";

    /// The tag of an image built from a compose file is this many hexadecimal digits of its sources' digest.
    public static final int BUILD_TAG_DIGITS = 16;

    private static final String PART = "[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*";
    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");
    private static final Pattern NAME =
            Pattern.compile(
                    Pattern.quote(HOST)
                            + "/("
                            + PART
                            + "(?:/"
                            + PART
                            + ")*)(?::(\\w[\\w.-]{0,127}))?(?:@("
                            + DIGEST
                            + "))?");
    private static final int MAX_LENGTH = 400;

    /// Empty for all other names.
    public static Optional<ClusterImage> find(String reference) {
        Matcher name = NAME.matcher(reference);
        if (reference.length() > MAX_LENGTH || !name.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new ClusterImage(
                        name.group(1),
                        Objects.requireNonNullElse(name.group(2), "latest"),
                        Objects.requireNonNullElse(name.group(3), "")));
    }

    public static boolean isDigest(String text) {
        return DIGEST.matcher(text).matches();
    }

    /// The digits of a digest.
    public static String hex(String digest) {
        return digest.substring(digest.indexOf(':') + 1);
    }

    /// The first digits of a digest, as docker shows ids.
    public static String shortId(String digest) {
        return hex(digest).substring(0, 12);
    }

    /// With host and tag, without the digest.
    public String name() {
        return HOST + "/" + repository + ":" + tag;
    }

    /// An engine knows digests only of images that it has pulled, so there the digest is the tag.
    public String engineName() {
        return digest.isEmpty() ? name() : HOST + "/" + repository + ":" + hex(digest);
    }

    public ClusterImage pinned(String other) {
        return new ClusterImage(repository, tag, other);
    }

    /// Whether this names a build, which a deployment repeats if the image is missing.
    public boolean isBuild() {
        return tag.matches("[0-9a-f]{" + BUILD_TAG_DIGITS + "}");
    }

    /// The digest in a name that {@link #engineName} returned; empty for other names.
    public static Optional<String> findDigest(String engineName) {
        return find(engineName)
                .map(image -> "sha256:" + image.tag())
                .filter(ClusterImage::isDigest);
    }

    /// The name that images use for a kernel's machine type.
    public static String architecture(String machine) {
        return switch (machine) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            default -> machine.startsWith("armv") ? "arm" : machine;
        };
    }
}
