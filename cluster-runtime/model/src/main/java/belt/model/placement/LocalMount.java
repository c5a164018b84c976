package belt.model.placement;

import belt.core.ClaimLabel;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.TaskSpec;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A mount whose content is on the disk of one node, and outlives its task there.
///
/// @param type `volume` or `bind`
/// @param source the volume's name, or the path on the node
public record LocalMount(String type, String source) {
    public static List<LocalMount> in(TaskSpec task) {
        return task.container().mounts().stream()
                .filter(Mount::holdsLocalData)
                .map(mount -> new LocalMount(mount.type(), mount.source()))
                .toList();
    }

    /// Those of a service that stay behind when its claimed volumes move.
    public static List<LocalMount> unclaimed(ServiceSpec service, Collection<String> claimed) {
        var volumes = new ServiceVolumes(service);
        return in(service.task()).stream()
                .filter(mount -> {
                    String name = ClaimLabel.forService(mount.source(), service.name());
                    return !volumes.lists(name) && !claimed.contains(name);
                })
                .toList();
    }

    /// Whether this is a bind mount of the node path that a claim represents.
    public boolean isPathOf(String claimed) {
        return type.equals("bind")
                && ProjectMount.isNodePath(claimed)
                && ProjectMount.isClaimFor(claimed, Path.of(source));
    }

    /// With a value in the place of a template such as `{{.Task.Slot}}`.
    public LocalMount with(String field, String value) {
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
