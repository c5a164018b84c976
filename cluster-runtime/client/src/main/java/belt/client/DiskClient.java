package belt.client;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.CopyMetadata;
import belt.model.InactiveCopy;
import belt.model.NodeVolumes;
import belt.model.StagedCopy;
import belt.model.VolumeIdentity;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The volumes on one node's own disk, and their staged and retained copies.
public final class DiskClient {

    private final ApiRequests api;

    DiskClient(ApiRequests api) {
        this.api = api;
    }

    /// What the node has now; empty if its version cannot tell.
    public Optional<NodeVolumes> volumes() {
        return api.find("/belt/v1/volumes").map(VolumeDocuments::volumes);
    }

    /// Without their labels, and of a snapshot only the source. None if the node's version does not manage copies.
    public List<InactiveCopy> copies() {
        return api.find("/belt/v1/volume-copies").stream()
                .flatMap(reply -> reply.objects("Copies").stream())
                .map(DiskClient::copy)
                .toList();
    }

    /// Begins a copy, and discards earlier incomplete copies of the volume.
    public StagedCopy stage(String volume, VolumeIdentity identity, Map<String, String> labels) {
        JsonObject reply = api.object(post(volume, "stage", body(identity).put(labels, "Labels")));
        return new StagedCopy(reply.text("Directory"), reply.number("FreeBytes"));
    }

    /// Writes a staged copy to disk and marks it complete.
    public void seal(String volume, VolumeIdentity identity) {
        post(volume, "seal", body(identity));
    }

    /// Deletes a staged copy that no claim will name.
    public void discard(String volume, VolumeIdentity identity) {
        post(volume, "discard", body(identity));
    }

    /// Makes a sealed copy the volume's content, for clusters whose claims cannot carry identities yet.
    public void activate(String volume, VolumeIdentity identity) {
        post(volume, "activate", body(identity));
    }

    public void removeCopy(String volume, String id) {
        post(volume, "remove-copy", JsonObject.empty().put(id, "ID"));
    }

    /// Opens the tar archive of a task that exports snapshots, which is possible once; empty until the task has downloaded them.
    public Optional<InputStream> takeExport(String task) {
        try {
            return Optional.of(api.stream("/belt/v1/snapshot-exports/" + ApiRequests.word(task)));
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    private static JsonObject body(@Nullable VolumeIdentity identity) {
        return VolumeDocuments.withIdentity(JsonObject.empty(), identity);
    }

    private byte[] post(String volume, String action, JsonObject body) {
        return api.post("/belt/v1/volumes/" + ApiRequests.word(volume) + "/" + action, body);
    }

    static InactiveCopy copy(JsonObject json) {
        VolumeIdentity source = VolumeDocuments.identity(json.object("Snapshot"));
        return new InactiveCopy(
                json.text("ID"),
                new CopyMetadata(
                        json.text("Volume"),
                        Map.of(),
                        CopyMetadata.State.valueOf(json.text("State").toUpperCase(Locale.ROOT)),
                        Instant.parse(json.text("CreatedAt")),
                        VolumeDocuments.identity(json.object("Former")),
                        VolumeDocuments.identity(json.object("Staged")),
                        Duration.ofSeconds(json.number("AgeSeconds")),
                        source == null
                                ? null
                                : new CopyMetadata.Snapshot(source, "", Duration.ZERO, 0)),
                json.text("Directory"),
                json.number("Size"));
    }
}
