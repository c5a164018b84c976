package belt.operations.applications.image;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Secret;
import belt.core.Sha256;
import belt.core.StopRequest;
import belt.model.Availability;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.model.placement.Requirements;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.relocation.PlannedNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Verifies that images are available and reads their `VOLUME` instructions, before any task uses them.
/// Only an engine that has an image can tell, so one node pulls it.
public final class ImageInspector {
    private static final int MAX_PARALLEL = 4;
    private static final int MAX_PULLS = 2;
    private static final int MAX_SEARCHED = 20;

    /// @param running the ids of the nodes that run the service now, and will probably need the image anyway
    /// @param pull false if a node must already have the image
    /// @param volumes false to check only that the image is available
    public record Request(
            ServiceSpec spec, Secret login, Set<String> running, boolean pull, boolean volumes) {}

    private final Apis apis;
    private final Cancellation cancellation;

    public ImageInspector(Apis apis, StopRequest stop) {
        this.apis = apis;
        this.cancellation = new Cancellation(stop);
    }

    /// @return the paths by service; empty if no node has an engine
    /// @throws BeltException.OperationFailed if an image is not available
    public Map<String, List<String>> volumes(List<Request> requests) throws InterruptedException {
        if (requests.isEmpty()) {
            return Map.of();
        }
        ClusterClient manager = apis.recentManager();
        List<NodeSummary> nodes = manager.nodes().list();
        if (nodes.stream().noneMatch(NodeSummary::keepsImages)) {
            return Map.of();
        }
        List<Fanout.Job<List<String>>> jobs =
                requests.stream()
                        .filter(each -> each.volumes() || canVerify(each, nodes))
                        .map(each ->
                                new Fanout.Job<>(
                                        each.spec().name(), () -> inspect(each, manager, nodes)))
                        .toList();
        var volumes = new HashMap<String, List<String>>();
        for (Outcome<List<String>> outcome : new Fanout(MAX_PARALLEL).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<List<String>>(var service, var paths) ->
                        volumes.put(service, paths);
                case Outcome.Failed<List<String>>(_, BeltException problem) -> throw problem;
            }
        }
        requests.stream()
                .filter(each -> !each.volumes())
                .forEach(each -> volumes.remove(each.spec().name()));
        return volumes;
    }

    /// The nodes that will run the service may be down or may join later. Other nodes cannot tell whether those have the image.
    private static boolean canVerify(Request request, List<NodeSummary> nodes) {
        Requirements requirements = Requirements.of(request.spec());
        return nodes.stream()
                        .anyMatch(
                                node -> canInspect(node, requirements) && suits(node, requirements))
                && nodes.stream()
                        .filter(node -> request.running().contains(node.id()))
                        .allMatch(node -> canInspect(node, requirements));
    }

    private static boolean canInspect(NodeSummary node, Requirements requirements) {
        return node.ready()
                && node.keepsImages()
                && node.description().features().containsAll(requirements.features());
    }

    private record Attempt(Supplier<ClusterClient> node, boolean pull) {}

    private List<String> inspect(Request request, ClusterClient manager, List<NodeSummary> nodes)
            throws InterruptedException {
        String image = request.spec().image();
        var attempts = new ArrayList<Attempt>();
        if (ClusterImage.find(image).isEmpty()) {
            List<Supplier<ClusterClient>> candidates = candidates(request, nodes);
            if (!ImageName.pinned(image) || !request.pull() || !request.volumes()) {
                // it may be in no registry
                candidates.forEach(node -> attempts.add(new Attempt(node, false)));
            }
            candidates.stream()
                    .limit(request.pull() ? MAX_PULLS : 0)
                    .forEach(node -> attempts.add(new Attempt(node, true)));
        }
        attempts.add(new Attempt(() -> manager, request.pull()));
        var reasons = new LinkedHashSet<String>();
        for (Attempt attempt : attempts) {
            try {
                return cancellation.run(() ->
                        attempt.node()
                                .get()
                                .images()
                                .volumes(
                                        image,
                                        attempt.pull(),
                                        request.login(),
                                        _ -> cancellation.check()));
            } catch (BeltException.MissingCredentials e) {
                throw e;
            } catch (BeltException e) {
                if (attempt.pull()) {
                    reasons.add(String.valueOf(e.getMessage()));
                } else if (!request.volumes() && !(e instanceof BeltException.OperationFailed)) {
                    return List.of(); // An unreachable node may have the image.
                }
            }
        }
        throw new BeltException.OperationFailed(
                        ImageProblem.NOT_PULLED,
                        "cannot get image " + image + " for service " + request.spec().name())
                .withDetail(
                        request.pull()
                                ? String.join("\n", reasons)
                                : "no node has it, and the pull policy forbids pulling it; use --pull missing");
    }

    /// The nodes that are most likely to run the service come first. Any node can report volumes, so one with a known address is preferred for that.
    private List<Supplier<ClusterClient>> candidates(Request request, List<NodeSummary> nodes) {
        MachineNodes machines = apis.machineNodes(nodes);
        ServiceSpec spec = request.spec();
        Requirements requirements = Requirements.of(spec);
        return nodes.stream()
                .filter(node -> canInspect(node, requirements))
                .sorted(
                        Comparator.comparing((NodeSummary node) ->
                                        request.volumes() && machines.findMachine(node).isEmpty())
                                .thenComparing(node -> !suits(node, requirements))
                                .thenComparing(node -> !request.running().contains(node.id()))
                                .thenComparing(node -> Sha256.ofText(spec.image() + node.id())))
                .limit(MAX_SEARCHED)
                .<Supplier<ClusterClient>>map(node -> () -> apis.ofNode(node, machines))
                .toList();
    }

    private static boolean suits(NodeSummary node, Requirements requirements) {
        return node.availability() == Availability.ACTIVE
                && requirements.permits(PlannedNode.of(node).candidate());
    }
}
