package belt.model.image;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tag of an image that an adoption has stored in the cluster. Storing changes the digest, so the tag lists the digests under which
/// the server pulled the image. A later pull of one of them is not a change.
public final class AdoptedTag {
    private static final String PREFIX = "adopted-";

    /// A tag has at most 128 characters.
    private static final int MAX_DIGESTS = 9;

    private AdoptedTag() {}

    public static String of(String digest, List<String> registryDigests) {
        return Stream.concat(
                        Stream.of(digest),
                        registryDigests.stream().filter(ClusterImage::isDigest).sorted())
                .map(ClusterImage::shortId)
                .distinct()
                .limit(MAX_DIGESTS)
                .collect(Collectors.joining("-", PREFIX, ""));
    }

    public static boolean isAdopted(String reference) {
        return ClusterImage.find(reference)
                .filter(image -> image.tag().startsWith(PREFIX))
                .isPresent();
    }

    /// Whether the reference names an adopted copy of the image with this digest.
    public static boolean isCopyOf(String reference, String registryDigest) {
        return ClusterImage.find(reference)
                .map(ClusterImage::tag)
                .filter(tag ->
                        tag.startsWith(PREFIX)
                                && ClusterImage.isDigest(registryDigest)
                                && tag.contains("-" + ClusterImage.shortId(registryDigest)))
                .isPresent();
    }
}
