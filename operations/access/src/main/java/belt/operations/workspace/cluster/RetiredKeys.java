package belt.operations.workspace.cluster;

import belt.core.Sha256;
import belt.operations.workspace.state.ClusterState;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The digests of the key files that rotations have replaced. The list is mirrored and only grows, so an outdated copy of the folder
/// neither uses such a key for new machines nor sends it back to the cluster.
public record RetiredKeys(Set<String> digests) {
    public static final String FILE = "retired-keys";

    /// The file with the serial numbers of revoked certificates, which provisioning installs.
    public static final String REVOKED_OPERATORS = "revoked-operators";

    public RetiredKeys {
        digests = Set.copyOf(digests);
    }

    public static RetiredKeys of(ClusterState cluster) {
        return parse(cluster.read(FILE).orElse(""));
    }

    public static RetiredKeys parse(String text) {
        return new RetiredKeys(
                text.lines().filter(line -> !line.isBlank()).collect(Collectors.toSet()));
    }

    public boolean contains(String content) {
        return digests.contains(Sha256.ofText(content));
    }

    /// @param prefix the beginning of a file's SHA-256 digest
    public boolean containsDigest(String prefix) {
        return !prefix.isEmpty() && digests.stream().anyMatch(each -> each.startsWith(prefix));
    }

    public RetiredKeys with(Collection<String> contents) {
        return new RetiredKeys(
                Stream.concat(digests.stream(), contents.stream().map(Sha256::ofText))
                        .collect(Collectors.toSet()));
    }

    public String text() {
        return digests.stream().sorted().map(each -> each + "\n").collect(Collectors.joining());
    }
}
