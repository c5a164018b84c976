package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.Mount;
import belt.operations.applications.copy.RunMount;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.RequestProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Applies `--volume` and `--publish` of `compose run` to a service, as an override file would.
public record RunOverrides(Compose compose, String service, Environment environment) {
    /// Replaces the service's ports.
    public void publish(List<String> ports) {
        compose.content()
                .put(
                        ports.stream()
                                .flatMap(port ->
                                        parse("--publish", port, PortShape::shortForm).stream())
                                .toList(),
                        "services",
                        service,
                        "ports");
    }

    /// Adds a mount, or replaces the one with the same target.
    ///
    /// @param attached whether the command waits for the container
    /// @return present if the container's changes must be copied to this computer
    public Optional<RunMount> mount(String text, boolean attached) {
        JsonObject mount =
                JsonObject.of(Layer.copy(parse("--volume", text, MountShape::shortForm)));
        String source = mount.text("source");
        String target = mount.text("target");
        Optional<RunMount> local = Optional.empty();
        if (mount.text("type").equals("bind")) {
            Path path = environment.path(source);
            mount.put(path.toString(), "source");
            if (isLocal(source, path)) {
                if (!path.startsWith(compose.directory()) && !isWrittenByProject(path)) {
                    mount.put("files", ExtensionKeys.KEY, "bind");
                }
                local =
                        attached && !mount.flag("read_only")
                                ? Optional.of(localMount(path, target))
                                : local;
            }
        } else if (!source.isEmpty() && !compose.keys("volumes").contains(source)) {
            var names = new Namespace(compose.name(), compose);
            compose.keys("volumes").stream()
                    .filter(key -> names.name("volumes", key).equals(source))
                    .findFirst()
                    .ifPresentOrElse(
                            key -> mount.put(key, "source"),
                            () -> compose.content().put(source, "volumes", source, "name"));
        }
        if (local.filter(RunMount::isTemporary).isEmpty()) {
            var mounts = new ArrayList<>(compose.content().objects("services", service, "volumes"));
            mounts.removeIf(other -> Path.of(other.text("target")).equals(Path.of(target)));
            mounts.add(mount);
            compose.content().put(mounts, "services", service, "volumes");
        }
        return local;
    }

    /// An absolute path outside the project refers to the node if a service mounts it, or if this computer does not have it.
    private boolean isLocal(String source, Path path) {
        return !source.startsWith("/")
                || path.startsWith(compose.directory())
                || (!Mount.isSystemPath(source)
                        && !isWrittenByProject(path)
                        && (Files.isDirectory(path) || Files.isRegularFile(path)));
    }

    /// The current content of a directory that services write to is on the node, so a copy of the local one must not replace it.
    private RunMount localMount(Path path, String target) {
        boolean temporary = !Files.isRegularFile(path) && !isWrittenByProject(path);
        return new RunMount(path, target, temporary);
    }

    private boolean isWrittenByProject(Path path) {
        return Stream.concat(
                        compose.section("services").values().stream(),
                        compose.inactive().values().stream())
                .flatMap(each -> each.objects("volumes").stream())
                .anyMatch(mount ->
                        mount.text("type").equals("bind")
                                && !mount.flag("read_only")
                                && path.startsWith(mount.text("source")));
    }

    private static <T> T parse(String option, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "invalid " + option + " '" + text + "': " + e.getMessage(),
                    e);
        }
    }
}
