package belt.operations.applications.stack.claim;

import belt.core.BeltException;
import belt.model.ServiceVolumes;
import belt.model.placement.VolumeGroup;
import belt.operations.applications.stack.VolumeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Decides which volumes are claimed although the file does not ask for it, and adds them to the services' labels.
final class DefaultClaims {
    private final VolumeState state;
    private final ClaimRequest request;
    private final SharedVolumes shared;
    private final Set<String> defaults = new TreeSet<>();

    /// The data volumes that remain unclaimed, by the reason.
    private final Map<String, List<String>> unclaimed = new LinkedHashMap<>();

    /// @throws BeltException.Refused if the tasks of a project would not see the same files
    DefaultClaims(ClaimRequest request, VolumeState state) {
        this.state = state;
        this.request = request;
        shared = new SharedVolumes(request, state);
        shared.requireNoSpread();
        var claimed = new TreeSet<String>();
        request.services().forEach(each -> claimed.addAll(each.listed()));
        // existing claims come first: they limit what else can be claimed
        List<String> candidates =
                request.services().stream()
                        .flatMap(each -> each.used().stream())
                        .distinct()
                        .filter(name ->
                                !claimed.contains(name) && !request.optedOut().contains(name))
                        .sorted(
                                Comparator.comparing((String name) -> !state.isClaimed(name))
                                        .thenComparing(name -> name))
                        .toList();
        for (String name : candidates) {
            if (shouldClaim(name, claimed)) {
                claimed.add(name);
                defaults.add(name);
            }
        }
    }

    /// Warnings about data volumes that remain unclaimed.
    List<String> notices() {
        return unclaimed.entrySet().stream()
                .map(each -> notice(each.getKey(), each.getValue()))
                .toList();
    }

    private String notice(String reason, List<String> volumes) {
        String others = String.join(", ", volumes.subList(1, volumes.size()));
        return "volume %s is not claimed, because %s: a task on another node finds it empty. %s"
                        .formatted(volumes.getFirst(), reason, request.origin().advice())
                + (others.isEmpty() ? "" : ". The same applies to " + others);
    }

    /// The requested services with the default claims in their labels.
    List<ServiceVolumes> services() {
        return request.services().stream().map(this::labelled).map(shared::labelled).toList();
    }

    private ServiceVolumes labelled(ServiceVolumes service) {
        List<String> own = service.used().stream().filter(defaults::contains).sorted().toList();
        if (own.isEmpty()) {
            return service;
        }
        List<String> all = Stream.concat(service.listed().stream(), own.stream()).sorted().toList();
        return new ServiceVolumes(
                service.spec()
                        .withClaims(service.spec().claims().withVolumes(all).withDefaults(own)));
    }

    private boolean shouldClaim(String name, Set<String> claimed) {
        List<ServiceVolumes> users =
                request.services().stream().filter(each -> each.mounts(name)).toList();
        List<ServiceVolumes.VolumeMount> mounts =
                users.stream()
                        .flatMap(each -> each.mounts().stream())
                        .filter(mount -> mount.volume().equals(name))
                        .toList();
        boolean project = SharedVolumes.applyTo(name, users);
        boolean replicas =
                !ServiceVolumes.isPerSlot(name)
                        && users.stream().anyMatch(each -> each.maxTasks() > 1);
        if (!mounts.stream()
                .allMatch(mount -> project && replicas ? mount.local() : mount.plain())) {
            return false;
        }
        boolean enabled =
                users.stream().allMatch(each -> request.claiming().contains(each.service()));
        if (enabled && state.isClaimed(name)) {
            return true;
        }
        if (mounts.stream().noneMatch(ServiceVolumes.VolumeMount::writable)) {
            // no other node has the files that somebody has put there
            return project
                    && request.external().contains(name)
                    && state.holders(name).size() == 1
                    && findObstacle(name, users, claimed).isEmpty();
        }
        if (!project && replicas && users.size() == 1) {
            return false; // as in Swarm
        }
        Optional<String> obstacle =
                enabled
                        ? findObstacle(name, users, claimed)
                        : Optional.of("its services were first deployed without default claims");
        boolean staysClaimed = state.isClaimed(name) && !request.releases(name, state);
        boolean pinned = users.size() == 1 && isPinned(users.getFirst());
        if (obstacle.isPresent() && !staysClaimed && !pinned) {
            // An unknown volume may be on a network file system.
            if (project && (replicas || !isUnknown(name))) {
                throw SharedVolumes.refusal(name, obstacle.get());
            }
            unclaimed.computeIfAbsent(obstacle.get(), _ -> new ArrayList<>()).add(name);
        }
        return obstacle.isEmpty();
    }

    private Optional<String> findObstacle(
            String name, List<ServiceVolumes> users, Set<String> claimed) {
        boolean project = SharedVolumes.applyTo(name, users);
        Optional<ServiceVolumes> other =
                Stream.concat(
                                users.stream().filter(ServiceVolumes::isGlobal),
                                request.others(state).stream()
                                        .filter(each -> each.mounts(name))
                                        .filter(each -> !project || each.isGlobal()))
                        .findFirst();
        if (other.isPresent()) {
            return Optional.of("service " + other.get().service() + " mounts it without a claim");
        }
        if (isUnknown(name)) {
            return Optional.of("it is external and no node has reported it as a local volume");
        }
        if (ServiceVolumes.isPerSlot(name)) {
            return Optional.empty();
        }
        if (users.size() == 1 && !project) {
            // a cache whose service is scaled down to one replica
            boolean spread =
                    state.holders(name).size() > 1
                            && state.services().stream().anyMatch(each -> each.mounts(name));
            return spread ? Optional.of("it has copies on several nodes") : Optional.empty();
        }
        VolumeGroup group =
                VolumeGroup.around(
                        name,
                        claimed.stream().filter(each -> !ServiceVolumes.isPerSlot(each)).toList(),
                        request.services());
        return group.needsSeveralNodes(state.candidates())
                ? Optional.of("no single node can run " + String.join(", ", group.serviceNames()))
                : Optional.empty();
    }

    private boolean isUnknown(String name) {
        return request.external().contains(name)
                && state.reported().stream().noneMatch(each -> ServiceVolumes.matches(name, each));
    }

    static boolean isPinned(ServiceVolumes service) {
        return service.spec().constraints().stream()
                .anyMatch(rule -> rule.matches("\\s*node\\.(id|hostname)\\s*==.*"));
    }
}
