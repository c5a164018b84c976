package belt.http.dto;

import belt.core.json.JsonObject;
import belt.model.BindStatus;
import belt.model.ComposeContainer;
import belt.model.FileConflict;
import belt.model.NodeVolumes;
import belt.model.PortHolder;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Claims and the volumes of nodes, as the API reads and writes them.
public final class VolumeJson {
    /// Ids become file names on nodes.
    private static final Pattern ID = Pattern.compile("[a-z0-9]{1,64}");

    private VolumeJson() {}

    public static void writeClaim(JsonWriter json, VolumeClaim claim) {
        json.object(o -> {
            o.text("Volume", claim.volume());
            o.number("Version", claim.meta().version());
            o.text("NodeID", claim.node().value());
            o.text("Hostname", claim.hostname());
            o.flag("Moving", claim.moving());
            writeIdentity(o, claim.identity());
            o.flagIfTrue("Adopting", claim.adopting());
        });
    }

    /// Writes the members `Volumes`, `Retained` and `Paths`, and the writers of a survey.
    public static void writeVolumes(JsonWriter json, NodeVolumes held) {
        json.array(
                "Volumes",
                held.volumes(),
                (w, volume) ->
                        w.object(o -> {
                            o.text("Name", volume.name());
                            o.flag("Empty", volume.empty());
                            writeIdentity(o, volume.identity());
                            o.flagIfTrue("Superseded", volume.superseded());
                            if (!volume.conflicts().isEmpty()) {
                                o.array("Conflicts", volume.conflicts(), VolumeJson::writeConflict);
                            }
                            BindStatus bind = volume.bind();
                            if (bind != null) {
                                o.object("Bind", members -> writeBind(members, bind));
                            }
                        }));
        json.textsIfAny("Retained", held.retained());
        json.textsIfAny("Paths", held.paths());
        VolumeWriters writers = held.writers();
        if (writers != null && !writers.running().isEmpty()) {
            json.array("Writers", writers.running(), VolumeJson::writeWriter);
            json.array("PreexistingWriters", writers.preexisting(), VolumeJson::writeWriter);
        }
        if (writers != null && !writers.compose().isEmpty()) {
            json.array("ComposeContainers", writers.compose(), VolumeJson::writeContainer);
        }
        if (writers != null) {
            json.arrayIfAny("PortsInUse", writers.ports(), VolumeJson::writeHolder);
        }
    }

    private static void writeBind(JsonWriter json, BindStatus bind) {
        json.flag("SeedOnly", bind.seedOnly());
        json.flag("Unchanged", bind.unchanged());
        json.flag("SingleFile", bind.singleFile());
        json.array(
                "Users",
                bind.users(),
                (w, user) ->
                        w.object(o -> {
                            o.text("Project", user.project());
                            o.text("Checkout", user.checkout());
                            o.text("Origin", user.origin());
                        }));
        json.arrayIfAny(
                "Copies",
                bind.copies(),
                (w, copy) ->
                        w.object(o -> {
                            o.text("Path", copy.path());
                            o.text("Digest", copy.digest());
                            o.text("Checkout", copy.checkout());
                        }));
    }

    private static void writeWriter(JsonWriter json, VolumeWriter writer) {
        json.object(o -> {
            o.text("Source", writer.source());
            o.text("Container", writer.container());
            o.flag("Task", writer.task());
            o.textIfAny("Service", writer.service());
            o.textIfAny("Stack", writer.stack());
        });
    }

    /// Writes the member `Identity`, unless it is null.
    public static void writeIdentity(JsonWriter json, @Nullable VolumeIdentity identity) {
        if (identity != null) {
            json.object(
                    "Identity",
                    o -> {
                        o.text("ID", identity.id());
                        o.text("Copy", identity.copy());
                        o.number("Generation", identity.generation());
                    });
        }
    }

    /// Reads the member `Identity`; null if it is missing.
    public static @Nullable VolumeIdentity readIdentity(JsonObject parent) {
        if (!parent.has("Identity")) {
            return null;
        }
        JsonObject fields = parent.object("Identity");
        var identity =
                new VolumeIdentity(
                        fields.text("ID"), fields.text("Copy"), fields.number("Generation"));
        if (!ID.matcher(identity.id()).matches() || !ID.matcher(identity.copy()).matches()) {
            throw ApiError.badRequest(
                    "the ID and Copy of a volume identity must be 1 to 64 lowercase letters or digits");
        }
        return identity;
    }

    private static void writeConflict(JsonWriter json, FileConflict conflict) {
        json.object(o -> {
            o.text("Path", conflict.path());
            o.textIfAny("Copy", conflict.copy());
            if (conflict.stale()) {
                o.flag("Stale", true);
            }
        });
    }

    private static void writeContainer(JsonWriter json, ComposeContainer container) {
        json.object(o -> {
            o.text("ID", container.id());
            o.text("Name", container.name());
            o.text("Project", container.project());
            o.text("Service", container.service());
            o.number("Replica", container.replica());
            o.text("Image", container.image());
            o.text("ImageID", container.imageId());
            o.text("State", container.state());
            o.array("Mounts", container.mounts(), VolumeJson::writeMount);
            o.array("Environment", container.environment(), VolumeJson::writeVariable);
            o.textsIfAny("RegistryDigests", container.registryDigests());
            o.arrayIfAny("Settings", container.settings(), VolumeJson::writeVariable);
            o.arrayIfAny("Ports", container.ports(), VolumeJson::writePort);
            o.object("Files", files -> new TreeMap<>(container.files()).forEach(files::text));
        });
    }

    private static void writePort(JsonWriter json, ComposeContainer.Port port) {
        json.object(o -> {
            o.text("Address", port.address());
            o.number("PublishedPort", port.published());
            o.number("TargetPort", port.target());
            o.text("Protocol", port.protocol().name().toLowerCase(Locale.ROOT));
        });
    }

    private static void writeHolder(JsonWriter json, PortHolder use) {
        json.object(o -> {
            o.text("Address", use.address());
            o.number("Port", use.port());
            o.text("Protocol", use.protocol().name().toLowerCase(Locale.ROOT));
            o.textIfAny("Container", use.container());
            o.textIfAny("Project", use.project());
            o.textIfAny("Program", use.program());
        });
    }

    private static void writeMount(JsonWriter json, ComposeContainer.Data mount) {
        json.object(o -> {
            o.text("Source", mount.source());
            o.text("Target", mount.target());
            o.flag("Writable", mount.writable());
        });
    }

    private static void writeVariable(JsonWriter json, ComposeContainer.Variable variable) {
        json.object(o -> {
            o.text("Name", variable.name());
            o.text("Fingerprint", variable.fingerprint());
            o.flag("Inherited", variable.inherited());
        });
    }
}
