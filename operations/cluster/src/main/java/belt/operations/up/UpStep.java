package belt.operations.up;

import belt.client.ResourceClient;
import belt.core.Durations;
import belt.core.NameRanges;
import belt.core.Secret;
import belt.core.Words;
import belt.model.Availability;
import belt.model.dns.DnsSettings;
import belt.model.group.GroupLabels;
import belt.model.health.AlertReceiver;
import belt.model.kernel.KernelPolicy;
import belt.model.state.ProxySettings;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.machines.firewall.RuleChange;
import belt.operations.membership.kernel.KernelTuning;
import belt.operations.membership.kernel.TunePlan;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.cluster.PoolRequest;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.Step;
import belt.provision.EngineOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One change that `up` makes. Each can be repeated, so a second run completes an interrupted one.
public sealed interface UpStep extends Step<UpTarget> {
    /// What the printed plan shows for this step.
    default List<PlannedChange> lines() {
        return List.of(planned());
    }

    /// The deployments among some steps.
    static Stream<StackPlan> deployments(List<UpStep> steps) {
        return steps.stream()
                .flatMap(step ->
                        step instanceof Deploy(var plan) ? Stream.of(plan) : Stream.empty());
    }

    /// A step that adds machines to the {@link ProvisioningBatch}. Consecutive ones run in parallel.
    sealed interface Provisioning extends UpStep {}

