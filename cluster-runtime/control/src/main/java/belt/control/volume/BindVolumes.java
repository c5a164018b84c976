package belt.control.volume;

import belt.model.LocalVolume;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.VolumeClaim;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// What the leader concludes from the nodes' reports about the volumes of bind mounts.
public final class BindVolumes {
    private BindVolumes() {}

    /// Whether a claim no longer binds tasks: its node has failed, and its services need nothing from there that cannot be recreated.
    public static boolean isAbandoned(View view, VolumeClaim claim) {
        var group = new ArrayList<>(List.of(claim));
        for (int i = 0; i < group.size(); i++) {
            String volume = group.get(i).volume();
            if (!isLostAndReplaceable(view, group.get(i)) || !canBeRefilled(view, volume)) {
                return false;
            }
            List<ServiceVolumes> users =
                    view.services().stream()
                            .map(service -> new ServiceVolumes(service.spec()))
                            .filter(service -> service.uses(volume))
                            .toList();
            for (VolumeClaim other : view.claims()) {
                if (other.node().equals(claim.node())
                        && !group.contains(other)
                        && users.stream().anyMatch(user -> user.uses(other.volume()))) {
                    group.add(other);
                }
            }
        }
        return true;
    }

    /// The node's report does not show that a mount has since become data, or was deployed from a checkout without the file.
    private static boolean canBeRefilled(View view, String volume) {
        return view.services().stream()
                .flatMap(service -> service.spec().container().projectMounts().stream())
                .filter(mount -> mount.source().equals(volume))
                .allMatch(ProjectMount::canRefill);
    }

    private static boolean isLostAndReplaceable(View view, VolumeClaim claim) {
        LocalVolume copy = view.copies(claim.volume()).get(claim.node());
        return copy != null
                && copy.isReplaceable()
                && !claim.moving()
                && view.node(claim.node())
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .isEmpty();
    }

    /// The action that claims a volume for a task's node. An abandoned claim gets a new identity, which supersedes the former copy.
    public static Action claim(View view, String volume, Node node) {
        return view.claim(volume)
                .filter(claim -> isAbandoned(view, claim))
                .<Action>map(claim ->
                        new Action.PutClaim(
                                VolumeClaim.of(volume, node)
                                        .adoptingAs(VolumeLocations.newIdentity(view, volume)),
                                claim.meta().version()))
                .orElseGet(() -> new Action.ClaimVolume(volume, node.id()));
    }

    /// A spec without the seeds that have filled their volumes. Their images can be collected, and a volume that starts over is empty.
    public static ServiceSpec withoutUsedSeeds(View view, ServiceSpec spec) {
        List<ProjectMount> mounts = spec.container().projectMounts();
        if (mounts.stream().noneMatch(ProjectMount::seedOnly)) {
            return spec;
        }
        List<ProjectMount> remaining =
                mounts.stream()
                        .map(mount ->
                                mount.seedOnly()
                                                && new ServiceVolumes(spec).follows(mount.source())
                                                && wasSeeded(view, mount.source())
                                        ? mount.withImage("")
                                        : mount)
                        .toList();
        return spec.changeContainer(container -> container.projectMounts(remaining));
    }

    private static boolean wasSeeded(View view, String volume) {
        Map<NodeId, LocalVolume> copies = view.copies(volume);
        return view.claim(volume)
                .filter(claim -> claim.identity() != null)
                .filter(claim -> {
                    LocalVolume own = copies.get(claim.node());
                    return own != null
                            ? own.bind() != null
                            : copies.values().stream().anyMatch(copy -> copy.bind() != null);
                })
                .isPresent();
    }
}
