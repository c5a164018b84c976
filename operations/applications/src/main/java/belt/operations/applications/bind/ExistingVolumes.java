package belt.operations.applications.bind;

import belt.core.BeltException;
import belt.model.Shipment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Finds the volumes that already hold the paths of a project. As with Compose, they belong to the project's directory, so they outlast a rename.
///
/// @param binds those whose sources are on the operator's machine; at least one
/// @param followsDirectory whether the project takes over the volumes that its directory had under another name
record ExistingVolumes(
        Shipment shipment,
        List<Bind> binds,
        BindState state,
        boolean followsDirectory,
        Consumer<String> notices) {
    /// By local path.
    ///
    /// @throws BeltException.Conflict if another project has taken over one of this project's volumes
    Map<Path, BindVolume> find() {
        String project = shipment.project();
        List<BindVolume> all =
                state.volumes().stream()
                        .flatMap(name ->
                                BindVolume.find(project, name)
                                        .or(() -> BindVolume.find(name))
                                        .stream())
                        .filter(volume ->
                                volume.kind() != BindKind.HOST
                                        && binds.stream()
                                                .anyMatch(bind -> bind.overlaps(root(volume))))
                        .toList();
        var found = new HashMap<Path, BindVolume>();
        all.stream()
                .filter(volume -> state.projects(volume.name()).contains(project))
                .forEach(volume -> found.putIfAbsent(root(volume), volume));
        for (BindVolume volume : all) {
            if (isOwn(volume) && found.putIfAbsent(root(volume), volume) == null) {
                requireUnused(volume);
            }
        }
        Set<Path> own = Set.copyOf(found.keySet());
        List<BindVolume> others =
                all.stream()
                        .filter(volume -> own.stream().noneMatch(root(volume)::startsWith))
                        .filter(volume -> !runsWithout(volume))
                        .toList();
        for (BindVolume volume : others) {
            boolean only =
                    others.stream()
                            .noneMatch(other ->
                                    !other.equals(volume)
                                            && other.path().equals(volume.path())
                                            && isFromHere(other));
            if (followsDirectory
                    && only
                    && isFromHere(volume)
                    && state.projects(volume.name()).isEmpty()) {
                found.put(root(volume), volume);
                notices.accept(
                        "%s keeps its data in volume %s, because this directory was deployed as %s before"
                                .formatted(path(volume), volume.name(), volume.stack()));
            }
        }
        others.stream()
                .filter(volume -> !found.containsKey(root(volume)) && mayBeMissed(volume))
                .forEach(volume ->
                        notices.accept(
                                "%s gets a new volume, without the data in %s. If this project is %s, deploy it under that name"
                                        .formatted(path(volume), volume.name(), volume.stack())));
        return found;
    }

    /// Whether the project already has these paths as read-only files, and is therefore not the volume's renamed owner.
    private boolean runsWithout(BindVolume volume) {
        return binds.stream()
                .filter(bind -> bind.overlaps(root(volume)))
                .allMatch(bind ->
                        state.findDeployed(bind.service(), bind.relative(bind.source()))
                                .isPresent());
    }

    private boolean isOwn(BindVolume volume) {
        return volume.stack().equals(shipment.project())
                || state.users(volume.name()).stream()
                        .anyMatch(user -> user.project().equals(shipment.project()));
    }

    private boolean isFromHere(BindVolume volume) {
        return state.users(volume.name()).stream()
                .anyMatch(user ->
                        user.checkout().isEmpty()
                                ? user.origin().equals(directory().toString())
                                : user.checkout().equals(shipment.checkout()));
    }

    /// Whether a volume has data that may have been this project's. Unrelated projects can have the same path on different machines.
    private boolean mayBeMissed(BindVolume volume) {
        return state.findStatus(volume.name()).filter(status -> !status.unchanged()).isPresent()
                && (isFromHere(volume)
                        || state.projects(volume.name()).isEmpty()
                        || state.users(volume.name()).stream()
                                .anyMatch(user -> user.origin().equals(directory().toString())));
    }

    private void requireUnused(BindVolume volume) {
        List<String> projects = state.projects(volume.name());
        if (!projects.isEmpty()) {
            throw new BeltException.Conflict(
                    BindProblem.IN_USE,
                    "%s is in volume %s, which project %s now uses"
                            .formatted(path(volume), volume.name(), projects.getFirst()));
        }
    }

    private Path directory() {
        return binds.getFirst().project();
    }

    private Path root(BindVolume volume) {
        return directory().resolve(volume.path()).normalize();
    }

    private String path(BindVolume volume) {
        return binds.getFirst().relative(root(volume));
    }
}
