package belt.operations.applications.relocation;

import belt.client.ClaimSummary;
import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.core.ClaimLabel;
import belt.model.Mount;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A mount whose content is on the disk of one node, and outlives its task there.
///
/// @param type `volume` or `bind`
/// @param source the volume's name, or the path on the node
public record LocalMount(String type, String source) {
    /// File systems of the driver `local` that are on another machine, or in memory.
    private static final Pattern ELSEWHERE =
            Pattern.compile("nfs4?|cifs|smb3|ceph|(fuse\\.)?glusterfs|lustre|tmpfs");

    /// @param task the spec of a task
    static List<LocalMount> in(JsonObject task) {
        return task.objects("ContainerSpec", "Mounts").stream()
                .filter(LocalMount::isLocal)
                .map(mount -> new LocalMount(mount.text("Type"), mount.text("Source")))
                .toList();
    }

    /// Those of a service that stay behind when its claimed volumes move.
    public static List<LocalMount> unclaimed(ServiceSummary service, List<ClaimSummary> claims) {
        var volumes = new ServiceVolumes(service.spec());
        return in(service.spec().object(ServiceField.task())).stream()
                .filter(mount -> {
                    String name = ClaimLabel.forService(mount.source(), service.name());
                    return !volumes.lists(name)
                            && claims.stream().noneMatch(claim -> claim.volume().equals(name));
                })
                .toList();
    }

    private static boolean isLocal(JsonObject mount) {
        String source = mount.text("Source");
        JsonObject driver = mount.object("VolumeOptions", "DriverConfig");
        return switch (mount.text("Type")) {
            case "bind" -> !mount.flag("ReadOnly") && !Mount.isSystemPath(source);
            case "volume" ->
                    !source.isEmpty()
                            && (driver.text("Name").isEmpty()
                                    || driver.text("Name").contains("local"))
                            && !ELSEWHERE.matcher(driver.text("Options", "type")).matches();
            default -> false;
        };
    }

    /// With a value in the place of a template such as `{{.Task.Slot}}`.
    LocalMount with(String field, String value) {
        return new LocalMount(
                type,
                source.replaceAll(
                        "\\{\\{\\s*" + Pattern.quote(field) + "\\s*}}",
                        Matcher.quoteReplacement(value)));
    }

    /// `volume data`.
    public String text() {
        return type + " " + source;
    }
}
