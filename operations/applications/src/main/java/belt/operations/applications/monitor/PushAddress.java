package belt.operations.applications.monitor;

import belt.client.ClusterClient;
import belt.client.SharedFile;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.operations.workspace.state.SecretWords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// The address to which the leader sends its metrics. It is a label of the cluster; one with a password is a secret, which the
/// label names behind a `#`.
public record PushAddress(ClusterClient manager) {
    public static final String LABEL = "belt.influx-url";

    private static final String SECRET = "belt-influx-";

    private String label() {
        return manager.cluster().inspect().labels().getOrDefault(LABEL, "");
    }

    /// Without its password; empty if nothing is sent.
    public String shown() {
        return SecretWords.redacted(label().replaceFirst("#" + SECRET + "\\w+$", ""));
    }

    /// Whether it is this one, whatever its password is.
    public boolean isLike(String url) {
        boolean exposed = hasPassword(label()) && !label().contains("#" + SECRET);
        return !exposed && shown().equals(SecretWords.redacted(url));
    }

    public static boolean hasPassword(String url) {
        return !SecretWords.redacted(url).equals(url);
    }

    /// @param url empty for none
    public void set(ClusterClient changes, String url) {
        List<SharedFile> former =
                manager.files().list(SharedFile.Kind.SECRET).stream()
                        .filter(each -> each.labels().containsKey(LABEL))
                        .toList();
        String label = url;
        if (hasPassword(url)) {
            String name = SECRET + RandomId.next();
            changes.files()
                    .create(
                            new FileSpec(
                                    FileKind.SECRET,
                                    name,
                                    Map.of(LABEL, ""),
                                    "",
                                    Bytes.of(url.getBytes(StandardCharsets.UTF_8))));
            label = SecretWords.redacted(url) + "#" + name;
        }
        changes.cluster().setLabel(LABEL, label);
        former.forEach(each -> changes.files().remove(SharedFile.Kind.SECRET, each.id()));
    }
}
