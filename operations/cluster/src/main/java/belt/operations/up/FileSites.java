package belt.operations.up;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.yaml.YamlProblem;
import belt.operations.membership.join.SiteSurvey;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Checks that the groups of a file can be one cluster, before any of their machines is made.
record FileSites(ClusterProviders providers, Supplier<SiteSurvey> surveys) {
    /// The options that say whose machines a provider lists.
    private static final List<String> ACCOUNT =
            List.of(ClusterProviders.ACCOUNT, "profile", "endpoint", "api-url");

    /// Providers are asked only if machines are to join, and the groups may be in several sites.
    ///
    /// @param members the cluster's nodes; none if there is no cluster yet
    /// @throws BeltException.InvalidInput if they cannot
    public void check(ClusterFile file, CurrentState currentState, List<NodeSummary> members)
            throws InterruptedException {
        requireOneAccount(file, currentState);
        if (currentState.nodes().keySet().containsAll(file.names())
                || isOneSite(file, currentState)) {
            return;
        }
        SiteSurvey survey = surveys.get().withMembers(members);
        for (ClusterFile.Machines group : file.machines()) {
            var made = new ArrayList<Machine>();
            for (String name : group.names()) {
                Machine machine = currentState.machines().get(name);
                if (machine != null && machine.state() != MachineState.NEW) {
                    made.add(machine);
                }
            }
            survey.withMachines(
                    made.stream()
                            .filter(each -> !currentState.nodes().containsKey(each.name()))
                            .toList(),
                    group.manager());
            if (made.size() < group.names().size()) {
                try (MachineProvider provider = providers.open(group.provider(), group.options())) {
                    survey.addPlanned(
                            provider,
                            CreateRequest.of(
                                    group.names(),
                                    MachineSpec.of(group.size(), "").withRegion(group.region())),
                            group.manager());
                }
            }
        }
        survey.require();
    }

    /// Like groups share a site, except for own servers, which may each name one.
    private static boolean isOneSite(ClusterFile file, CurrentState currentState) {
        Set<List<Object>> places = new HashSet<>();
        for (ClusterFile.Machines group : file.machines()) {
            if (group.options().keySet().stream().anyMatch(key -> key.startsWith("site."))) {
                return false;
            }
            places.add(List.of(group.provider(), group.region(), group.options()));
        }
        return places.size() == 1
                && file.names().containsAll(currentState.nodes().keySet())
                && currentState.machines().values().stream()
                        .allMatch(each -> each.network().site().isEmpty());
    }

    /// belt opens each provider once to list, stop and remove a cluster's machines: those of a second account would be lost
    /// from sight, and continue costing money.
    private static void requireOneAccount(ClusterFile file, CurrentState currentState) {
        if (currentState.machines().keySet().containsAll(file.names())) {
            return;
        }
        var first = new HashMap<String, ClusterFile.Machines>();
        for (ClusterFile.Machines group : file.machines()) {
            ClusterFile.Machines before = first.computeIfAbsent(group.provider(), _ -> group);
            for (String key : ACCOUNT) {
                String then = before.options().getOrDefault(key, "");
                String now = group.options().getOrDefault(key, "");
                if (!then.equals(now)) {
                    throw new BeltException.InvalidInput(
                                    YamlProblem.BAD_VALUE,
                                    group.where()
                                            + ": "
                                            + group.names().getFirst()
                                            + " has "
                                            + key
                                            + " '"
                                            + now
                                            + "' at "
                                            + group.provider()
                                            + ", and "
                                            + before.names().getFirst()
                                            + " has '"
                                            + then
                                            + "'")
                            .withDetail(
                                    "a cluster uses one account per provider: give its groups the same "
                                            + key);
                }
            }
        }
    }
}
