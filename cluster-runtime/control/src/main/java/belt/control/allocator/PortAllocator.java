package belt.control.allocator;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.model.EndpointSpec;
import belt.model.PortConfig;
import belt.model.PortUse;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.store.View;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Chooses published ports when a service is created or changed (swarm-semantics §7.3). The choice is stored with the
/// service, so nothing is kept here. A port of mode ingress belongs to one service for each protocol; ports of mode
/// host may be shared by services, since the scheduler keeps them apart on the nodes.
public final class PortAllocator {
    private record Port(Protocol protocol, int published) {}

    private PortAllocator() {}

    /// The service's ports with all ingress port numbers allocated.
    ///
    /// @param service the service itself: a number that was allocated to it before is kept where name, protocol, target
    ///     and mode are the same
    /// @throws BeltException.InvalidInput if a requested port is taken, with Swarm's text, or none is left
    public static List<PortConfig> choose(View view, ServiceId service, ServiceSpec spec) {
        EndpointSpec endpoint = spec.endpoint();
        if (endpoint == null || endpoint.ports().isEmpty()) {
            return List.of();
        }
        Set<Port> taken = taken(view, service, endpoint.ports());
        List<PortConfig> kept =
                new ArrayList<>(view.service(service).map(Service::ports).orElse(List.of()));
        // requested numbers first, then those allocated before, then free ones: clients put ports
        // without a number first
        var ports = new ArrayList<>(endpoint.ports());
        for (PortConfig wanted : ports) {
            if (wanted.mode() == PublishMode.INGRESS && wanted.published() != 0) {
                taken.add(new Port(wanted.protocol(), wanted.published()));
            }
        }
        ports.replaceAll(wanted ->
                isOpen(wanted) ? givenBefore(wanted, kept, taken).orElse(wanted) : wanted);
        ports.replaceAll(wanted -> isOpen(wanted) ? free(view, spec, wanted, taken) : wanted);
        return List.copyOf(ports);
    }

    /// Whether a number must be allocated; the nodes do this for ports of mode host.
    private static boolean isOpen(PortConfig wanted) {
        return wanted.mode() == PublishMode.INGRESS && wanted.published() == 0;
    }

    private static Optional<PortConfig> givenBefore(
            PortConfig wanted, List<PortConfig> kept, Set<Port> taken) {
        for (PortConfig before : kept) {
            boolean same = before.withPublished(0).equals(wanted);
            if (same && taken.add(new Port(before.protocol(), before.published()))) {
                kept.remove(before);
                return Optional.of(before);
            }
        }
        return Optional.empty();
    }

    /// Prefers the number that this port of the service had earlier, then an unused number, then the one that was allocated longest ago.
    private static PortConfig free(
            View view, ServiceSpec spec, PortConfig wanted, Set<Port> taken) {
        Protocol protocol = wanted.protocol();
        var own = new PortUse(spec.name(), wanted.target());
        PortConfig best = null;
        long bestRank = Long.MAX_VALUE;
        for (int number = PortUse.FIRST; number <= PortUse.LAST; number++) {
            if (taken.contains(new Port(protocol, number))) {
                continue;
            }
            PortConfig port = wanted.withPublished(number);
            long rank =
                    view.resource(PortUse.KIND, PortUse.name(port))
                            .map(use ->
                                    PortUse.KIND.decode(use).equals(own)
                                            ? -1
                                            : use.meta().version())
                            .orElse(0L);
            if (rank < bestRank) {
                best = port;
                bestRank = rank;
            }
        }
        if (best != null) {
            taken.add(new Port(protocol, best.published()));
            return best;
        }
        throw new BeltException.InvalidInput(
                ControlProblem.PORT_TAKEN,
                "no free "
                        + protocol.name().toLowerCase(java.util.Locale.ROOT)
                        + " port between "
                        + PortUse.FIRST
                        + " and "
                        + PortUse.LAST);
    }

    /// The ingress ports of all other services; rejects a port that one of them has.
    private static Set<Port> taken(View view, ServiceId service, List<PortConfig> specs) {
        var taken = new HashSet<Port>();
        for (Service other : view.services()) {
            if (other.id().equals(service)) {
                continue;
            }
            for (PortConfig port : other.ports()) {
                specs.forEach(wanted -> refuseConflict(wanted, other, port));
                if (port.published() != 0) {
                    taken.add(new Port(port.protocol(), port.published()));
                }
            }
        }
        return taken;
    }

    private static void refuseConflict(PortConfig wanted, Service other, PortConfig port) {
        if (wanted.conflictsWith(port)) {
            String how =
                    port.mode() == PublishMode.HOST ? "a host-published port" : "an ingress port";
            throw new BeltException.InvalidInput(
                    ControlProblem.PORT_TAKEN,
                    "port '%d' is already in use by service '%s' (%s) as %s"
                            .formatted(wanted.published(), other.spec().name(), other.id(), how));
        }
    }
}
