package belt.control.scheduler;

import belt.core.Constraint;
import belt.core.NaturalOrder;
import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeFit;
import belt.model.NodeFit.Obstacle;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceVolumes;
import belt.model.VolumeClaim;
import belt.model.placement.Candidate;
import belt.model.placement.Capacity;
import belt.model.placement.Constraints;
import belt.model.placement.Demand;
import belt.model.placement.Filter;
import belt.store.View;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Which nodes may run another task of a service, and why the others may not: with the scheduler's own filters, and the
/// values that they saw.
public final class PlacementReport {
    private static final String ACTIVATE = "set its availability to active";
    private static final long MIB = 1 << 20;

    private static final Comparator<NodeFit> NEAREST =
            Comparator.comparingInt((NodeFit each) -> each.obstacles().size())
                    .thenComparingDouble(each ->
                            each.obstacles().stream().mapToDouble(Obstacle::shortfall).sum())
                    // rather than drop a constraint, which may keep a service with its data
                    .thenComparing(each ->
                            each.obstacles().stream()
                                    .noneMatch(obstacle -> obstacle.change().equals(ACTIVATE)))
                    .thenComparing(NodeFit::hostname, NaturalOrder.INSTANCE);

    private PlacementReport() {}

    /// A verdict for each node, the nearest miss first.
    public static List<NodeFit> of(View view, Service service, Instant now) {
        var cluster = SchedulerCopy.of(view, now);
        NodeTable table = cluster.table();
        Need need = cluster.need(service);
        var verdicts = new ArrayList<NodeFit>();
        if (need != null) {
            List<ClaimedPlace> places =
                    view.tasksOf(service.id()).stream()
                            .filter(task -> task.number() == 0)
                            .limit(
                                    new ServiceVolumes(service.spec()).isClaimable()
                                            ? Long.MAX_VALUE
                                            : 1)
                            .map(task -> ClaimedPlace.of(view, service.spec(), task.slot()))
                            .toList();
            table.forEach(index -> verdicts.add(withClaims(verdict(table, index, need), places)));
            long first = GroupPlaces.firstSlot(view, service.id());
            if (view.tasksOf(service.id()).stream()
                    .anyMatch(task -> task.number() == 0 && task.slot() == first)) {
                cluster.groups()
                        .findHome(view, service.spec(), -1)
                        .filter(home -> !home.hasData())
                        .ifPresent(home ->
                                verdicts.replaceAll(fit ->
                                        table.indexOf(fit.node()) == home.node()
                                                ? fit
                                                : apart(fit, home)));
            }
        }
        verdicts.sort(NEAREST);
        return verdicts;
    }

    private static NodeFit apart(NodeFit fit, GroupPlaces.Home home) {
        if (home.volume().isEmpty() && !fit.obstacles().isEmpty()) {
            return fit;
        }
        var obstacle =
                new Obstacle(
                        home.reason(),
                        home.reason(),
                        home.volume().isEmpty()
                                ? ""
                                : "move the volume " + home.volume() + " there",
                        1,
                        home.volume());
        return new NodeFit(
                fit.node(),
                fit.hostname(),
                Stream.concat(Stream.of(obstacle), fit.obstacles().stream()).toList());
    }

    /// A node that has the volumes of no waiting task misses by more than any other.
    private static NodeFit withClaims(NodeFit fit, List<ClaimedPlace> places) {
        Obstacle first = null;
        for (ClaimedPlace place : places) {
            Optional<VolumeClaim> elsewhere =
                    place.claims().stream()
                            .filter(claim -> !claim.node().equals(fit.node()))
                            .findFirst();
            if (place.obstacle().isEmpty() && elsewhere.isEmpty()) {
                return fit;
            }
            if (first == null) {
                String text =
                        place.obstacle().isEmpty()
                                ? ClaimedPlace.text(elsewhere.orElseThrow())
                                : place.obstacle();
                first =
                        new Obstacle(
                                text,
                                text,
                                elsewhere
                                        .filter(claim -> !claim.moving())
                                        .map(claim ->
                                                "move the volume " + claim.volume() + " there")
                                        .orElse(""),
                                1,
                                elsewhere
                                        .map(VolumeClaim::volume)
                                        .orElse(place.volumes().getFirst()));
            }
        }
        return first == null
                ? fit
                : new NodeFit(
                        fit.node(),
                        fit.hostname(),
                        Stream.concat(Stream.of(first), fit.obstacles().stream()).toList());
    }

