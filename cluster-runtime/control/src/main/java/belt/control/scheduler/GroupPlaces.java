package belt.control.scheduler;

import belt.control.volume.VolumeLocations;
import belt.model.Mount;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskRuntime;
import belt.model.TaskState;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroup.Host;
import belt.model.placement.HostGroup.Member;
import belt.model.placement.HostGroups;
import belt.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where the {@link HostGroup}s are, including placements that have yet to be stored. An instance serves one round of the scheduler.
final class GroupPlaces {
    private final NodeTable table;
    private final NodeUsage usage;
    private @Nullable HostGroups groups;

    /// The node of a group.
    ///
    /// @param elsewhere the numbers of the tasks that belong there, and can move
    /// @param isNew whether no member runs there or has data there yet
    /// @param hasData whether the service that asked has its data there
    /// @param reason why that service belongs there
    /// @param volume one of the group's volumes that is claimed there; empty if there is none
    record Home(
            int node,
            List<Long> elsewhere,
            boolean isNew,
            boolean hasData,
            String reason,
            String volume) {}

    GroupPlaces(NodeTable table, NodeUsage usage) {
        this.table = table;
        this.usage = usage;
    }

    /// The slot of a service's first replica. Scaling down may have removed slot 1.
    static long firstSlot(View view, ServiceId service) {
        return view.tasksOf(service).stream()
                .filter(task -> task.desired() != TaskState.REMOVE)
                .mapToLong(Task::slot)
                .min()
                .orElse(1);
    }

    Optional<HostGroup> findGroup(View view, ServiceSpec spec) {
        if (!HostGroups.appliesTo(spec)) {
            return Optional.empty();
        }
        if (groups == null) {
            groups = new HostGroups(view.services().stream().map(Service::spec));
        }
        return groups.find(spec.name());
    }

    /// The node of the task whose network stack a service shares; -1 if there is none. That task may be apart from the rest of its group.
    int ownerNode(View view, ServiceSpec spec) {
        return view
                .serviceByName(spec.container().networkService())
                .filter(owner -> !owner.spec().global())
                .stream()
                .flatMap(owner -> view.tasksOf(owner.id()).stream())
                .filter(VolumeLocations::isLive)
                .min(Comparator.comparingLong(Task::slot))
                .map(task -> table.indexOf(task.nodeId()))
                .orElse(-1);
    }

    boolean isReserving(Task task) {
        return usage.isReserving(task);
    }

    /// Empty if the service is in no group, or cannot join its node.
    ///
    /// @param preferred wins among equal nodes; -1 for none
    Optional<Home> findHome(View view, ServiceSpec spec, int preferred) {
        HostGroup group = findGroup(view, spec).orElse(null);
        if (group == null) {
            return Optional.empty();
        }
        var members = new LinkedHashMap<String, Member>();
        var movable = new LinkedHashMap<Task, Member>();
        var occupied = new HashSet<NodeId>();
        for (Service service :
                group.names().stream()
                        .flatMap(name -> view.serviceByName(name).stream())
                        .toList()) {
            long slot = firstSlot(view, service.id());
            List<Task> tasks = tasksIn(view, service, slot);
            boolean asking = service.spec().name().equals(spec.name());
            Member member = member(view, service, slot, tasks, asking);
            members.put(service.spec().name(), member);
            if (!service.spec().job()) {
                tasks.stream()
                        .flatMap(task -> Stream.ofNullable(task.nodeId()))
                        .reduce((_, last) -> last)
                        .ifPresent(occupied::add);
                if (!asking && !service.spec().task().restart().isNever()) {
                    tasks.stream()
                            .filter(task -> task.number() != 0 && VolumeLocations.isLive(task))
                            .forEach(task -> movable.put(task, member));
                }
            }
        }
        Member own = members.get(spec.name());
        if (own == null) {
            return Optional.empty();
        }
        List<Member> all = List.copyOf(members.values());
        return HostGroup.choose(all, hosts(occupied, preferred))
                .filter(own::canJoin)
                .map(host -> {
                    var id = new NodeId(host.key());
                    boolean fits = host.fits(all);
                    List<Long> elsewhere =
                            movable.entrySet().stream()
                                    .filter(each ->
                                            fits
                                                    && each.getValue().canJoin(host)
                                                    && members.getOrDefault(
                                                                    each.getValue()
                                                                            .spec()
                                                                            .container()
                                                                            .networkService(),
                                                                    own)
                                                            .canJoin(host)
                                                    && !id.equals(each.getKey().nodeId()))
                                    .map(each -> each.getKey().number())
                                    .toList();
                    String volume =
                            group.volumes().stream()
                                    .filter(name ->
                                            view.claim(name)
                                                    .filter(claim -> claim.node().equals(id))
                                                    .isPresent())
                                    .findFirst()
                                    .orElse("");
                    return new Home(
                            table.indexOf(id),
                            elsewhere,
                            all.stream()
                                    .noneMatch(each ->
                                            host.key().equals(each.node())
                                                    || host.key().equals(each.dataNode())),
                            own.dataNode() != null,
                            reason(all, spec, host),
                            volume);
                });
    }

