package belt.operations.applications.service;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import belt.operations.access.api.VolumeSurvey;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Refuses a command before it stops or starts a task that its node would reject under the rule of {@link VolumeWriters}. Changes nothing.
public record ForeignWriters(ClusterClient manager, Reporter out) {
    /// Up to this number of nodes, all are asked about a volume without a claim. In larger clusters, only those that have reported it.
    private static final int MAX_SURVEYED = 100;

    /// @param tolerated whether the node starts the service's tasks nevertheless
    private record Sharing(
            ServiceVolumes service, VolumeWriter writer, NodeSummary node, boolean tolerated) {
        String describe() {
            return writer.describe(node.hostname());
        }
    }

    /// @throws BeltException.Refused if a new task of one of the services could not start
    public void check(Collection<ServiceSpec> deployed) {
        check(deployed, List.of(), Set.of());
    }

    /// @param deployed the services that are created or updated
    /// @param defined all services of the application; those that are not deployed only cause warnings
    /// @param removed the names of the services that the command removes, and of the other containers that it stops
    /// @throws BeltException.Refused if a new task of a deployed service could not start
    public void check(
            Collection<ServiceSpec> deployed,
            Collection<ServiceSpec> defined,
            Set<String> removed) {
        var specs = new LinkedHashMap<String, ServiceSpec>();
        Stream.concat(deployed.stream(), defined.stream())
                .forEach(spec -> specs.putIfAbsent(spec.name(), spec));
        List<ServiceVolumes> services = withTasks(specs.values());
        if (services.isEmpty()) {
            return;
        }
        Map<String, String> claims =
                manager.volumes().claims().stream()
                        .collect(Collectors.toMap(ClaimSummary::volume, ClaimSummary::nodeId));
        BiPredicate<String, String> claimedOn =
                (volume, node) ->
                        claims.containsKey(volume)
                                ? node.equals(claims.get(volume))
                                : services.stream().anyMatch(each -> each.lists(volume));
        for (Sharing sharing : find(services, holders(services, claims), claimedOn)) {
            VolumeWriter writer = sharing.writer();
            if (!removed.contains(writer.task() ? writer.service() : writer.container())) {
                report(
                        sharing,
                        deployed.contains(sharing.service().spec())
                                && startsTasks(sharing.service()));
            }
        }
    }

    /// @throws BeltException.Refused if the services could not start once their volume is claimed on the node
    public void checkMove(String volume, Collection<ServiceSpec> services, NodeSummary target) {
        find(withTasks(services), Set.of(target.id()), (name, _) -> name.equals(volume))
                .forEach(sharing -> report(sharing, true));
    }

    private static List<ServiceVolumes> withTasks(Collection<ServiceSpec> specs) {
        return specs.stream()
                .map(ServiceVolumes::new)
                .filter(each -> each.maxTasks() > 0 && !each.used().isEmpty())
                .toList();
    }

    private boolean startsTasks(ServiceVolumes wanted) {
        return manager.services()
                .find(wanted.service())
                .filter(live ->
                        live.spec().task().equals(wanted.spec().task())
                                && !live.spec().stopped()
                                && !wanted.spec().runState().isStartOf(live.spec().runState())
                                && new ServiceVolumes(live.spec()).maxTasks() >= wanted.maxTasks())
                .isEmpty();
    }

    /// The ids of the nodes that have, or may get, a claim of the services.
    private Set<String> holders(List<ServiceVolumes> services, Map<String, String> claims) {
        Predicate<String> used = volume -> services.stream().anyMatch(each -> each.uses(volume));
        var ids = new HashSet<String>();
        claims.entrySet().stream()
                .filter(claim -> used.test(claim.getKey()))
                .forEach(claim -> ids.add(claim.getValue()));
        if (!services.stream().allMatch(each -> claims.keySet().containsAll(each.listed()))) {
            // Reports lag behind, and a node that has just joined has sent none.
            List<NodeSummary> nodes = manager.nodes().list();
            Map<String, NodeVolumes> reports =
                    nodes.size() <= MAX_SURVEYED ? Map.of() : manager.volumes().reported();
            nodes.stream()
                    .map(NodeSummary::id)
                    .filter(id ->
                            !reports.containsKey(id)
                                    || reports.get(id).volumes().stream()
                                            .map(LocalVolume::name)
                                            .anyMatch(used))
                    .forEach(ids::add);
        }
        return ids;
    }

    private List<Sharing> find(
            List<ServiceVolumes> services,
            Set<String> nodes,
            BiPredicate<String, String> claimedOn) {
        var found = new ArrayList<Sharing>();
        survey(nodes)
                .forEach((node, held) -> {
                    VolumeWriters writers =
                            Objects.requireNonNullElse(held.writers(), VolumeWriters.NONE);
                    for (ServiceVolumes service : services) {
                        for (VolumeWriter writer :
                                writers.foreignTo(
                                        service,
                                        volume ->
                                                service.needs(volume)
                                                        && claimedOn.test(volume, node))) {
                            if (excludesOthers(writer)) {
                                found.add(
                                        new Sharing(
                                                service,
                                                writer,
                                                manager.nodes().require(node),
                                                writers.sharedBefore(service, writer)));
                            }
                        }
                    }
                });
        return found;
    }

    /// The task of a removed service is being stopped, and its node waits for that.
    private boolean excludesOthers(VolumeWriter writer) {
        return !writer.task()
                || manager.services()
                        .find(writer.service())
                        .map(live -> new ServiceVolumes(live.spec()))
                        .filter(live -> live.excludesOthersFrom(writer.source()))
                        .isPresent();
    }

    /// A node that does not answer still applies the rule itself.
    private Map<String, NodeVolumes> survey(Set<String> nodes) {
        try {
            return VolumeSurvey.bestEffort(manager, List.copyOf(nodes));
        } catch (BeltException.MissingCredentials e) {
            out.detail("cannot check for other containers on the volumes: " + e.getMessage());
            return Map.of();
        }
    }

    private void report(Sharing sharing, boolean starting) {
        String service = sharing.service().service();
        if (sharing.tolerated() || !starting) {
            out.warnOnce(
                    "%s, which can corrupt the data of %s%s; see belt help %s"
                            .formatted(
                                    sharing.describe(),
                                    service,
                                    sharing.tolerated() ? "" : " and prevents its next start",
                                    ServiceProblem.FOREIGN_WRITER.id()));
            return;
        }
        VolumeWriter writer = sharing.writer();
        String allowance =
                sharing.service().spec().labels().containsKey(StackLabel.NAME)
                        ? "set x-belt: {overlap: true} on the volume"
                        : "add the label "
                                + ClaimLabel.OVERLAP
                                + "="
                                + writer.source()
                                + " to the service";
        throw new BeltException.Refused(
                        ServiceProblem.FOREIGN_WRITER,
                        "service " + service + " cannot start: " + sharing.describe())
                .withDetail(
                        "two writers can corrupt a database. Stop that container first, or make its mount read-only"
                                + (writer.isBind()
                                        ? ""
                                        : ". Only if the files tolerate several writers, "
                                                + allowance))
                .withRemedy(
                        writer.task()
                                ? "belt service ps " + writer.service()
                                : "belt --host "
                                        + sharing.node().hostname()
                                        + " docker stop "
                                        + writer.container());
    }
}
