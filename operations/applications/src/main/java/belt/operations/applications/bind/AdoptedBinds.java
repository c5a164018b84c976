package belt.operations.applications.bind;

import belt.model.BindStatus;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/// The bind mounts whose sources are already on a node, because Docker Compose has used them there.
public record AdoptedBinds(List<Bind> binds) {
    public static final AdoptedBinds NONE = new AdoptedBinds(List.of());

    /// The state after the adoption, in which these sources are filled volumes, even if they are read-only or the checkout lacks them.
    public BindState addTo(BindState state, String stack) {
        if (binds.isEmpty()) {
            return state;
        }
        var volumes = new TreeSet<>(state.volumes());
        var populated = new HashSet<>(state.populated());
        var statuses = new TreeMap<>(state.statuses());
        for (Bind bind : binds) {
            if (needsVolume(bind)) {
                BindKind kind =
                        VolumeLayout.findDeclared(
                                        binds.stream()
                                                .filter(other ->
                                                        other.source().equals(bind.source()))
                                                .toList())
                                .orElse(BindKind.DATA);
                String name =
                        new BindVolume(stack, kind, bind.project().relativize(bind.source()))
                                .name();
                volumes.add(name);
                populated.add(name);
                statuses.put(
                        name,
                        new BindStatus(
                                false,
                                false,
                                false,
                                List.of(
                                        new BindStatus.User(
                                                stack, "", bind.project().toString()))));
            }
        }
        return new BindState(
                state.services(),
                volumes,
                populated,
                state.nodePaths(),
                statuses,
                state.hasImage(),
                state.stored());
    }

    /// A read-only file that the checkout has is shipped. A nested path shares its parent's volume, unless it is data among code.
    private boolean needsVolume(Bind bind) {
        boolean file = Files.isRegularFile(bind.source());
        boolean readOnly = bind.mount().readOnly();
        return !(file && readOnly)
                && binds.stream()
                        .filter(outer ->
                                bind.source().startsWith(outer.source())
                                        && !bind.source().equals(outer.source()))
                        .allMatch(outer ->
                                !file
                                        && !readOnly
                                        && (outer.mount().readOnly()
                                                || outer.source().equals(outer.project())));
    }
}
