package belt.control.preview;

import belt.control.volume.VolumeLocations;
import belt.core.NaturalOrder;
import belt.model.Node;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.VolumeClaim;
import belt.model.placement.Candidate;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import belt.model.placement.LocalMount;
import belt.model.placement.Requirements;
import belt.model.placement.VolumeGroup;
import belt.model.preview.Preview;
import belt.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which default claims go to another node, and which claims conflict with a new spec.
final class ClaimPolicy {
    private final ClusterCopy copy;
    private final View view;
    private final Map<String, ServiceSpec> present;
    private final LeftData data;
    private final boolean eager;
    private final List<Preview.Reassignment> reassignments = new ArrayList<>();
    private final List<Preview.Conflict> conflicts = new ArrayList<>();

    /// @param present the services of the real cluster, by name
    /// @param eager whether to reassign claims even though their tasks could wait for the node
    ClaimPolicy(ClusterCopy copy, Map<String, ServiceSpec> present, LeftData data, boolean eager) {
        this.copy = copy;
        this.view = copy.view();
        this.present = present;
        this.data = data;
        this.eager = eager;
    }

    List<Preview.Reassignment> reassignments() {
        return reassignments;
    }

    List<Preview.Conflict> conflicts() {
        return conflicts;
    }

    /// Reassigns default claims whose services all have to leave a node, and records a conflict for other claims that a new spec excludes.
    void settle(Node node, Stage stage) {
        List<String> claimed = data.claimsOn(node).stream().map(VolumeClaim::volume).toList();
        if (claimed.isEmpty()) {
            return;
        }
        List<ServiceSpec> specs =
                view.services().stream()
                        .map(Service::spec)
                        .sorted(Comparator.comparing(ServiceSpec::name))
                        .toList();
        var hosts = new HostGroups(specs.stream());
        // The claims of services that share a host form one group.
        var groups = new LinkedHashMap<List<String>, VolumeGroup>();
        for (VolumeGroup group :
                VolumeGroup.partition(claimed, specs.stream().map(ServiceVolumes::new).toList())) {
            groups.merge(
                    sharing(group, hosts)
                            .findFirst()
                            .map(HostGroup::volumes)
                            .orElse(group.volumes()),
                    group,
                    VolumeGroup::plus);
        }
        groups.values().forEach(group -> settle(group, node, stage, hosts));
    }

    private static Stream<HostGroup> sharing(VolumeGroup group, HostGroups hosts) {
        return group.serviceNames().stream().flatMap(name -> hosts.find(name).stream()).distinct();
    }

    private void settle(VolumeGroup group, Node node, Stage stage, HostGroups hosts) {
        Candidate candidate = copy.candidate(node);
        Optional<Preview.Conflict> conflict = findConflict(group, candidate, "");
        boolean required = stage.removes(node) || conflict.isPresent();
        if (!required && !eager) {
            return;
        }
        List<Node> targets = targets(group, stage, hosts);
        boolean evicted =
                stage.evacuates(node)
                        || group.services().stream()
                                .allMatch(each -> candidate.findUnmet(each.spec()).isPresent());
        if (evicted && group.isClaimedByDefault() && !hasSuccessor(group)) {
            List<Task> users = tasksOf(group, node);
            List<Service> services =
                    users.stream()
                            .map(task -> view.service(task.serviceId()).orElseThrow())
                            .toList();
            for (Node target : targets) {
                if ((required || !users.isEmpty())
                        && services.stream().noneMatch(Evictions::neverRestarts)
                        && copy.scheduler().reserve(services, target.id())) {
                    users.forEach(task -> data.leave(task, node));
                    reassign(group, services, node, target, stage.evacuates(node));
                    return;
                }
            }
        }
        findConflict(
                        group,
                        candidate,
                        targets.isEmpty() ? "" : targets.getFirst().description().hostname())
                .ifPresent(conflicts::add);
    }

    /// The best first: one that also suits the services that share the host, a machine that joins, one with few claims.
    private List<Node> targets(VolumeGroup group, Stage stage, HostGroups hosts) {
        List<Requirements> companions =
                sharing(group, hosts)
                        .flatMap(shared -> shared.services().stream())
                        .map(Requirements::of)
                        .toList();
        Predicate<Candidate> suitable = group.suitability();
        return stage.open().stream()
                .filter(each -> suitable.test(copy.candidate(each)))
                .sorted(
                        Comparator.comparingLong((Node each) ->
                                        companions.stream()
                                                .filter(other ->
                                                        !other.permits(copy.candidate(each)))
                                                .count())
                                .thenComparing(each -> !copy.isJoining(each))
                                .thenComparingInt(each -> data.claimsOn(each).size())
                                .thenComparing(
                                        each -> each.description().hostname(),
                                        NaturalOrder.INSTANCE))
                .toList();
    }

    /// Finds a service whose new spec excludes the node of one of its volumes.
    private Optional<Preview.Conflict> findConflict(
            VolumeGroup group, Candidate node, String target) {
        for (ServiceVolumes service : group.services()) {
            Optional<String> unmet = node.findUnmet(service.spec());
            ServiceSpec former = present.get(service.service());
            for (String volume : group.volumes()) {
                boolean isNew =
                        former == null
                                || !new ServiceVolumes(former).uses(volume)
                                || node.findUnmet(former).isEmpty();
                if (unmet.isPresent() && isNew && service.needs(volume)) {
                    return Optional.of(
                            new Preview.Conflict(
                                    service.service(),
                                    unmet.get(),
                                    volume,
                                    node.hostname(),
                                    target));
                }
            }
        }
        return Optional.empty();
    }

    /// If the current data is on another node, starting over would hide it. The task waits, and `belt why` names that node.
    private boolean hasSuccessor(VolumeGroup group) {
        return group.volumes().stream()
                .flatMap(volume -> view.claim(volume).stream())
                .anyMatch(claim ->
                        view.copies(claim.volume()).entrySet().stream()
                                .anyMatch(other ->
                                        !other.getKey().equals(claim.node())
                                                && view.node(other.getKey()).isPresent()
                                                && other.getValue().continues(claim.identity())));
    }

    /// The tasks that use a group's volumes, or wait for them.
    private List<Task> tasksOf(VolumeGroup group, Node node) {
        var users = new ArrayList<Task>();
        for (ServiceVolumes service : group.services()) {
            view.tasksOf(view.serviceByName(service.service()).orElseThrow().id()).stream()
                    .filter(task ->
                            VolumeLocations.isLive(task)
                                    && (task.nodeId() == null || node.id().equals(task.nodeId())))
                    .filter(task ->
                            service.usedIn(task.slot()).stream()
                                    .anyMatch(group.volumes()::contains))
                    .forEach(users::add);
        }
        return users;
    }

    private void reassign(
            VolumeGroup group, List<Service> users, Node node, Node target, boolean evacuated) {
        for (String volume : group.volumes()) {
            copy.claim(volume, target.id());
            group.services().stream()
                    .filter(each -> each.uses(volume))
                    .forEach(each ->
                            data.leave(new LocalMount("volume", volume), each.service(), node));
        }
        reassignments.add(
                new Preview.Reassignment(
                        group.volumes(),
                        users.stream()
                                .map(Service::spec)
                                .filter(spec -> !spec.job())
                                .map(ServiceSpec::name)
                                .distinct()
                                .toList(),
                        node.id(),
                        node.description().hostname(),
                        target.description().hostname(),
                        evacuated,
                        node.status().state() == NodeState.READY));
    }
}
