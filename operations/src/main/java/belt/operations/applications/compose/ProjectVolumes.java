package belt.operations.applications.compose;

import belt.client.JsonObject;
import belt.core.ClaimLabel;
import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The volumes that belong to a Compose project. Anonymous volumes get stable names, so that their data survives an update.
public final class ProjectVolumes {
    private static final String INFIX = "_anonymous-";
    private static final String SLOT = "{{.Task.Slot}}";

    private ProjectVolumes() {}

    public static boolean isAnonymous(String volume) {
        return volume.contains(INFIX);
    }

    /// The named and anonymous volumes of some services, without external ones. A name may contain the slot's template.
    ///
    /// @param services their names in the file
    public static Set<String> of(Compose compose, Collection<String> services) {
        var names = new Namespace(compose.name(), compose);
        var volumes = new TreeSet<String>();
        for (String key : services) {
            for (JsonObject mount : compose.content().object("services", key).objects("volumes")) {
                String source = mount.text("source");
                if (mount.text("type").equals("volume")
                        && !compose.content().flag("volumes", source, "external")) {
                    volumes.add(
                            source.isEmpty()
                                    ? prefix(names.service(key), mount.text("target")) + SLOT
                                    : ClaimLabel.forService(
                                            names.name("volumes", source), names.service(key)));
                }
            }
        }
        return volumes;
    }

    static ServiceSpec nameAnonymous(Namespace names, ServiceSpec spec) {
        String slot = new ServiceVolumes(spec).maxTasks() > 1 ? SLOT : "1";
        var options = new Mount.VolumeOptions(false, names.labels(Map.of()), "", Map.of(), "");
        List<Mount> mounts =
                spec.container().mounts().stream()
                        .map(mount ->
                                mount.type().equals("volume") && mount.source().isEmpty()
                                        ? mount.withSource(
                                                        prefix(spec.name(), mount.target()) + slot)
                                                .withVolume(options)
                                        : mount)
                        .toList();
        return spec.changeContainer(container -> container.mounts(mounts));
    }

    private static String prefix(String service, String target) {
        return service
                + INFIX
                + HexFormat.of().toHexDigits(target.replaceFirst("/+$", "").hashCode())
                + "-";
    }
}
