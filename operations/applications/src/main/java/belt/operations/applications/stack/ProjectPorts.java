package belt.operations.applications.stack;

import belt.model.Dialect.Rule;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Compares the ports of a Compose project with what they mean on a single Docker host. Stacks follow Swarm instead.
public record ProjectPorts(StackSpec stack, LiveStack live, Reporter out) {

    /// Removes the ports that Docker would not publish.
    StackSpec resolve() {
        return stack.mapServices(spec -> closeIfInternal(spec, this::isInternal, out::warnOnce));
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
}
