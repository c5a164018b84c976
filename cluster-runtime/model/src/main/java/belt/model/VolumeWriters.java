package belt.model;

import java.util.List;
import java.util.function.Predicate;

/// The containers that write to data on a node, and the rule for starting a task beside them. Nodes and deployments both apply it.
///
/// @param running includes paused and restarting containers
/// @param preexisting the writers that shared data with another project before the node first enforced the rule
/// @param compose the containers of Docker Compose, including the stopped ones
/// @param ports the node's ports that are in use outside the cluster, for the deployment that asks
public record VolumeWriters(
        List<VolumeWriter> running,
        List<VolumeWriter> preexisting,
        List<ComposeContainer> compose,
        List<PortHolder> ports) {
    public static final VolumeWriters NONE = new VolumeWriters(List.of(), List.of());

    public VolumeWriters {
        running = List.copyOf(running);
        preexisting = List.copyOf(preexisting);
        compose = List.copyOf(compose);
        ports = List.copyOf(ports);
    }

    public VolumeWriters(List<VolumeWriter> running, List<VolumeWriter> preexisting) {
        this(running, preexisting, List.of(), List.of());
    }

    /// The containers outside a service's project that write to its data, unless the service allows that.
    ///
    /// @param claimed whether a volume is claimed for the service on this node
    public List<VolumeWriter> foreignTo(ServiceVolumes service, Predicate<String> claimed) {
        return running.stream()
                .filter(writer -> !writer.isSameProject(counterpart(service, writer)))
                .filter(writer ->
                        writer.isBind()
                                ? duplicates(service, writer)
                                : service.writes(writer.source())
                                        && !service.allowsOverlap(writer.source())
                                        && claimed.test(writer.source()))
                .toList();
    }

    /// Applications commonly share directories of a node, so only a second instance of the same service counts.
    private static boolean duplicates(ServiceVolumes service, VolumeWriter writer) {
        return writer.service().equals(service.service())
                && service.spec().container().mounts().stream()
                        .anyMatch(mount ->
                                !mount.readOnly()
                                        && (mount.source().equals(writer.source())
                                                || mount.source().equals(writer.source() + "/")));
    }

    /// Whether the service's project and the writer shared the data before the node enforced the rule, which must not lock either of them out.
    public boolean sharedBefore(ServiceVolumes service, VolumeWriter writer) {
        return isPreexisting(writer) && isPreexisting(counterpart(service, writer));
    }

    private boolean isPreexisting(VolumeWriter writer) {
        return preexisting.stream()
                .anyMatch(each ->
                        each.source().equals(writer.source()) && each.isSameProject(writer));
    }

    private static VolumeWriter counterpart(ServiceVolumes service, VolumeWriter writer) {
        return VolumeWriter.of(writer.source(), "", service.spec());
    }
}
