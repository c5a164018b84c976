package belt.agent.container;

import belt.agent.container.ContainerNetworks.EngineSide;
import belt.agent.task.Observation;
import belt.agent.task.TaskWork;
import belt.engine.ContainerState;
import belt.engine.NewContainer;
import belt.engine.plugin.NetworkPlugin;
import belt.model.ContainerSpec;
import belt.model.ContainerSpec.Dns;
import belt.model.ContainerStatus;
import belt.model.Dialect.Rule;
import belt.model.FileKind;
import belt.model.Mount;
import belt.model.NetworkAttachment;
import belt.model.NetworkAttachmentConfig;
import belt.model.PortConfig;
import belt.model.PublishMode;
import belt.model.SecretValues;
import belt.model.TaskSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Derives a task's container configuration and the task's status from the container's state. Pure functions.
///
/// @param work the task
record ContainerPlan(TaskWork work) {
    /// An attachment of the task to a cluster network.
    ///
    /// @param engine the engine's network for it
    record Place(NetworkAttachment attachment, EngineSide engine) {
        List<String> addresses() {
            return attachment.addresses().stream()
                    .map(each -> each.replaceFirst("/.*", ""))
                    .toList();
        }
    }

    /// @param filled its spec, with templates and the sources of mounts resolved
    /// @param files mounts of its secrets and configs
    /// @param places one for each of {@link #attachments}
    NewContainer container(
            ContainerSpec filled, List<Mount> files, List<Place> places, SecretValues stored) {
        TaskSpec spec = work.spec().task();

        // The ingress network provides published ports and outbound traffic: the engine publishes
        // no port and adds no default route if that network is the first.
        boolean ingress = places.stream().anyMatch(each -> each.engine().ingress());
        List<NewContainer.Attachment> attachments =
                places.stream()
                        .sorted(Comparator.comparing(each -> !each.engine().ingress()))
                        .map(each ->
                                new NewContainer.Attachment(
                                        each.engine().id(),
                                        each.addresses(),
                                        options(each, places, ingress)))
                        .toList();
        return new NewContainer(
                work.name(),
                filled.change()
                        .mounts(Stream.concat(filled.mounts().stream(), files.stream()).toList())
                        .secrets(List.of())
                        .configs(List.of())
                        .dns(dns(filled.dns(), places))
                        .build(),
                TaskLabels.of(work, stored),
                spec.limits(),
                spec.logDriver(),
                hasOwnNetwork() && !ingress ? bindings() : List.of(),
                network(),
                attachments);
    }

    /// Leaves the name `eth0` to the interface with the default route: that of the ingress network, or else the one that the engine adds. The
    /// engine connects networks in random order and lets a driver choose only a prefix, so the others are `eth10`, `eth11` and so on.
    private Map<String, String> options(Place place, List<Place> all, boolean ingress) {
        if (!work.spec().dialect().has(Rule.DEFAULT_ROUTE_ON_ETH0)
                || all.stream().allMatch(each -> each.engine().internal())
                || all.stream().allMatch(each -> each.engine().ingress())) {
            return Map.of();
        }
        boolean peersOnEth0 = expectsPeersOnEth0(work.spec().container());
        if (place.engine().ingress()) {
            return peersOnEth0 ? Map.of(NetworkPlugin.PREFIX, "eth1") : Map.of();
        }
        var options = new HashMap<String, String>();
        if (!peersOnEth0) {
            options.put(NetworkPlugin.PREFIX, "eth1");
        }
        if (ingress) {
            options.put(NetworkPlugin.NO_GATEWAY, "true");
        }
        return options;
    }

    /// A container that names `eth0` but may not configure it can only want its address, as with `CONSUL_BIND_INTERFACE=eth0`. Other
    /// containers cannot reach the address of the interface with the default route.
    private static boolean expectsPeersOnEth0(ContainerSpec spec) {
        return !spec.privileged()
                && spec.capabilityAdd().stream()
                        .noneMatch(each -> each.matches("(?i)(CAP_)?(NET_ADMIN|ALL)"))
                && Stream.of(spec.env(), spec.command(), spec.args())
                        .flatMap(List::stream)
                        .anyMatch(each -> each.contains("eth0"));
    }

