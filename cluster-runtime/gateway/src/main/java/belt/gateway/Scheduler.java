package belt.gateway;

import belt.gateway.placement.Candidate;
import belt.gateway.placement.Need;
import belt.gateway.placement.Placement;
import belt.spec.ApiError;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Chooses the node of each new container. Containers that are being made count already, so that two requests at once do
/// not both get the last free port.
final class Scheduler {
    private static final long FORGOTTEN_NANOS = 60_000_000_000L;

    private final Placement placement;
    private final RandomGenerator random;

    /// Guarded by this.
    private final List<Reservation> reservations = new ArrayList<>();

    /// A container that is being made, or that a look at the nodes may have missed.
    final class Reservation {
        private final Member member;
        private final Candidate.Placed container;
        private long madeAtNanos;
        private boolean made;

        private Reservation(Member member, Candidate.Placed container) {
            this.member = member;
            this.container = container;
        }

        Member member() {
            return member;
        }

        /// The container is there: later looks at the nodes show it.
        void made() {
            synchronized (Scheduler.this) {
                made = true;
                madeAtNanos = System.nanoTime();
            }
        }

        /// The container was not made.
        void cancel() {
            synchronized (Scheduler.this) {
                reservations.remove(this);
            }
        }

        private boolean counts(long lookedAtNanos) {
            return !made || madeAtNanos - lookedAtNanos > 0;
        }
    }

    Scheduler(Placement placement, RandomGenerator random) {
        this.placement = placement;
        this.random = random;
    }

    Placement placement() {
        return placement;
    }

    /// Chooses a node and reserves what the container needs there.
    ///
    /// @param name of the container; empty if the engine makes one up
    /// @param nodes as they were seen
    /// @param lookedAtNanos when the look at them began
    /// @throws ApiError 409 if a container has the name, 500 in Swarm's words if no node can take it
    synchronized Reservation reserve(
            Need need, String name, Map<Member, Candidate> nodes, long lookedAtNanos) {
        Iterator<Reservation> old = reservations.iterator();
        while (old.hasNext()) {
            Reservation each = old.next();
            if (each.made && System.nanoTime() - each.madeAtNanos > FORGOTTEN_NANOS) {
                old.remove();
            }
        }
        var members = new ArrayList<Member>();
        var candidates = new ArrayList<Candidate>();
        nodes.forEach((member, seen) -> {
            members.add(member);
            candidates.add(
                    seen.with(
                            reservations.stream()
                                    .filter(each ->
                                            each.member.equals(member)
                                                    && each.counts(lookedAtNanos))
                                    .map(each -> each.container)
                                    .toList()));
        });
        requireFree(name, candidates);
        return switch (placement.decide(need, candidates, random)) {
            case Placement.Decision.On(var node) -> {
                var container =
                        new Candidate.Placed(
                                "",
                                name.isEmpty() ? List.of() : List.of(name),
                                Map.of(),
                                need.reserved(),
                                need.ports());
                var made = new Reservation(members.get(candidates.indexOf(node)), container);
                reservations.add(made);
                yield made;
            }
            case Placement.Decision.Nowhere nowhere -> throw new ApiError(500, nowhere.text());
        };
    }

    private static void requireFree(String name, List<Candidate> nodes) {
        for (Candidate node : nodes) {
            for (Candidate.Placed container : node.holdings().containers()) {
                if (!name.isEmpty() && container.names().contains(name)) {
                    throw new ApiError(
                            409,
                            "Conflict. The container name \"/"
                                    + name
                                    + "\" is already in use on node "
                                    + node.name()
                                    + ". You have to remove (or rename) that container to be able to reuse that name.");
                }
            }
        }
    }
}
