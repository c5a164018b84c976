package belt.engine;

import belt.model.ContainerSpec;
import belt.model.LogDriver;
import belt.model.PortConfig;
import belt.model.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A container to create, with all names and templates filled in.
///
/// @param name the container's name
/// @param spec what to run; its labels are replaced by `labels`
/// @param labels all labels
/// @param limits its resource limits
/// @param logDriver null = the engine's default
/// @param ports the published ports
/// @param network `bridge`, `host`, `none` or a network's name; empty = the engine's default. Ignored if there are
///     `attachments`
/// @param attachments the cluster's networks that it is on, in the order of its interfaces
public record NewContainer(
        String name,
        ContainerSpec spec,
        Map<String, String> labels,
        Resources limits,
        @Nullable LogDriver logDriver,
        List<Binding> ports,
        String network,
        List<Attachment> attachments) {
    public NewContainer {
        labels = Map.copyOf(labels);
        ports = List.copyOf(ports);
        attachments = List.copyOf(attachments);
    }

    /// A container without cluster networks.
    public NewContainer(
            String name,
            ContainerSpec spec,
            Map<String, String> labels,
            Resources limits,
            @Nullable LogDriver logDriver,
            List<Binding> ports,
            String network) {
        this(name, spec, labels, limits, logDriver, ports, network, List.of());
    }

    /// This container in the network namespace of another one.
    ///
    /// @param label records that container's id
    public NewContainer inNetworkOf(String container, String label) {
        var all = new HashMap<>(labels);
        all.put(label, container);
        return new NewContainer(
                name, spec, all, limits, logDriver, List.of(), "container:" + container);
    }

    NewContainer withLogDriver(@Nullable LogDriver other) {
        return new NewContainer(name, spec, labels, limits, other, ports, network, attachments);
    }

    /// @param network the engine's id for it
    /// @param addresses without prefix lengths
    /// @param options for the network's driver
    public record Attachment(String network, List<String> addresses, Map<String, String> options) {
        public Attachment {
            addresses = List.copyOf(addresses);
            options = Map.copyOf(options);
        }
    }

    /// A port of the node that is forwarded to a port of the container.
    ///
    /// @param port target, protocol; `published` 0 lets the engine choose
    /// @param address the node's address to listen on; empty = all
    public record Binding(PortConfig port, String address) {}
}