    /// The task's attachments to cluster networks.
    List<NetworkAttachment> attachments() {
        return work.task().attachments();
    }

    /// The node's name server on the networks' gateways, which forwards other names to the task's own name servers.
    private static Dns dns(Dns own, List<Place> places) {
        return places.stream()
                .map(Place::engine)
                .filter(each -> !each.ingress())
                .flatMap(each -> each.gateways().stream())
                .findFirst()
                .map(gateway -> new Dns(List.of(gateway), own.search(), own.options()))
                .orElse(own);
    }

    /// Host-mode ports, which this node forwards to the task over the ingress network.
    List<PortConfig> hostPorts() {
        return work.ports().stream().filter(port -> port.mode() == PublishMode.HOST).toList();
    }

    /// Each secret and config as a mount of its file, read-only in the container.
    ///
    /// @param folder what {@link belt.agent.task.TaskFiles#place} returned
    List<Mount> files(Path folder) {
        ContainerSpec spec = work.spec().task().container();
        return Stream.concat(
                        spec.secrets().stream().map(each -> FileKind.SECRET.path(each.target())),
                        spec.configs().stream().map(each -> FileKind.CONFIG.path(each.target())))
                .map(path ->
                        new Mount(
                                "bind",
                                folder.resolve(path.substring(1)).toString(),
                                path,
                                true,
                                "",
                                "",
                                false,
                                false,
                                null,
                                null))
                .toList();
    }

    /// The engine's own network that the service names, if any.
    private String network() {
        var clusters =
                attachments().stream().map(NetworkAttachment::network).collect(Collectors.toSet());
        return work.spec().task().networks().stream()
                .map(NetworkAttachmentConfig::target)
                .filter(each -> !clusters.contains(each))
                .findFirst()
                .orElse("");
    }

    private boolean hasOwnNetwork() {
        return !network().equals("host") && !network().equals("none");
    }

    /// Host-mode ports as published; for each ingress target a port that the engine chooses, on the node's own address,
    /// to which the forwarders of all nodes connect.
    private List<NewContainer.Binding> bindings() {
        var bindings = new ArrayList<NewContainer.Binding>();
        for (PortConfig port : work.ports()) {
            NewContainer.Binding binding =
                    port.mode() == PublishMode.HOST
                            ? new NewContainer.Binding(port, "")
                            : new NewContainer.Binding(
                                    new PortConfig(
                                            "",
                                            port.protocol(),
                                            port.target(),
                                            0,
                                            PublishMode.INGRESS),
                                    work.node().address());
            if (!bindings.contains(binding)) {
                bindings.add(binding);
            }
        }
        return bindings;
    }

    /// Maps the container's state to an observation.
    ///
    /// @param published the ports of {@link #hostPorts} that are forwarded to it
    Observation observe(ContainerState state, List<PortConfig> published) {
        var ports = new ArrayList<PortConfig>(state.ended() ? List.of() : published);
        if (!state.ended()) {
            work.ports().forEach(port -> addOpen(port, state, ports));
        }
        return new Observation(
                new ContainerStatus(state.id(), state.pid(), state.exitCode()), ports);
    }

    private void addOpen(PortConfig port, ContainerState state, List<PortConfig> ports) {
        if (network().equals("host")) {
            ports.add(port.withPublished(port.target()));
            return;
        }
        boolean ingress = port.mode() == PublishMode.INGRESS;
        for (ContainerState.OpenPort open : state.ports()) {
            boolean same = open.target() == port.target() && open.protocol() == port.protocol();
            boolean ours = open.address().equals(work.node().address()) == ingress;
            boolean asWished =
                    ingress || port.published() == 0 || port.published() == open.published();
            PortConfig seen = port.withPublished(open.published());
            if (same && ours && asWished && !ports.contains(seen)) {
                ports.add(seen);
            }
        }
    }
}