    /// Where a whole group goes, whichever of its tasks comes first.
    Optional<TrialScheduler.Division> divide(View view, HostGroup group) {
        var members = new ArrayList<Member>();
        var occupied = new HashSet<NodeId>();
        for (String name : group.names()) {
            Service service = view.serviceByName(name).orElseThrow();
            long slot = firstSlot(view, service.id());
            Member member = member(view, service, slot, tasksIn(view, service, slot), false);
            members.add(member);
            Stream.ofNullable(member.node()).map(NodeId::new).forEach(occupied::add);
        }
        return HostGroup.choose(members, hosts(occupied, -1))
                .map(host ->
                        new TrialScheduler.Division(
                                new NodeId(host.key()),
                                members.stream().filter(each -> each.canJoin(host)).toList(),
                                members.stream().filter(each -> !each.canJoin(host)).toList()));
    }

    private static List<Task> tasksIn(View view, Service service, long slot) {
        return view.tasksOf(service.id()).stream()
                .filter(task -> task.slot() == slot)
                .sorted(Comparator.comparingLong(Task::number))
                .toList();
    }

    private static String reason(List<Member> members, ServiceSpec spec, Host host) {
        String other =
                members.stream()
                        .filter(each -> !each.spec().name().equals(spec.name()))
                        .max(Comparator.comparing(each -> host.key().equals(each.dataNode())))
                        .map(each -> each.spec().name())
                        .orElse("its project");
        return "it must run with " + other + " on " + host.candidate().hostname();
    }

    /// @param tasks of the slot, the newest last
    /// @param asking whether its task is being replaced, and so does not hold the group
    private Member member(View view, Service service, long slot, List<Task> tasks, boolean asking) {
        ServiceSpec spec = service.spec();
        String node = null;
        String reservedOn = null;
        String last = null;
        for (Task task : tasks) {
            NodeUsage.Placement pending = usage.underWay(task.id());
            int index = table.indexOf(pending == null ? task.nodeId() : pending.node());
            if (index >= 0) {
                String id = table.node(index).id().value();
                node = VolumeLocations.isLive(task) ? id : node;
                reservedOn = pending != null || usage.isReserving(task) ? id : reservedOn;
                last = table.node(index).evicts(spec) ? null : id;
            }
        }
        // Data without a claim holds a task only while its node works.
        boolean hasData =
                !spec.job() && spec.container().mounts().stream().anyMatch(Mount::holdsLocalData);
        String dataNode =
                ClaimedPlace.of(view, spec, slot).claims().stream()
                        .findFirst()
                        .map(claim -> claim.node().value())
                        .orElse(hasData ? last : null);
        return Member.of(service.id().value(), spec, dataNode, asking ? null : node, reservedOn);
    }

    /// A group does not leave a node that is paused, is rebooting, or has not yet reached a new leader. Of two nodes with
    /// as many tasks, it prefers a worker.
    private List<Host> hosts(Set<NodeId> occupied, int preferred) {
        var hosts = new ArrayList<Host>();
        table.forEach(index -> {
            Node node = table.node(index);
            boolean available =
                    (!node.invalid(TaskRuntime.CONTAINER) || node.isExpectedBack())
                            && (node.usable() || occupied.contains(node.id()));
            hosts.add(
                    new Host(
                            node.id().value(),
                            table.candidate(index).withAvailable(available),
                            () -> table.capacity(index),
                            index == preferred
                                    ? -1
                                    : 2L * table.tasks(index)
                                            + (node.role() == Role.MANAGER ? 1 : 0)));
        });
        return hosts;
    }
}
