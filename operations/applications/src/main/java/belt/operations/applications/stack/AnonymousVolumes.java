package belt.operations.applications.stack;

import belt.core.StackLabel;
import belt.model.Dialect.Rule;
import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.image.ImageName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Gives the anonymous volumes of a Compose service stable names, so that their data outlasts its tasks. A name depends on the service, the
/// path and the replica, and not on whether the compose file or the image asks for the volume.
public final class AnonymousVolumes {
    private static final String INFIX = "_anonymous-";

    private AnonymousVolumes() {}

    public static boolean isAnonymous(String volume) {
        return volume.contains(INFIX);
    }

    public static boolean belongsTo(String service, String volume) {
        return volume.matches(Pattern.quote(service + INFIX) + "[0-9a-f]{8}-[0-9]+");
    }

    /// Names the volumes that the compose file lists without a source.
    public static ServiceSpec nameListed(ServiceSpec spec) {
        List<Mount> mounts =
                spec.container().mounts().stream()
                        .map(mount ->
                                mount.type().equals("volume") && mount.source().isEmpty()
                                        ? named(spec, mount)
                                        : mount)
                        .toList();
        return spec.changeContainer(container -> container.mounts(mounts));
    }

    /// A plan assumes that each image has the volumes of the deployed one. {@link ImageStep.InspectImages} corrects that.
    public static StackSpec assumeDeployed(StackSpec stack, LiveStack live) {
        return stack.mapServices(spec ->
                live.service(spec.name())
                        .filter(_ -> spec.dialect().has(Rule.PERSISTENT_ANONYMOUS_VOLUMES))
                        .map(service ->
                                withImageVolumes(spec, service.spec().container().imageVolumes()))
                        .orElse(spec));
    }

    /// Whether that assumption is certain to hold for an update.
    public static boolean areKnown(ServiceSpec live, ServiceSpec wanted) {
        return live.dialect().has(Rule.PERSISTENT_ANONYMOUS_VOLUMES)
                && ImageName.pinned(wanted.image())
                && live.image().equals(wanted.image())
                // An image that was set outside a deployment has not been inspected.
                && StackSpec.writtenImage(live).equals(StackSpec.writtenImage(wanted))
                && targets(wanted.container().mounts())
                        .containsAll(targets(live.container().mounts()));
    }

    /// Mounts and claims a volume at each of an image's paths that has no mount, in place of those for the previous image.
    public static ServiceSpec withImageVolumes(ServiceSpec spec, List<String> paths) {
        List<String> before = spec.container().imageVolumes();
        var claims = new TreeSet<>(spec.claims().volumes());
        var mounts = new ArrayList<Mount>();
        for (Mount mount : spec.container().mounts()) {
            if (before.contains(mount.target())) {
                claims.remove(mount.source());
            } else {
                mounts.add(mount);
            }
        }
        Set<String> covered = targets(mounts);
        List<String> after =
                paths.stream()
                        .map(AnonymousVolumes::normalize)
                        .filter(path -> !covered.contains(path))
                        .distinct()
                        .sorted()
                        .toList();
        if (after.equals(before)) {
            return spec;
        }
        for (String path : after) {
            Mount mount = named(spec, Mount.of("volume", "", path, false));
            mounts.add(mount);
            if (!spec.mode().isPerNode()) {
                claims.add(mount.source());
            }
        }
        ServiceSpec mounted =
                spec.changeContainer(container -> container.mounts(mounts).imageVolumes(after));
        return mounted.withClaims(spec.claims().withVolumes(claims));
    }

    private static Mount named(ServiceSpec spec, Mount mount) {
        String slot = new ServiceVolumes(spec).maxTasks() > 1 ? "{{.Task.Slot}}" : "1";
        String path = HexFormat.of().toHexDigits(normalize(mount.target()).hashCode());
        var labels = new HashMap<>(spec.labels());
        labels.keySet().retainAll(Set.of(StackLabel.NAME));
        return mount.withSource(spec.name() + INFIX + path + "-" + slot)
                .withVolume(new Mount.VolumeOptions(false, labels, "", Map.of(), ""));
    }

    private static Set<String> targets(List<Mount> mounts) {
        return mounts.stream().map(mount -> normalize(mount.target())).collect(Collectors.toSet());
    }

    private static String normalize(String path) {
        return Path.of("/", path).normalize().toString();
    }
}
