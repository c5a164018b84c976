package belt.operations.applications.stack;

import belt.model.Dialect.Rule;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Compares the ports of a Compose project with what they mean on a single Docker host. Stacks follow Swarm instead.
public record ProjectPorts(StackSpec stack, LiveStack live, Reporter out) {

    /// Removes the ports that Docker would not publish, and warns about those that `localhost` may not reach.
    StackSpec resolve() {
        StackSpec resolved =
                stack.mapServices(spec -> closeIfInternal(spec, this::isInternal, out::warnOnce));
        resolved.services().values().stream()
                .filter(spec ->
                        spec.dialect().has(Rule.SINGLE_HOST_WARNINGS) && usesHostNetwork(spec))
                .forEach(client -> warnIfSeparable(client, resolved));
        return resolved;
    }

    /// Applied when the files are converted, so that no firewall opens these ports, and again once external networks are known.
    public static ServiceSpec closeIfInternal(
            ServiceSpec spec, Predicate<String> internal, Consumer<String> notices) {
        List<NetworkAttachmentConfig> networks = spec.task().networks();
        if (!spec.dialect().has(Rule.INTERNAL_NETWORKS_CLOSE_PORTS)
                || (spec.ports().isEmpty() && spec.privatePorts().isEmpty())
                || networks.isEmpty()
                || !networks.stream().allMatch(each -> internal.test(each.target()))) {
            return spec;
        }
        notices.accept(
                "the ports of %s are not published, because all its networks are internal; to publish them, add a network that is not"
                        .formatted(spec.name()));
        return spec.withPorts(List.of()).withPrivatePorts(List.of());
    }

    private boolean isInternal(String name) {
        NetworkSpec own = stack.networks().get(name);
        return own != null
                ? own.internal()
                : live.network(name).filter(external -> external.spec().internal()).isPresent();
    }

    private void warnIfSeparable(ServiceSpec client, StackSpec resolved) {
        List<String> servers =
                resolved.services().values().stream()
                        .filter(each ->
                                !each.name().equals(client.name())
                                        && listensOnOwnNode(each)
                                        && !runsBeside(each, client))
                        .map(ServiceSpec::name)
                        .toList();
        if (!servers.isEmpty()) {
            out.warnOnce(
                    "%s uses the host's network and reaches %s through localhost only on the same node, but they may run on different nodes. To keep them together, give each deploy: {placement: {constraints: [node.hostname==NODE]}}"
                            .formatted(client.name(), Risks.named(servers)));
        }
    }

    private static boolean usesHostNetwork(ServiceSpec spec) {
        return spec.task().networks().stream().anyMatch(each -> each.target().equals("host"));
    }

    private static boolean listensOnOwnNode(ServiceSpec spec) {
        return (usesHostNetwork(spec) && !spec.job())
                || spec.ports().stream().anyMatch(port -> port.mode() == PublishMode.HOST)
                || spec.privatePorts().stream()
                        .anyMatch(port ->
                                port.published() != 0
                                        && port.socketAddress().getAddress().isLoopbackAddress());
    }

    private static boolean runsBeside(ServiceSpec server, ServiceSpec client) {
        Set<String> ofServer = EntryField.CONSTRAINTS.names(server);
        Set<String> ofClient = EntryField.CONSTRAINTS.names(client);
        return (server.global() && ofClient.containsAll(ofServer))
                || ofServer.stream()
                        .filter(ofClient::contains)
                        .anyMatch(rule -> rule.matches("node\\.(id|hostname)==.*"));
    }
}
