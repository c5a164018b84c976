package belt.model;

import java.util.List;

/// A container that Docker Compose has created on a node.
///
/// @param service its name in the Compose file
/// @param replica counts from 1; 0 for a container of `docker compose run`
/// @param image as written in the Compose file; the tag may have moved since
/// @param state as the engine reports it, or `unhealthy` for a running container that fails its health check
public record ComposeContainer(
        String id,
        String name,
        String project,
        String service,
        long replica,
        String image,
        String imageId,
        String state,
        List<Data> mounts) {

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
    }

    public boolean isRunning() {
        return state.equals("running");
    }

    public boolean isActive() {
        return List.of("running", "unhealthy", "paused", "restarting").contains(state);
    }
}
