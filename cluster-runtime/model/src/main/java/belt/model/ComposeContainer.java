package belt.model;

import belt.core.Sha256;
import java.util.List;
import java.util.TreeMap;

/// A container that Docker Compose has created on a node.
///
/// @param service its name in the Compose file
/// @param replica counts from 1; 0 for a container of `docker compose run`
/// @param image as written in the Compose file; the tag may have moved since
/// @param imageId empty if the engine no longer has the image
/// @param state as the engine reports it, or `unhealthy` for a running container that fails its health check
/// @param registryDigests those under which the image was pulled
public record ComposeContainer(
        String id,
        String name,
        String project,
        String service,
        long replica,
        String image,
        String imageId,
        String state,
        List<Data> mounts,
        List<Variable> environment,
        List<String> registryDigests) {
    /// An environment variable, whose value does not leave the node.
    ///
    /// @param inherited whether the image has the same value
    public record Variable(String name, String fingerprint, boolean inherited) {
        /// @param entry `NAME=VALUE`
        public static Variable of(String containerId, String entry, boolean inherited) {
            return new Variable(
                    entry.split("=", 2)[0],
                    Sha256.ofText(containerId + entry).substring(0, 8),
                    inherited);
        }
    }

    /// @param source a volume's name, or the absolute path of a bind mount
    public record Data(String source, String target, boolean writable) {

        public boolean isBind() {
            return source.startsWith("/");
        }

        public boolean isAnonymous() {
            return source.matches("[0-9a-f]{64}");
        }
    }

    public ComposeContainer {
        mounts = List.copyOf(mounts);
        environment = List.copyOf(environment);
        registryDigests = List.copyOf(registryDigests);
    }

    public boolean isRunning() {
        return state.equals("running");
    }

    public boolean isActive() {
        return List.of("running", "unhealthy", "paused", "restarting").contains(state);
    }

    public ComposeContainer withReplica(long number) {
        return new ComposeContainer(
                id,
                name,
                project,
                service,
                number,
                image,
                imageId,
                state,
                mounts,
                environment,
                registryDigests);
    }

    /// The names of the variables that a service with these entries would add, change or remove.
    public List<String> changedVariables(List<String> entries) {
        var changed = new TreeMap<String, String>();
        entries.stream()
                .filter(entry -> entry.contains("="))
                .map(entry -> Variable.of(id, entry, false))
                .forEach(each -> changed.put(each.name(), each.fingerprint()));
        for (Variable old : environment) {
            if (!changed.remove(old.name(), old.fingerprint()) && !old.inherited()) {
                changed.put(old.name(), "");
            }
        }
        return List.copyOf(changed.keySet());
    }
}
