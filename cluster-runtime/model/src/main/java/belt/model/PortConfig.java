package belt.model;

/// A port of a service.
///
/// @param name usually empty
/// @param protocol transport
/// @param target port inside the task, 1–65535
/// @param published port on the nodes; 0 = chosen by the allocator (ingress) or the engine (host)
/// @param mode on which nodes it is published
public record PortConfig(
        String name, Protocol protocol, int target, int published, PublishMode mode) {
    public PortConfig withPublished(int other) {
        return new PortConfig(name, protocol, target, other, mode);
    }

    /// Whether two services cannot publish these ports together. Two ports in host mode can, on different nodes.
    public boolean conflictsWith(PortConfig other) {
        return published != 0
                && published == other.published
                && protocol == other.protocol
                && (mode != PublishMode.HOST || other.mode != PublishMode.HOST);
    }
}
