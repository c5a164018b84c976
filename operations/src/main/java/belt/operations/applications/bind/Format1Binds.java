package belt.operations.applications.bind;

import belt.model.ProjectMount;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The bind mounts of a plan that version 0.3.0 saved. That version classified each source as files or data. Applying the plan repeats
/// these choices, which the names of its volumes record.
///
/// @param lines the plan, as printed
public record Format1Binds(List<String> lines) {
    /// Bound while such a plan is applied.
    public static final ScopedValue<Format1Binds> CURRENT = ScopedValue.newInstance();

    private static final Pattern VOLUME =
            Pattern.compile("volume ([\\w.-]+" + ProjectMount.VOLUME_INFIX + "[\\w.-]+)");

    static Optional<Format1Binds> find() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /// By local path. An existing volume takes precedence, so that the plan becomes outdated instead of hiding data.
    Map<Path, BindVolume> addTo(Map<Path, BindVolume> existing, String stack, Path project) {
        var volumes = new HashMap<>(existing);
        lines.stream()
                .flatMap(line -> VOLUME.matcher(line).results())
                .flatMap(match -> BindVolume.find(stack, match.group(1)).stream())
                .filter(volume -> volume.kind() != BindKind.HOST)
                .forEach(volume ->
                        volumes.putIfAbsent(project.resolve(volume.path()).normalize(), volume));
        return volumes;
    }
}
