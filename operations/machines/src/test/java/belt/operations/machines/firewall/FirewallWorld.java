package belt.operations.machines.firewall;

import belt.core.StopRequest;
import belt.operations.Progress;
import belt.operations.SilentEnvironment;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.CommandSession;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import belt.provider.MachineProvider;
import belt.provider.PortRange;
import belt.provider.aws.testkit.FakeEc2;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The cluster `demo` with an account at each fake cloud; the operator is at 192.0.2.7.
public final class FirewallWorld implements AutoCloseable, Reporter {
    public static final String AWS = "aws";
    public static final String OCEAN = "digitalocean";
    public static final String EAST = "us-east-1";

    public final FakeEc2 ec2 = FakeEc2.start(InstantSource.system());
    public final FakeDigitalOcean ocean = FakeDigitalOcean.start(InstantSource.system());
    public final List<String> said = new ArrayList<>();
    public final Set<String> unfinished = new HashSet<>();
    public final ClusterContext context;

    public FirewallWorld(Path folder) {
        ec2.faults().hurry();
        ocean.faults().hurry();
        Map<String, String> env =
                Map.of(
                        "HOME",
                        folder.toString(),
                        "AWS_ENDPOINT_URL",
                        ec2.endpoint().toString(),
                        "AWS_ACCESS_KEY_ID",
                        FakeEc2.ACCESS_KEY,
                        "AWS_SECRET_ACCESS_KEY",
                        "secret",
                        "DIGITALOCEAN_API_URL",
                        ocean.endpoint().toString(),
                        "DIGITALOCEAN_ACCESS_TOKEN",
                        FakeDigitalOcean.TOKEN);
        var invocation =
                new CommandSession(
                        SilentEnvironment.of(folder, env, ""),
                        this,
                        nobody(),
                        StopRequest.NEVER,
                        Access.READ_WRITE,
                        new Limits(4, Duration.ofMinutes(1), 1000, 0, null, true),
                        new Invocation.Selection(Optional.empty(), List.of()),
                        false,
                        List.of("test"),
                        new Connections());
        context = ClusterContext.begin(invocation, "demo", AWS, Map.of());
    }

    private static Prompt nobody() {
        return (Prompt)
                Proxy.newProxyInstance(
                        Prompt.class.getClassLoader(),
                        new Class<?>[] {Prompt.class},
                        (_, method, _) -> {
                            throw new AssertionError("nobody answers " + method.getName());
                        });
    }

    public MachineCreator machines() {
        return new MachinesWiring(context).creator(Progress.NONE);
    }

    /// Makes machines as `up` does.
    public void create(String provider, String region, String... names)
            throws InterruptedException {
        var request =
                new MachineCreator.MachineRequest(
                        List.of(names),
                        provider.equals(AWS) ? "t3.micro" : "s-1vcpu-1gb",
                        region,
                        "",
                        Map.of(),
                        Map.of("admin-cidr", "192.0.2.7/32"));
        OutcomeSummary.require(machines().create(provider, request), "were not made");
    }

    public Machine machine(String name) {
        return context.cluster().inventory().require(name);
    }

    /// Sets what the inventory says of a machine's place.
    public void place(String name, String site, String publicAddress) {
        var network = new MachineNetwork(site, "10.9.0.1", publicAddress);
        context.cluster().inventory().put(List.of(machine(name).change().network(network).build()));
    }

    /// What `belt firewall apply` does.
    ///
    /// @param published the words of `--publish`; empty if it is not given
    public void apply(String provider, String operator, Optional<List<String>> published)
            throws InterruptedException {
        try (MachineProvider open = context.providers().open(provider)) {
            var firewall =
                    new MachinesWiring(context)
                            .firewall(
                                    open,
                                    new RangeRequest(
                                            OperatorRange.OWNER,
                                            Optional.of(List.of(operator)),
                                            true,
                                            Optional.empty()),
                                    published.map(words ->
                                            words.stream()
                                                    .map(word -> PortRange.find(word).orElseThrow())
                                                    .toList()),
                                    Optional.empty());
            firewall.apply(firewall.plan());
        }
    }

    /// The rules of both security groups of a region, those for managers marked.
    public List<String> ec2Rules(String region) {
        return Stream.concat(
                        ec2.rules(region, "belt-demo").stream(),
                        ec2.rules(region, "belt-managers:demo").stream()
                                .map(rule -> "managers: " + rule))
                .toList();
    }

    /// The same of both firewalls at DigitalOcean.
    public List<String> oceanRules() {
        return Stream.concat(
                        ocean.wall("belt-demo").stream(),
                        ocean.wall("belt.managers-demo").stream().map(rule -> "managers: " + rule))
                .toList();
    }

    @Override
    public void unfinished(String part, String text) {
        unfinished.add(part);
        warn(text);
    }

    @Override
    public void finished(String part) {
        unfinished.remove(part);
    }

    @Override
    public void say(String text) {
        said.add(text);
    }

    @Override
    public void warn(String text) {
        said.add("warning: " + text);
    }

    @Override
    public void warnOnce(String text) {
        warn(text);
    }

    @Override
    public void detail(String text) {}

    @Override
    public void close() {
        ec2.close();
        ocean.close();
    }
}
