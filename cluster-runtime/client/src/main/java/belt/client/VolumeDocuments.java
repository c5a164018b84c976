package belt.client;

import belt.core.json.JsonObject;
import belt.model.BindStatus;
import belt.model.ClaimChange;
import belt.model.ComposeContainer;
import belt.model.FileConflict;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.PortHolder;
import belt.model.Protocol;
import belt.model.VolumeIdentity;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Converts volume identities and reports between the model and the API's JSON.
final class VolumeDocuments {
    private VolumeDocuments() {}

    /// Reads the member `Identity`; null if it is missing.
    static @Nullable VolumeIdentity identity(JsonObject parent) {
        return parent.has("Identity")
                ? new VolumeIdentity(
                        parent.text("Identity", "ID"),
                        parent.text("Identity", "Copy"),
                        parent.number("Identity", "Generation"))
                : null;
    }

    static JsonObject withIdentity(JsonObject parent, @Nullable VolumeIdentity identity) {
        return identity == null
                ? parent
                : parent.put(identity.id(), "Identity", "ID")
                        .put(identity.copy(), "Identity", "Copy")
                        .put(identity.generation(), "Identity", "Generation");
    }

    static NodeVolumes volumes(JsonObject report) {
        return new NodeVolumes(
                report.objects("Volumes").stream()
                        .map(each ->
                                new LocalVolume(
                                        each.text("Name"),
                                        each.flag("Empty"),
                                        identity(each),
                                        each.flag("Superseded"),
                                        conflicts(each),
                                        each.has("Bind") ? bind(each.object("Bind")) : null))
                        .toList(),
                report.texts("Retained"),
                report.texts("Paths"),
                report.has("Writers") || report.has("ComposeContainers") || report.has("PortsInUse")
                        ? new VolumeWriters(
                                writers(report.objects("Writers")),
                                writers(report.objects("PreexistingWriters")),
                                report.objects("ComposeContainers").stream()
                                        .map(VolumeDocuments::container)
                                        .toList(),
                                report.objects("PortsInUse").stream()
                                        .map(VolumeDocuments::holder)
                                        .toList())
                        : null);
    }

    private static List<VolumeWriter> writers(List<JsonObject> documents) {
        return documents.stream()
                .map(each ->
                        new VolumeWriter(
                                each.text("Source"),
                                each.text("Container"),
                                each.flag("Task"),
                                each.text("Service"),
                                each.text("Stack")))
                .toList();
    }

    static JsonObject of(ClaimChange change) {
        return withIdentity(
                JsonObject.empty()
                        .put(change.volume(), "Volume")
                        .put(change.version(), "Version")
                        .put(change.node().value(), "NodeID")
                        .put(change.adopt(), "Adopt"),
                change.identity());
    }

    private static List<FileConflict> conflicts(JsonObject volume) {
        return volume.objects("Conflicts").stream()
                .map(each ->
                        new FileConflict(each.text("Path"), each.text("Copy"), each.flag("Stale")))
                .toList();
    }

    private static BindStatus bind(JsonObject bind) {
        return new BindStatus(
                bind.flag("SeedOnly"),
                bind.flag("Unchanged"),
                bind.flag("SingleFile"),
                bind.objects("Users").stream()
                        .map(user ->
                                new BindStatus.User(
                                        user.text("Project"),
                                        user.text("Checkout"),
                                        user.text("Origin")))
                        .toList(),
                bind.objects("Copies").stream()
                        .map(copy ->
                                new BindStatus.Copy(
                                        copy.text("Path"),
                                        copy.text("Digest"),
                                        copy.text("Checkout")))
                        .toList());
    }

    private static ComposeContainer container(JsonObject json) {
        return new ComposeContainer(
                json.text("ID"),
                json.text("Name"),
                json.text("Project"),
                json.text("Service"),
                json.number("Replica"),
                json.text("Image"),
                json.text("ImageID"),
                json.text("State"),
                json.objects("Mounts").stream()
                        .map(each ->
                                new ComposeContainer.Data(
                                        each.text("Source"),
                                        each.text("Target"),
                                        each.flag("Writable")))
                        .toList(),
                variables(json.objects("Environment")),
                json.texts("RegistryDigests"),
                variables(json.objects("Settings")),
                json.objects("Ports").stream()
                        .map(each ->
                                new ComposeContainer.Port(
                                        each.text("Address"),
                                        (int) each.number("PublishedPort"),
                                        (int) each.number("TargetPort"),
                                        protocol(each)))
                        .toList(),
                json.textMap("Files"));
    }

    private static List<ComposeContainer.Variable> variables(List<JsonObject> documents) {
        return documents.stream()
                .map(each ->
                        new ComposeContainer.Variable(
                                each.text("Name"),
                                each.text("Fingerprint"),
                                each.flag("Inherited")))
                .toList();
    }

    private static PortHolder holder(JsonObject json) {
        return new PortHolder(
                json.text("Address"),
                (int) json.number("Port"),
                protocol(json),
                json.text("Container"),
                json.text("Project"),
                json.text("Program"));
    }

    private static Protocol protocol(JsonObject json) {
        return Protocol.valueOf(json.text("Protocol").toUpperCase(Locale.ROOT));
    }
}