    /// What stands first against a node that fails a filter.
    static String firstReason(NodeTable table, int index, Need need) {
        return verdict(table, index, need).reasons().stream().findFirst().orElse("");
    }

    static NodeFit verdict(NodeTable table, int index, Need need) {
        Node node = table.node(index);
        var obstacles = new ArrayList<Obstacle>();
        for (Filter filter : Filter.values()) {
            if (!need.passes(filter, table, index)) {
                obstacles.addAll(obstacles(filter, table, index, need));
            }
        }
        return new NodeFit(node.id(), node.description().hostname(), obstacles);
    }

    private static List<Obstacle> obstacles(Filter filter, NodeTable table, int index, Need need) {
        Candidate node = table.candidate(index);
        return switch (filter) {
            case VERSION -> plain(filter.summary(node), "run belt repair " + node.hostname());
            case READY -> node.host().outdated() ? List.of() : List.of(unusable(table.node(index)));
            case RESOURCES -> missing(table.capacity(index), need.demand);
            case CONSTRAINTS ->
                    need.eligibility.requirements.constraints().stream()
                            .filter(each -> !Constraints.matches(each, node))
                            .map(each -> unmet(each, node))
                            .toList();
            case WORKS -> List.of(new Obstacle("impaired", filter.summary(node), "", 0));
            case HOST_PORTS ->
                    plain(filter.summary(node), "publish a different port, or use ingress mode");
            case MAX_REPLICAS ->
                    plain(
                            "the limit of " + need.demand.maxReplicas() + " per node is reached",
                            "allow " + (need.counts.of(index) + 1) + " tasks per node");
            case PLATFORM, PLUGINS, LIVE_ENGINE, ENGINE, NETWORKS, SETTINGS, WIREGUARD ->
                    plain(filter.summary(node), "");
        };
    }

    private static List<Obstacle> plain(String reason, String change) {
        return List.of(new Obstacle(reason, reason, change, 0));
    }

    private static Obstacle unusable(Node node) {
        if (node.status().state() != NodeState.READY) {
            String state = node.status().state().name().toLowerCase(Locale.ROOT);
            String why = node.status().message();
            return new Obstacle(state, "it is " + state + (why.isEmpty() ? "" : ": " + why), "", 0);
        }
        String state = node.spec().availability() == Availability.DRAIN ? "drained" : "paused";
        return new Obstacle(state, "it is " + state, ACTIVATE, 0);
    }

    private static List<Obstacle> missing(Capacity capacity, Demand demand) {
        var parts = new ArrayList<Obstacle>();
        if (!capacity.hasCpus(demand)) {
            parts.add(
                    shortOf(
                            "processors",
                            capacity.freeNanoCpus() / 1e9,
                            demand.resources().nanoCpus() / 1e9));
        }
        if (!capacity.hasMemory(demand)) {
            long free = capacity.freeMemoryBytes() / MIB;
            long wanted = Math.ceilDiv(demand.resources().memoryBytes(), MIB);
            parts.add(shortOf("MiB of memory", (double) free, (double) wanted));
        }
        return parts.isEmpty() ? plain("generic resources are missing", "") : parts;
    }

    private static Obstacle shortOf(String unit, double free, double wanted) {
        double left = Math.max(0, free);
        return new Obstacle(
                number(wanted - free) + " " + unit + " short",
                unit + " left: " + number(left) + ", a task reserves " + number(wanted),
                left > 0 ? "reserve at most " + number(left) + " " + unit : "",
                left > 0 ? 1 - left / wanted : 1);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.3f", value).replaceAll("\\.?0+$", "");
    }

    private static Obstacle unmet(Constraint constraint, Candidate node) {
        String summary = "constraint " + constraint.text() + " is not met";
        String value = Constraints.valueOf(constraint, node);
        return new Obstacle(
                summary,
                summary
                        + ": it has "
                        + (value == null || value.isEmpty() ? "no such value" : value),
                "drop " + constraint.text(),
                0);
    }
}
