package belt.operations.applications.deploy;

import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.model.route.ProxyLabels;
import belt.operations.applications.stack.StackSpec;
import belt.operations.machines.firewall.KeptRules;
import belt.operations.machines.firewall.Purpose;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.ClusterRules;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Protocol;
import belt.provider.PortRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Derives the rules of cloud firewalls from the ports that services publish. The rules for a cluster file's ports follow that file. Those
/// that another deployment has opened last as long as a service publishes the port.
public record PortRules(KeptRules kept, Reporter out) {
    private static final int SSH = 22;

    // belt 0.4.0 shares the record and rejects unknown purposes, so the reason tells the two kinds
    // apart.
    private static final String OF_FILE = "published by belt up";
    private static final String OF_DEPLOYMENT = "published by a deployment";

    /// The public ports of services by name, including those of their routes.
    public static Map<String, List<PublishedPort>> published(List<ServiceSummary> services) {
        var ports = new TreeMap<String, List<PublishedPort>>();
        for (ServiceSummary service : services) {
            if (!ProxyLabels.isProxy(service.labels())) {
                ports.put(
                        service.name(),
                        numbered(StackSpec.publicPorts(service.spec()), service.ports()));
            }
        }
        return ports;
    }

    /// Fills in the port numbers that the cluster has chosen. The others remain 0.
    public static List<PublishedPort> numbered(
            List<PublishedPort> ports, List<PublishedPort> live) {
        return ports.stream()
                .map(port ->
                        port.published() > 0 || port.host()
                                ? port
                                : live.stream()
                                        .filter(each ->
                                                each.target() == port.target()
                                                        && !each.host()
                                                        && each.protocol().equals(port.protocol()))
                                        .max(Comparator.comparingInt(PublishedPort::published))
                                        .orElse(port))
                .toList();
    }

    /// The services with a port of the routing mesh that the cluster has yet to choose.
    public static List<String> unchosen(Map<String, List<PublishedPort>> services) {
        return services.entrySet().stream()
                .filter(service ->
                        service.getValue().stream()
                                .anyMatch(port -> !port.host() && port.published() == 0))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The rules for the ports of a cluster file.
    ///
    /// @param others the ports of the services outside the file
    public List<FirewallRule> forFile(
            String provider,
            Map<String, List<PublishedPort>> own,
            Map<String, List<PublishedPort>> others) {
        return rules(
                PortRange.joined(openable(provider, own)),
                openedByDeployment(provider, ranges(others.values()).toList()).stream());
    }

    /// Those of the ports that `belt up` has opened.
    public List<PublishedPort> openedForFile(String provider, List<PublishedPort> ports) {
        List<PortRange> open = recorded(provider, false);
        return ports.stream()
                .filter(port ->
                        PortRange.find(port.key()).filter(range -> covers(open, range)).isPresent())
                .toList();
    }

    /// The rules after a deployment without the cluster file.
    ///
    /// @param used the ports that keep their rules
    /// @param opened the ports that the operator has agreed to open
    List<FirewallRule> afterDeployment(
            String provider, List<PortRange> used, List<PortRange> opened) {
        var rules =
                new ArrayList<>(
                        rules(
                                recorded(provider, false),
                                Stream.concat(
                                        openedByDeployment(provider, used).stream(),
                                        opened.stream())));
        kept.recorded(provider, Purpose.PUBLISHED).stream()
                .filter(rule -> rule.from() instanceof FirewallRule.Source.Cluster)
                .forEach(rules::add);
        return rules;
    }

    /// Whether a port was opened without the cluster file.
    public boolean hasDeploymentRules(String provider) {
        return !recorded(provider, true).isEmpty();
    }

    /// Whether belt has opened one of these ports, with or without the cluster file.
    boolean isAnyOpened(String provider, List<PortRange> ports) {
        return closed(ports, kept.recorded(provider, Purpose.PUBLISHED)).size() < ports.size();
    }

    /// Those of the ports that were opened without the cluster file.
    List<PortRange> openedByDeployment(String provider, List<PortRange> ports) {
        List<PortRange> open = recorded(provider, true);
        return ports.stream().filter(port -> covers(open, port)).toList();
    }

    /// The ports of these services that were opened for other services of the cluster file.
    List<PortRange> openedForOthersInFile(
            String provider, Map<String, List<PublishedPort>> services) {
        Set<String> ofFile = kept.fileServices();
        var outside = new TreeMap<>(services);
        outside.keySet().removeAll(ofFile);
        List<PortRange> open = ofFile.isEmpty() ? List.of() : recorded(provider, false);
        return ranges(outside.values()).filter(port -> covers(open, port)).toList();
    }

    /// Excludes the ports of sshd and beltd, because their rules would expose those daemons.
    List<PortRange> openable(String provider, Map<String, List<PublishedPort>> services) {
        var ports = new ArrayList<PortRange>();
        services.forEach((service, published) -> {
            for (PortRange port : ranges(List.of(published)).toList()) {
                if (port.covers(Protocol.TCP, SSH) || ClusterRules.isBelts(port)) {
                    out.warnOnce(
                            "port %s of %s stays closed at %s: the nodes use it themselves"
                                    .formatted(port, service, provider));
                } else {
                    ports.add(port);
                }
            }
        });
        return ports;
    }

    /// The ports that none of these rules opens to the internet.
    static List<PortRange> closed(List<PortRange> ports, List<FirewallRule> rules) {
        List<PortRange> open = publicRanges(rules.stream());
        return ports.stream().filter(port -> !covers(open, port)).toList();
    }

    static Stream<PortRange> ranges(Collection<List<PublishedPort>> ports) {
        return ports.stream()
                .flatMap(List::stream)
                .flatMap(port -> PortRange.find(port.key()).stream());
    }

    private static List<FirewallRule> rules(List<PortRange> ofFile, Stream<PortRange> others) {
        List<PortRange> further =
                PortRange.joined(others.filter(port -> !covers(ofFile, port)).toList());
        return Stream.concat(
                        ClusterRules.published(ofFile, OF_FILE).stream(),
                        ClusterRules.published(further, OF_DEPLOYMENT).stream())
                .distinct()
                .toList();
    }

    private List<PortRange> recorded(String provider, boolean ofDeployment) {
        return publicRanges(
                kept.recorded(provider, Purpose.PUBLISHED).stream()
                        .filter(rule -> rule.why().equals(OF_DEPLOYMENT) == ofDeployment));
    }

    private static List<PortRange> publicRanges(Stream<FirewallRule> rules) {
        return rules.filter(rule ->
                        rule.protocol() != Protocol.ICMP
                                && rule.to() == FirewallRule.Members.ALL
                                && rule.from() instanceof FirewallRule.Source.Range range
                                && range.isEverybody())
                .map(rule -> new PortRange(rule.protocol(), rule.fromPort(), rule.toPort()))
                .distinct()
                .toList();
    }

    private static boolean covers(List<PortRange> ranges, PortRange port) {
        return ranges.stream().anyMatch(range -> range.covers(port.protocol(), port.first()));
    }
}