    /// Cancels machines that an unfinished order has not bought and that the file no longer describes.
    ///
    /// @param operation the order's id in the journal
    record CancelOrder(String operation, List<String> names, String provider, String size)
            implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(
                            "order",
                            String.join(", ", names),
                            Phrase.of("order.cancel", "{0} {1}, unfinished", provider, size))
                    .binding(operation);
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.machines().cancel(operation, names);
        }
    }

    record MakeMachines(ClusterFile.Machines group, List<String> names) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                            "machine",
                            String.join(", ", names),
                            Phrase.join(" ", List.of(group.provider(), group.size())))
                    .binding(group.region(), group.image(), new TreeMap<>(group.options()));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.machines().create(group, names);
        }
    }

    record StartMachines(List<String> names) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update("machine", String.join(", ", names), Phrase.note("start"));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.machines().start(names);
        }
    }

    /// Makes nodes of machines: engine, certificates, bundle, kernel settings, beltd.
    record Provision(ClusterFile.Machines group, List<String> names) implements Provisioning {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                    "node",
                    String.join(", ", names),
                    group.engine()
                            ? Phrase.of("node.with-engine", "engine, beltd")
                            : Phrase.of("node.without-engine", "beltd"));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.machines().amend(group, names);
            target.provisioning().add(names, group.system());
            target.provisioning().declareEngine(names, group.engineOptions());
        }
    }

    /// Compares what own servers have said of their networks with the rest of the file.
    ///
    /// @param steps the plan's other steps for machines
    record CheckServers(ClusterFile file, List<String> names, List<UpStep> steps)
            implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "node",
                    String.join(", ", names),
                    Phrase.of(
                            "node.check",
                            "check addresses and site before other machines are made"));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.servers().run(file, names, steps);
        }
    }

    /// Repairs nodes whose engine or beltd does not answer.
    record Repair(List<String> names) implements Provisioning {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "node",
                    String.join(", ", names),
                    Phrase.of("node.repair", "repair: does not answer"));
        }

        @Override
        public void execute(UpTarget target) {
            target.provisioning().add(names, Optional.empty());
        }
    }

    /// Applies the file's engine options and records them. The first node goes alone, in case the engine rejects them.
    ///
    /// @param before the options that the nodes have, as {@link EngineOptions#text}
    record ConfigureEngines(List<String> names, String before, String after) implements UpStep {
        @Override
        public PlannedChange planned() {
            EngineOptions earlier = EngineOptions.parse(before);
            EngineOptions wanted = EngineOptions.parse(after);
            return PlannedChange.update(
                            "engine",
                            String.join(", ", names),
                            Phrase.note("restart with new options; " + wanted.effectAfter(earlier)))
                    .with(wanted.changesFrom(earlier).stream().map(Phrase::value).toList());
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            for (List<String> batch :
                    List.of(names.subList(0, 1), names.subList(1, names.size()))) {
                target.machines().configureEngines(batch, after);
                target.members().markEngines(batch, after);
            }
        }
    }

    /// Loads an image that belt makes itself into engines that lack it.
    record LoadImage(String image, List<String> names) implements Provisioning {
        @Override
        public PlannedChange planned() {
            // Saved plans compare the names, not the wording.
            return PlannedChange.create(
                    "image", image, Phrase.of("image.load", "on " + NameRanges.list(names), names));
        }

        @Override
        public void execute(UpTarget target) {
            target.provisioning().add(names, Optional.empty());
        }
    }

    record ConfigureProxy(ProxySettings settings) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "proxy",
                    "settings",
                    Phrase.of(
                            "proxy.settings",
                            "trusted_proxies [{0}], proxy_protocol [{1}], access_log {2}",
                            settings.trustedProxies(),
                            settings.proxyProtocol(),
                            settings.accessLog()));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            ResourceClient resources = target.apis().manager().client().resources();
            resources.put(ProxySettings.KIND, ProxySettings.NAME, settings);
        }
    }

    /// @param fromFile false if the file has lost its key
    record ConfigureKernels(KernelPolicy policy, boolean fromFile) implements UpStep {
        @Override
        public PlannedChange planned() {
            return TunePlan.planned(policy);
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            KernelTuning.store(
                    target.apis().manager().client(), stored -> stored.with(policy, fromFile));
        }
    }

    /// A step after which belt may no longer maintain some of its records.
    sealed interface DnsChange extends UpStep {
        /// The hostnames whose records stay as they are.
        List<String> abandoned();
    }

    record ConfigureDns(DnsSettings settings, Secret secret, boolean exists, List<String> abandoned)
            implements DnsChange {
        @Override
        public PlannedChange planned() {
            Phrase detail =
                    Phrase.of(
                            "dns.settings",
                            "zones [{0}], ttl {1}, nodes {2}, take_over [{3}]",
                            settings.zones(),
                            Durations.text(settings.ttl()),
                            settings.nodes(),
                            settings.takeOver());
            PlannedChange change =
                    exists
                            ? PlannedChange.update("dns", "settings", detail)
                            : PlannedChange.create("dns", "settings", detail);
            return change.binding(secret, settings);
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.apis()
                    .manager()
                    .client()
                    .resources()
                    .put(DnsSettings.KIND, DnsSettings.NAME, settings, secret);
        }
    }

    record RemoveDns(List<String> abandoned) implements DnsChange {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(
                    "dns",
                    "settings",
                    Phrase.note("the records remain, but are no longer updated"));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.apis().manager().client().resources().remove(DnsSettings.KIND, DnsSettings.NAME);
        }
    }

    record InitCluster(String cluster, String node, PoolRequest pool, int expectedNodes)
            implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                    "cluster",
                    cluster,
                    Phrase.of("cluster.begin", "begins on {0}{1}", node, pool.planned()));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.members().init(node, pool, expectedNodes);
        }
    }

    record Join(List<String> names, boolean manager) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                    "join",
                    String.join(", ", names),
                    manager
                            ? Phrase.of("join.managers", "as managers")
                            : Phrase.of("join.workers", "as workers"));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.members().join(names, manager);
        }
    }

    record ChangeRole(String name, String id, boolean manager) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                            "node",
                            name,
                            manager
                                    ? Phrase.of("node.promote", "promote to manager")
                                    : Phrase.of("node.demote", "demote to worker"))
                    .binding(id);
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.members().setRole(name, id, manager);
        }
    }

    /// @param labels what the file names
    /// @param gone names of labels that a file set before and that it no longer names
    record SetLabels(String name, Map<String, String> labels, List<String> gone) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "node",
                    name,
                    Phrase.of(
                            "node.labels",
                            "labels {0}{1}",
                            new TreeMap<>(labels),
                            Phrase.of("node.labels-removed", ", without {0}", gone)
                                    .when(!gone.isEmpty())));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.members().setLabels(List.of(name), labels);
        }
    }

    /// @param declared false if the file no longer sets the availability of these nodes
    record SetAvailability(List<String> names, Availability availability, boolean declared)
            implements UpStep {
        @Override
        public PlannedChange planned() {
            String value = Words.lower(availability);
            return PlannedChange.update(
                    "node",
                    String.join(", ", names),
                    declared
                            ? Phrase.of("node.declared-availability", "availability {0}", value)
                            : Phrase.of(
                                    "node.released-availability",
                                    "availability {0}, no longer set by the file",
                                    value));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.members().setAvailability(names, availability, declared);
        }
    }

    /// Deploys the file's own services, after nodes have joined and before any is removed.
    record Deploy(StackPlan plan) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update("services", "", "");
        }

        @Override
        public List<PlannedChange> lines() {
            return ComposePart.planned(List.of(plan));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.deployment().execute(plan, List.of());
        }
    }

    /// The node of a machine that is removed.
    record DepartingNode(String name, String id, boolean manager) {
        PlannedChange planned() {
            return PlannedChange.remove(
                            "node",
                            name,
                            manager
                                    ? Phrase.of("node.remove-manager", "demote, drain, remove")
                                    : Phrase.of("node.remove", "drain, remove"))
                    .binding(id);
        }
    }

    /// Drains and removes nodes, and deletes machines as their nodes leave.
    record RemoveMachines(List<String> names, List<DepartingNode> nodes) implements UpStep {
        Map<String, String> namesById() {
            return nodes.stream().collect(Collectors.toMap(DepartingNode::id, DepartingNode::name));
        }

        @Override
        public List<PlannedChange> lines() {
            return Stream.concat(nodes.stream().map(DepartingNode::planned), Stream.of(planned()))
                    .toList();
        }

        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("machine", String.join(", ", names), "");
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.shrinking().run(this);
        }
    }

    /// Opens and closes the ports that the file publishes.
    record SetPorts(RuleChange change) implements UpStep {
        @Override
        public PlannedChange planned() {
            return change.planned();
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.firewalls().apply(change);
        }
    }

    /// Opens ports whose numbers are known once their services exist.
    record OpenChosenPorts(String provider, List<String> services) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                    "firewall",
                    provider,
                    Phrase.of(
                            "firewall.chosen-ports",
                            "open the ports that the cluster chooses for {0} to everybody",
                            services));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.firewalls().openChosenPorts(provider);
        }
    }

    /// Sets the rules between sites, when the first machine of another site joins.
    record OpenToSites(String provider) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                    "firewall",
                    provider,
                    Phrase.of(
                            "firewall.sites",
                            "for WireGuard and joins between sites: open 51820-51821/udp, 2377/tcp to everybody, 2376/tcp, 2378/tcp to their managers"));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            // a join cannot wait for this step and sets the rules that it needs itself
            target.firewalls().followSites();
        }
    }

    /// Repairs the rules between sites, after addresses or roles were changed without belt.
    ///
    /// @param managers their names; empty if none answers
    record SetSiteRules(RuleChange change, Set<String> managers) implements UpStep {
        @Override
        public PlannedChange planned() {
            return change.planned();
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.firewalls().applyToSites(change, managers);
        }
    }

    /// Stores the groups for their controller, and lets it try again what had failed.
    ///
    /// @param same whether they are stored already
    record SetGroups(GroupRules rules, boolean same) implements UpStep {
        @Override
        public PlannedChange planned() {
            String groups =
                    rules.groups().stream()
                            .map(group ->
                                    group.pattern() + " from " + group.min() + " to " + group.max())
                            .collect(Collectors.joining(", "));
            return groups.isEmpty()
                    ? PlannedChange.remove("groups", "", Phrase.note("no longer heal or scale"))
                    : PlannedChange.update(
                            "groups",
                            groups,
                            same
                                    ? Phrase.of("groups.retry", "what failed is tried again")
                                    : Phrase.of(
                                            "groups.budget",
                                            "budget {0}{1}",
                                            rules.budget(),
                                            Phrase.of(
                                                            "groups.manual",
                                                            "; belt cluster autoscale keeps them so")
                                                    .when(!rules.service())));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.groups().store(rules);
        }
    }

    /// Runs the controller of groups as a service.
    ///
    /// @param managers those that lack its program
    /// @param hasGroups whether there are groups of machines to heal and scale
    record RunController(ControllerService service, List<String> managers, boolean hasGroups)
            implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "service",
                    GroupLabels.SERVICE,
                    Phrase.note(
                            "runs on a manager, with your credentials as a secret; "
                                    + (hasGroups
                                            ? "buys and removes machines by itself"
                                            : "checks that a machine is off before its volumes are recovered")));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.groups().runController(service, managers);
        }
    }

    record EndController() implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(
                    "service", GroupLabels.SERVICE, Phrase.note("with its credentials"));
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.groups().endController();
        }
    }

    record SetWebhook(String name, AlertReceiver receiver, Secret url, boolean exists)
            implements UpStep {
        @Override
        public PlannedChange planned() {
            String detail = Words.lower(receiver.format());
            PlannedChange change =
                    exists
                            ? PlannedChange.update(
                                    "webhook",
                                    name,
                                    Phrase.of("webhook.update", "{0}, new URL or format", detail))
                            : PlannedChange.create("webhook", name, detail);
            return change.binding(url);
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.alerts().store(name, receiver, url);
        }
    }

    record RemoveWebhook(String name) implements UpStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("webhook", name, "");
        }

        @Override
        public void execute(UpTarget target) throws InterruptedException {
            target.alerts().remove(name);
        }
    }
}
