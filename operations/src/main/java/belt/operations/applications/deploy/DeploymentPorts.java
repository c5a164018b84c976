package belt.operations.applications.deploy;

import belt.client.PublishedPort;
import belt.core.BeltException;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackSpec;
import belt.operations.machines.firewall.Purpose;
import belt.operations.machines.firewall.RuleChange;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.plan.Exclusive;
import belt.provider.FirewallRule;
import belt.provider.PortRange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Updates cloud firewalls for a deployment without a cluster file. It opens ports only with consent, and reports those that stay closed.
/// Create it before the first step, so that it can tell which ports are new.
public final class DeploymentPorts {
    @FunctionalInterface
    public interface Consent {
        Consent NONE = (_, _, _) -> List.of();

        /// @param added the closed ports that were not published before this deployment
        /// @return the ports to open to the internet
        List<PortRange> choose(String provider, List<PortRange> closed, List<PortRange> added);
    }

    /// Reads the public ports of all services, by service name.
    @FunctionalInterface
    public interface LivePorts {
        Map<String, List<PublishedPort>> read() throws InterruptedException;
    }

    private final PortRules rules;
    private final Reporter out;
    private final LivePorts live;
    private final boolean admin;
    private final Set<String> providers;
    private final Map<String, List<PublishedPort>> before;

    /// @param admin whether the operator's role may change firewalls
    public DeploymentPorts(PortRules rules, LivePorts live, boolean admin)
            throws InterruptedException {
        this.rules = rules;
        this.out = rules.out();
        this.live = live;
        this.admin = admin;
        this.providers = providers(rules);
        this.before = providers.isEmpty() ? Map.of() : live.read();
    }

    /// A deployment does not depend on the providers, whose programs a pipeline may lack.
    private static Set<String> providers(PortRules rules) {
        try {
            return rules.kept().providers();
        } catch (BeltException e) {
            rules.out().detail("cannot check the firewalls: " + e.getMessage());
            return Set.of();
        }
    }

    /// Reports the closed ports for a dry run.
    public void preview(StackPlan plan, Set<String> services) throws InterruptedException {
        var after = new TreeMap<>(before);
        plan.services()
                .forEach(spec ->
                        after.put(
                                spec.name(),
                                PortRules.numbered(
                                        StackSpec.publicPorts(spec),
                                        before.getOrDefault(spec.name(), List.of()))));
        for (String provider : providers) {
            warnOfClosed(provider, closed(provider, after, services));
        }
    }

    /// Runs after the steps, so that a rejected deployment opens nothing. Also closes the ports that earlier deployments opened and that no
    /// service publishes anymore.
    ///
    /// @param services the names of the services whose ports may be opened
    /// @return whether a port was opened
    public boolean update(Set<String> services, Consent consent, Exclusive lock)
            throws InterruptedException {
        boolean anyOpened = false;
        for (String provider : providers) {
            Map<String, List<PublishedPort>> after = live.read();
            List<PortRange> closed = closed(provider, after, services);
            List<PortRange> opened = consent.choose(provider, closed, onlyNew(closed));
            warnOfClosed(provider, closed.stream().filter(port -> !opened.contains(port)).toList());
            if (!opened.isEmpty()) {
                lock.run(() -> apply(provider, opened));
                anyOpened = true;
            } else if (admin
                    && rules.hasDeploymentRules(provider)
                    && !rules.kept()
                            .isSet(
                                    provider,
                                    Purpose.PUBLISHED,
                                    rules.afterDeployment(provider, after, List.of()))) {
                try {
                    lock.run(() -> apply(provider, List.of()));
                } catch (BeltException e) {
                    out.warn(
                            "unused ports stay open at %s until the next deployment: %s"
                                    .formatted(provider, e.getMessage()));
                }
            }
        }
        return anyOpened;
    }

    /// Reads the services again, because another deployment may have held the lock.
    private void apply(String provider, List<PortRange> opened) throws InterruptedException {
        RuleChange change =
                rules.kept()
                        .set(
                                provider,
                                Purpose.PUBLISHED,
                                rules.afterDeployment(provider, live.read(), opened));
        if (!change.isEmpty()) {
            out.say(change.planned().line());
        }
    }

    /// The ports that are known to be closed. If the firewall cannot be read, this warns about the new ports instead.
    private List<PortRange> closed(
            String provider, Map<String, List<PublishedPort>> all, Set<String> services)
            throws InterruptedException {
        var own = new TreeMap<>(all);
        own.keySet().retainAll(services);
        List<FirewallRule> recorded = rules.kept().recorded(provider, Purpose.PUBLISHED);
        List<PortRange> ports =
                PortRules.closed(
                        rules.openable(provider, own),
                        rules.kept().isSet(provider, Purpose.PUBLISHED, recorded)
                                ? recorded
                                : List.of());
        String obstacle = "your role has no access to the firewall";
        if (admin && !ports.isEmpty()) {
            try {
                List<FirewallRule> present = rules.kept().present(provider);
                return present.isEmpty() ? List.of() : PortRules.closed(ports, present);
            } catch (BeltException e) {
                obstacle = String.valueOf(e.getMessage());
            }
        }
        List<PortRange> added = onlyNew(ports);
        if (!added.isEmpty()) {
            out.warn(
                    "the firewall at %s is closed for %s unless an admin has opened it (%s); see belt help firewall"
                            .formatted(provider, text(added), obstacle));
        }
        return List.of();
    }

    private void warnOfClosed(String provider, List<PortRange> closed) {
        if (!closed.isEmpty()) {
            out.warn(
                    "the firewall at %s is closed for %s; to open it, deploy with --accept-risk expose"
                            .formatted(provider, text(closed)));
        }
    }

    private List<PortRange> onlyNew(List<PortRange> ports) {
        Set<PortRange> known = PortRules.ranges(before.values()).collect(Collectors.toSet());
        return ports.stream().filter(port -> !known.contains(port)).toList();
    }

    public static String text(List<PortRange> ports) {
        return PortRange.joined(ports).stream()
                .map(PortRange::toString)
                .collect(Collectors.joining(", "));
    }
}
