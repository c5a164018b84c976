package belt.model.preview;

import belt.model.NetworkSpec;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.model.preview.Proposal.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a {@link Proposal} does to a cluster's services, whichever command has made it. Every rule that judges a change reads this.
///
/// @param current all services before the change, by name
/// @param entries in the order of execution
/// @param networks those that are created, or replace others
/// @param reverts whether it returns to an earlier state, whose ports and passwords the operator may not have in mind
public record ServiceChanges(
        Map<String, ServiceSpec> current,
        List<Entry> entries,
        List<NetworkSpec> networks,
        boolean reverts,
        Background background) {
    /// @param spec null if the service is removed
    public record Entry(String name, @Nullable ServiceSpec spec) {}

    /// @param cluster empty if it does not exist yet
    public static ServiceChanges of(Proposal proposal, Collection<Service> cluster) {
        var current = new LinkedHashMap<String, ServiceSpec>();
        var names = new HashMap<ServiceId, String>();
        for (Service service : cluster) {
            current.put(service.spec().name(), service.spec());
            names.put(service.id(), service.spec().name());
        }
        var entries = new ArrayList<Entry>();
        var networks = new ArrayList<NetworkSpec>();
        for (Step step : proposal.steps()) {
            switch (step) {
                // The request is refused for its name.
                case Step.PutService(var spec, var write)
                        when write == Proposal.Write.CREATE
                                && current.containsKey(spec.name()) -> {}
                case Step.PutService(var spec, _) -> entries.add(new Entry(spec.name(), spec));
                case Step.RemoveService(var name) -> entries.add(new Entry(name, null));
                case Step.Deploy deploy ->
                        deploy.steps().forEach(each -> add(each, names, entries, networks));
                default -> {}
            }
        }
        return new ServiceChanges(
                current,
                entries,
                networks,
                proposal.intent() == Proposal.Intent.REVERT,
                proposal.background());
    }

    private static void add(
            DeploymentStep step,
            Map<ServiceId, String> names,
            List<Entry> entries,
            List<NetworkSpec> networks) {
        switch (step) {
            case DeploymentStep.RemoveService(var id) when names.containsKey(id) ->
                    entries.add(new Entry(Objects.requireNonNull(names.get(id)), null));
            case DeploymentStep.CreateNetwork(var spec) -> networks.add(spec);
            case DeploymentStep.ReplaceNetwork replacement -> networks.add(replacement.spec());
            default -> step.deployed().ifPresent(spec -> entries.add(new Entry(spec.name(), spec)));
        }
    }

    /// The specs that are created or updated.
    public List<ServiceSpec> stored() {
        return entries.stream().flatMap(each -> Stream.ofNullable(each.spec())).toList();
    }

    /// The names of the services that are removed, even if they are then created again.
    public Set<String> removed() {
        return entries.stream()
                .filter(each -> each.spec() == null)
                .map(Entry::name)
                .collect(Collectors.toSet());
    }
}
