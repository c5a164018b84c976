package belt.control.project;

import belt.control.recovery.LatestSnapshots;
import belt.control.scheduler.PlacementReport;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceVolumes;
import belt.model.VolumeClaim;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeSnapshot;
import belt.model.deploy.Failure;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import belt.model.state.ProjectPreview;
import belt.model.state.ProjectPreview.Seed;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.View;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides the next transaction that fills a preview's volumes. Those that share a node in the source share one in the preview, and one handover.
record Seeding(View view, ProjectPreview preview, Instant now) {
    /// A node may lack the room, or the way to the repository.
    private static final int MAX_ATTEMPTS = 3;

    /// Empty while it waits.
    List<Action> next() {
        Map<String, List<Seed>> groups =
                preview.seeds().stream()
                        .filter(seed -> !seed.isEmpty() && !seed.restored())
                        .collect(
                                Collectors.groupingBy(
                                        seed ->
                                                seed.handover().isEmpty()
                                                        ? String.valueOf(
                                                                findHome(seed).orElse(null))
                                                        : seed.handover(),
                                        TreeMap::new,
                                        Collectors.toList()));
        if (groups.isEmpty()) {
            return put(preview.seeded(now));
        }
        return groups.values().stream()
                .map(this::follow)
                .filter(actions -> !actions.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Optional<NodeId> findHome(Seed seed) {
        return view.claim(seed.source()).map(VolumeClaim::node);
    }

    private List<Action> follow(List<Seed> group) {
        String id = group.getFirst().handover();
        if (id.isEmpty()) {
            return attempt(group, "no node is available for it");
        }
        VolumeHandover handover = view.find(VolumeHandover.KIND, id).orElse(null);
        if (handover == null) {
            return fail(group, "the outcome of its restore is no longer known");
        }
        if (handover.state() == VolumeHandover.State.ACTIVATING
                && view.node(handover.target())
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .isEmpty()) {
            return fail(group, "its node is down");
        }
        if (!handover.hasEnded()) {
            return List.of();
        }
        if (handover.state() == VolumeHandover.State.COMMITTED && handover.error().isEmpty()) {
            return put(replacing(group, Seed::asRestored));
        }
        return handover.state() == VolumeHandover.State.FAILED
                        && handover.cause() != VolumeHandover.Cause.CANCELED
                ? attempt(group, handover.error())
                : fail(group, handover.error());
    }

    /// @param problem what to report if there is no further node to try
    private List<Action> attempt(List<Seed> group, String problem) {
        var latest = new LatestSnapshots(view);
        Map<String, String> targets =
                group.stream().collect(Collectors.toMap(Seed::source, Seed::volume));
        Optional<String> obstacle = latest.findObstacle(targets);
        if (obstacle.isPresent()) {
            return fail(group, obstacle.get());
        }
        Seed first = group.getFirst();
        NodeId node =
                candidates(group, latest.find(first.source()).orElseThrow())
                        .filter(each -> !first.tried().contains(each))
                        .findFirst()
                        .orElse(null);
        if (node == null || first.tried().size() >= MAX_ATTEMPTS) {
            return fail(group, problem);
        }
        String id = preview.derivedId(first.volume() + " " + first.tried().size());
        ProjectPreview next =
                replacing(
                        group,
                        seed ->
                                seed.from(latest.find(seed.source()).orElseThrow())
                                        .trying(id, node));
        var author = new ChangeAuthor(preview.origin().who(), preview.origin().command());
        return List.of(
                latest.copy(id, targets, preview.stack(), node, author),
                PreviewOps.put(
                        view, next.withHoldings(next.holdings().addingNodes(Stream.of(node)))));
    }

    /// The source's own node comes last, so that the preview does not compete for its disk. It is certain to reach the repository.
    private Stream<NodeId> candidates(List<Seed> group, VolumeSnapshot snapshot) {
        Optional<NodeId> home = findHome(group.getFirst());
        Predicate<Node> able = node -> node.usable() && ProjectPreview.isKnownTo(node);
        Stream<NodeId> own = home.flatMap(view::node).filter(able).map(Node::id).stream();
        if (snapshot.conditions() != null && snapshot.conditions().ownDisk()) {
            return own;
        }
        Set<NodeId> unfit = unfit(group);
        home.ifPresent(unfit::add);
        Map<NodeId, Long> claims =
                view.claims().stream()
                        .collect(Collectors.groupingBy(VolumeClaim::node, Collectors.counting()));
        return Stream.concat(
                view.nodes().stream()
                        .filter(able.and(node -> !unfit.contains(node.id())))
                        .sorted(
                                Comparator.comparing((Node node) -> node.role() == Role.MANAGER)
                                        .thenComparing(node -> claims.getOrDefault(node.id(), 0L))
                                        .thenComparingLong(Node::number))
                        .map(Node::id)
                        .limit(MAX_ATTEMPTS - 1),
                own);
    }

    /// The nodes that could not run one more task of each service that has to be with the volumes.
    private Set<NodeId> unfit(List<Seed> group) {
        List<Service> services =
                view.services().stream()
                        .filter(each -> each.spec().project().equals(preview.source()))
                        .filter(each -> each.spec().settings().backupVolume().isEmpty())
                        .toList();
        var hosts = new HostGroups(services.stream().map(Service::spec));
        var unfit = new HashSet<NodeId>();
        for (Service service : services) {
            List<String> onHost =
                    hosts.find(service.spec().name()).map(HostGroup::volumes).orElse(List.of());
            if (group.stream()
                    .map(Seed::source)
                    .anyMatch(volume ->
                            new ServiceVolumes(service.spec()).uses(volume)
                                    || onHost.contains(volume))) {
                PlacementReport.of(view, service, now).stream()
                        .filter(fit ->
                                fit.obstacles().stream().anyMatch(each -> each.volume().isEmpty()))
                        .forEach(fit -> unfit.add(fit.node()));
            }
        }
        return unfit;
    }

    private ProjectPreview replacing(List<Seed> group, UnaryOperator<Seed> change) {
        return preview.withSeeds(
                preview.seeds().stream()
                        .map(seed -> group.contains(seed) ? change.apply(seed) : seed)
                        .toList());
    }

    private List<Action> fail(List<Seed> group, String reason) {
        return put(
                preview.failing(
                        new Failure(
                                        Failure.Kind.FAILED,
                                        "cannot restore %s into preview %s: %s"
                                                .formatted(
                                                        group.stream()
                                                                .map(Seed::source)
                                                                .collect(Collectors.joining(", ")),
                                                        preview.stack(),
                                                        reason))
                                .withRemedy("belt volume ls")));
    }

    private List<Action> put(ProjectPreview next) {
        return List.of(PreviewOps.put(view, next));
    }
}
