package belt.operations.applications.adoption;

import belt.core.ClaimLabel;
import belt.model.AdoptionRequest;
import belt.model.ComposeContainer;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.workspace.plan.Phrase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Matches the mounts of the old containers with those of the planned services by their paths in the container. Not thread-safe.
final class MountMapping {
    private final ExistingProject project;
    private final Map<String, String> binds = new TreeMap<>();
    private final Map<String, String> anonymous = new TreeMap<>();
    private final Set<String> claims = new TreeSet<>();
    private final Set<ComposeContainer.Data> replaced = new HashSet<>();

    MountMapping(ExistingProject project) {
        this.project = project;
    }

    AdoptionRequest request(List<AdoptionRequest.Stage> stages) {
        return new AdoptionRequest(stages, binds, anonymous);
    }

    /// The claims that keep the services on the node with their data.
    List<String> claims() {
        return List.copyOf(claims);
    }

    /// Whether a read-only mount that was added gets another source.
    boolean replaces(ComposeContainer.Data old) {
        return replaced.contains(old);
    }

    /// @return the plan's lines
    /// @throws BeltException.Refused if the service would not see data that the container has
    List<Phrase> add(ComposeContainer container, ServiceSpec planned) {
        ServiceSpec spec =
                AnonymousVolumes.withImageVolumes(
                        planned,
                        container.mounts().stream()
                                .filter(ComposeContainer.Data::isAnonymous)
                                .map(ComposeContainer.Data::target)
                                .toList());
        var volumes = new ServiceVolumes(spec);
        // The data of a surplus container must be visible to a replica that remains.
        long slot = Math.clamp(volumes.maxTasks(), 1, container.replica());
        claims.addAll(spec.claims(slot));
        var lines = new ArrayList<Phrase>();
        if (slot < container.replica()) {
            lines.add(
                    Phrase.of(
                            "adopt.surplus",
                            "{0}: is not replaced, because the file has fewer replicas",
                            container.name()));
        }
        for (ComposeContainer.Data old : container.mounts()) {
            if (old.isBind() && Mount.isSystemPath(old.source())) {
                continue;
            }
            Mount mount =
                    spec.container().mounts().stream()
                            .filter(each ->
                                    Path.of("/", each.target())
                                            .normalize()
                                            .equals(Path.of(old.target()).normalize()))
                            .findFirst()
                            .orElse(null);
            String source =
                    mount == null ? "" : ClaimLabel.filled(mount.source(), spec.name(), slot);
            String data =
                    old.isBind()
                            ? old.source()
                            : "volume "
                                    + (old.isAnonymous()
                                            ? old.source().substring(0, 12)
                                            : old.source());
            if (mount != null && map(old, mount, source)) {
                // Read-only and external volumes have no default claim, but only this node has
                // their data.
                if (mount.isLocalVolume() && !volumes.isGlobal()) {
                    claims.add(source);
                }
                lines.add(
                        Phrase.of(
                                "adopt.keep",
                                "{0}: keeps {1} at {2}",
                                container.service(),
                                data,
                                old.target()));
            } else if (old.isBind() && !old.writable()) {
                replaced.add(old);
                lines.add(
                        Phrase.of(
                                "adopt.replace",
                                "{0}: {2} comes from this checkout instead of {1}",
                                container.service(),
                                data,
                                old.target()));
            } else {
                throw project.refusal(
                                "container %s has %s at %s, but service %s would have %s there"
                                        .formatted(
                                                container.name(),
                                                data,
                                                old.target(),
                                                container.service(),
                                                source.isEmpty() ? "no data" : source))
                        .withDetail(
                                "nothing was changed. Use the same Compose files, .env and --scale options as on the server, and change the mounts after the adoption");
            }
        }
        return lines;
    }

    private boolean map(ComposeContainer.Data old, Mount mount, String source) {
        if (Path.of(source).normalize().equals(Path.of(old.source()).normalize())) {
            return true;
        }
        if (!old.isBind()) {
            return old.isAnonymous()
                    && AnonymousVolumes.isAnonymous(source)
                    && (anonymous.containsKey(source) || !anonymous.containsValue(old.source()))
                    && assign(anonymous, source, old.source());
        }
        if (mount.volume() == null || !source.contains(ProjectMount.VOLUME_INFIX)) {
            return false;
        }
        String nested = mount.volume().subpath().replaceFirst("^" + ProjectMount.CONTENT, "");
        String path = Path.of(old.source()).normalize().toString();
        return path.endsWith(nested)
                && assign(binds, source, path.substring(0, path.length() - nested.length()));
    }

    private static boolean assign(Map<String, String> sources, String volume, String source) {
        return sources.computeIfAbsent(volume, _ -> source).equals(source);
    }
}
