package belt.model.placement;

import belt.model.Dialect.Rule;
import belt.model.ServiceSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the {@link HostGroup}s among services. Groups follow from the specs alone, so nothing is stored for them. Not thread-safe.
public final class HostGroups {
    private final Map<String, HostUse> services = new HashMap<>();
    private final Map<String, List<HostUse>> byProject = new HashMap<>();
    private final Map<String, List<HostUse>> byNetwork = new HashMap<>();

    /// Only the services of {@link #projectsWithEngine}.
    private final Map<String, List<HostUse>> proxiesByNetwork = new HashMap<>();

    private final Set<String> projectsWithEngine = new HashSet<>();
    private final Map<String, Optional<HostGroup>> found = new HashMap<>();

    /// @param specs all refer to networks in the same way, by id or by name. A later spec replaces an earlier one with the same name
    public HostGroups(Stream<ServiceSpec> specs) {
        specs.filter(HostGroups::appliesTo)
                .forEach(spec -> services.put(spec.name(), HostUse.of(spec)));
        services.values().stream()
                .filter(each -> each.engine() && !isOneOff(each))
                .forEach(each -> projectsWithEngine.add(each.project()));
        services.values().stream().filter(each -> !isOneOff(each)).forEach(this::index);
    }

    private void index(HostUse service) {
        byProject.computeIfAbsent(service.project(), _ -> new ArrayList<>()).add(service);
        for (String network : service.networks()) {
            byNetwork.computeIfAbsent(network, _ -> new ArrayList<>()).add(service);
            if (projectsWithEngine.contains(service.project())) {
                proxiesByNetwork.computeIfAbsent(network, _ -> new ArrayList<>()).add(service);
            }
        }
    }

    /// The services to which one can be tied, possibly with duplicates.
    private List<HostUse> neighbours(HostUse service) {
        var all = new ArrayList<>(byProject.getOrDefault(service.project(), List.of()));
        var others = projectsWithEngine.contains(service.project()) ? byNetwork : proxiesByNetwork;
        service.networks().forEach(network -> all.addAll(others.getOrDefault(network, List.of())));
        return all;
    }

    /// A global service is on every host anyway.
    public static boolean appliesTo(ServiceSpec spec) {
        return spec.dialect().has(Rule.SINGLE_HOST_PLACEMENT)
                && !spec.mode().isPerNode()
                && !spec.exec();
    }

    /// Whether a spec uses its host, or describes itself to a proxy that may do so.
    public static boolean mayFormGroup(ServiceSpec spec) {
        HostUse use = HostUse.of(spec);
        return use.isDependent() || use.isAdvertised();
    }

    /// The group of a service. A one-off job joins the services that it depends on, but does not tie them to each other.
    public Optional<HostGroup> find(String service) {
        HostUse start = services.get(service);
        if (start != null && !found.containsKey(service)) {
            Optional<HostGroup> group = around(start);
            found.put(service, group);
            if (group.isPresent() && !isOneOff(start)) {
                group.get().names().forEach(name -> found.put(name, group));
            }
        }
        return found.getOrDefault(service, Optional.empty());
    }

    private Optional<HostGroup> around(HostUse start) {
        var members = new TreeMap<>(Map.of(start.spec().name(), start.spec()));
        var open = new ArrayDeque<>(List.of(start));
        boolean sharesHost = false;
        while (!open.isEmpty()) {
            HostUse member = open.remove();
            for (HostUse other : neighbours(member)) {
                if (other.spec().name().equals(member.spec().name())) {
                    continue;
                }
                boolean tied = dependsOn(member, other) || dependsOn(other, member);
                sharesHost |= tied;
                if ((tied || shareClaim(member, other))
                        && members.putIfAbsent(other.spec().name(), other.spec()) == null) {
                    open.add(other);
                }
            }
        }
        return sharesHost
                ? Optional.of(new HostGroup(List.copyOf(members.values())))
                : Optional.empty();
    }

    /// A reverse proxy may leave the engine's socket to another service of its project.
    private boolean dependsOn(HostUse one, HostUse other) {
        return one.project().equals(other.project())
                ? one.dependsOn(other)
                : projectsWithEngine.contains(one.project())
                        && one.sharesNetwork(other)
                        && (one.engine() || other.isAdvertised());
    }

    private static boolean shareClaim(HostUse one, HostUse other) {
        return one.project().equals(other.project())
                && (one.sharesClaim(other) || other.sharesClaim(one));
    }

    private static boolean isOneOff(HostUse service) {
        return service.spec().labels().containsKey(ServiceSpec.ONE_OFF_LABEL);
    }
}
