package belt.operations.up;

import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.operations.access.api.Apis;
import belt.operations.applications.deploy.PortRules;
import belt.operations.applications.stack.StackSpec;
import belt.operations.machines.firewall.KeptRules;
import belt.operations.machines.firewall.Purpose;
import belt.operations.machines.firewall.RuleChange;
import belt.operations.machines.firewall.SiteRules;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.ClusterRules;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Protocol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What `up` does to the firewalls: it opens the ports that the file and its compose files publish, closes those that
/// they no longer publish, and repairs the rules between sites.
///
/// @param file the cluster's file
/// @param compose its compose files
record FileRules(
        ClusterFile file,
        ComposePart compose,
        ClusterState cluster,
        Apis apis,
        KeptRules kept,
        SiteRules siteRules,
        PlannedSites plannedSites,
        Reporter out) {

    /// @param ports those that each service has now, by its name
    /// @param neighbors the services of other environments, whose ports stay open
    record Live(Map<String, List<PublishedPort>> ports, Set<String> neighbors) {
        static final Live NONE = new Live(Map.of(), Set.of());
    }

    /// A plan with the steps for the firewalls. Rules between sites come first, since the managers may need them to
    /// agree; ports come last, when every provider has its firewall.
    List<UpStep> around(List<UpStep> steps, CurrentState currentState) throws InterruptedException {
        Set<String> managers =
                currentState.nodes().entrySet().stream()
                        .filter(node -> node.getValue().manager())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        var all = new ArrayList<UpStep>();
        siteRules
                .plan(currentState.nodes().keySet(), managers)
                .forEach(change -> all.add(new UpStep.SetSiteRules(change, managers)));
        all.addAll(steps);
        all.addAll(newSites(steps));
        if (!UpPlanner.isOutOfSight(file, currentState)) {
            var own = new HashMap<>(currentState.services());
            boolean shared =
                    own.entrySet()
                            .removeIf(each ->
                                    compose.isNeighbor(
                                            each.getKey(), each.getValue().live().labels()));
            List<UpStep> ports =
                    ports(currentState.services().isEmpty() ? Live.NONE : live(shared));
            // The folder of another role does not know the rules that admins have set since.
            if (!lacksRole() || changesPorts(compose.publicPorts(), own.values())) {
                all.addAll(ports);
            } else {
                ports.forEach(step ->
                        out.warnOnce(
                                "your role cannot check the firewall; an admin may have to apply this step: "
                                        + step.planned().line()));
            }
        }
        return all;
    }

    /// Whether the files publish other ports than their services do now.
    static boolean changesPorts(
            Map<String, List<PublishedPort>> wanted,
            Collection<CurrentState.PresentService> present) {
        return !keys(wanted.values().stream())
                .equals(
                        keys(
                                present.stream()
                                        .map(CurrentState.PresentService::live)
                                        .filter(spec ->
                                                wanted.containsKey(spec.name())
                                                        || spec.labels()
                                                                .containsKey(StackSpec.UP_MARK))
                                        .map(StackSpec::publicPorts)));
    }

    private static Set<String> keys(Stream<List<PublishedPort>> ports) {
        return ports.flatMap(List::stream).map(PublishedPort::key).collect(Collectors.toSet());
    }

    /// Announces the rules between sites, which are known only once the managers have their addresses.
    private List<UpStep> newSites(List<UpStep> steps) throws InterruptedException {

        List<String> without =
                providers().stream()
                        .filter(this::hasMachines)
                        .filter(each -> kept.recorded(each, Purpose.SITES).isEmpty())
                        .toList();
        if (without.isEmpty() || steps.stream().noneMatch(UpStep.Join.class::isInstance)) {
            return List.of();
        }
        ClusterSites sites = ClusterSites.of(cluster);
        var names = new TreeSet<>(sites.names());
        if (without.stream().allMatch(sites::heeds)) {
            plannedSites.of(steps).forEach(site -> names.add(site.name()));
        }
        return names.size() > 1
                ? without.stream().<UpStep>map(UpStep.OpenToSites::new).toList()
                : List.of();
    }

    private boolean hasMachines(String provider) {
        return file.machines().stream().anyMatch(group -> group.provider().equals(provider))
                || cluster.inventory().machines().stream()
                        .anyMatch(each -> each.provider().equals(provider));
    }

    void apply(RuleChange change) throws InterruptedException {
        kept.apply(change);
    }

    void applyToSites(RuleChange change, Set<String> managers) throws InterruptedException {
        apply(change);
        siteRules.remember(managers);
    }

    void followSites() throws InterruptedException {
        siteRules.follow();
    }

    /// Opens the ports that the cluster has chosen, once the services exist.
    void openChosenPorts(String provider) throws InterruptedException {
        openChosenPorts(provider, live(compose.hasEnvironment()));
    }

    void openChosenPorts(String provider, Live live) throws InterruptedException {
        RuleChange change = kept.set(provider, Purpose.PUBLISHED, wanted(provider, live));
        if (!change.isEmpty()) {
            out.say(change.planned().line());
        }
    }

    /// Updates the folder's record where a firewall already has the right rules, so that new regions get them too. Changes no firewall.
    void recordExisting() throws InterruptedException {
        if (lacksRole()) {
            return;
        }

        Live live = live(compose.hasEnvironment());
        var services = new HashSet<>(live.neighbors());
        services.addAll(compose.allServices());
        for (String provider : providers()) {
            kept.saveFileServices(services);
            List<FirewallRule> wanted = wanted(provider, live);
            if (!kept.isSet(provider, Purpose.PUBLISHED, wanted)
                    && kept.plan(provider, Purpose.PUBLISHED, wanted).isEmpty()) {
                kept.set(provider, Purpose.PUBLISHED, wanted);
            }
        }
    }

    List<UpStep> ports(Live live) throws InterruptedException {
        var steps = new ArrayList<UpStep>();
        List<String> unchosen = unchosen(live.ports());
        for (String provider : providers()) {
            RuleChange change = kept.plan(provider, Purpose.PUBLISHED, wanted(provider, live));
            if (!change.isEmpty()) {
                steps.add(new UpStep.SetPorts(change));
            }
            if (!unchosen.isEmpty()) {
                steps.add(new UpStep.OpenChosenPorts(provider, unchosen));
            }
        }
        return steps;
    }

    /// The services with a port of the mesh whose number is not known.
    private List<String> unchosen(Map<String, List<PublishedPort>> live) {
        return PortRules.unchosen(numbered(live));
    }

    /// @param shared whether other environments may be deployed
    private Live live(boolean shared) throws InterruptedException {
        if (providers().isEmpty()
                || (!shared
                        && unchosen(Map.of()).isEmpty()
                        && providers().stream().noneMatch(portRules()::hasDeploymentRules))) {
            return Live.NONE;
        }
        List<ServiceSummary> services = apis.manager().client().services().list();
        return new Live(
                PortRules.published(services),
                services.stream()
                        .filter(each -> compose.isNeighbor(each.name(), each.labels()))
                        .map(ServiceSummary::name)
                        .collect(Collectors.toSet()));
    }

    /// Also those whose machines the file does not name: the mesh answers on every node.
    private Set<String> providers() {

        var providers = new TreeSet<>(kept.providers());
        file.machines().stream()
                .map(ClusterFile.Machines::provider)
                .filter(kept::hasFirewall)
                .forEach(providers::add);
        return providers;
    }

    private List<FirewallRule> wanted(String provider, Live live) {
        var others = new HashMap<>(live.ports());
        compose.allServices().forEach(others::remove);
        var open = new LinkedHashMap<>(numbered(live.ports()));
        for (String service : live.neighbors()) {
            open.put(
                    service,
                    portRules().openedForFile(provider, others.getOrDefault(service, List.of())));
        }
        var rules = new ArrayList<>(portRules().forFile(provider, open, others));
        file.services().stream()
                .map(ClusterFile.Service::wanted)
                .filter(each -> each.exec() && each.task().networks().isEmpty())
                .flatMap(each -> PublishedPort.in(each).stream())
                .filter(port -> !port.host())
                .map(port -> port.protocol().equals("udp") ? Protocol.UDP : Protocol.TCP)
                .distinct()
                .map(ClusterRules::processes)
                .forEach(rules::add);
        return rules;
    }

    /// The ports of the files, with the numbers that the cluster has chosen so far.
    private Map<String, List<PublishedPort>> numbered(Map<String, List<PublishedPort>> live) {
        var ports = new LinkedHashMap<>(compose.publicPorts());
        ports.replaceAll(
                (service, own) -> PortRules.numbered(own, live.getOrDefault(service, List.of())));
        return ports;
    }

    private PortRules portRules() {
        return new PortRules(kept, out);
    }

    /// A dry run shows any role what an admin's run would do.
    private boolean lacksRole() {
        return cluster.access().writes() && FolderRole.findRestricted(cluster).isPresent();
    }
}
