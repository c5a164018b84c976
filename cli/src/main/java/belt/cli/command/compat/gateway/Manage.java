package belt.cli.command.compat.gateway;

import belt.cli.command.Build;
import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.BeltException;
import belt.gateway.Entrance;
import belt.gateway.Gateway;
import belt.gateway.placement.Filter;
import belt.gateway.placement.Placement;
import belt.gateway.placement.Strategy;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// `belt manage`, as `swarm manage` was: all engines behind one address.
final class Manage implements Command {
    private static final String OVERCOMMIT = "swarm.overcommit";
    private static final double DEFAULT_OVERCOMMIT = 0.05;

    private final Opt<String> host =
            Opt.text("-H, --host, --listen", "ADDRESS")
                    .orElse("tcp://127.0.0.1:3375")
                    .help("address to listen on: tcp://IP:PORT or unix://PATH");
    private final Opt<Strategy> strategy =
            Opt.of("--strategy", "spread|binpack|random", text -> choice(Strategy.values(), text))
                    .orElse(Strategy.SPREAD)
                    .help("placement strategy for containers");
    private final Opt<List<String>> filters =
            Opt.commaList("-f, --filter", "NAME")
                    .help("use only these scheduling filters: " + names(Filter.values()));
    private final Opt<Map<String, String>> clusterOptions =
            Opt.pairs("--cluster-opt", "KEY=VALUE")
                    .help(
                            "set swarm.overcommit, the fraction by which resources can be overcommitted (default 0.05)");
    private final DiscoveryOptions discovery = new DiscoveryOptions();
    private final TlsFiles tls = new TlsFiles();
    private final UnneededOptions unneeded = new UnneededOptions();

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "manage",
                        "Expose all nodes as a single Docker host, like classic Swarm")
                .target(Spec.Target.CLUSTER)
                .askingManager()
                .arguments("[DISCOVERY]")
                .options(host, strategy, filters, clusterOptions, discovery.opt())
                .options(tls.opts())
                .options(unneeded.opts())
                .unplannable("the requests of its clients cannot be predicted")
                .example("belt manage", "start the server for docker -H tcp://127.0.0.1:3375")
                .example("belt manage -H unix:///tmp/all.sock", "listen on a private Unix socket")
                .example(
                        "belt manage --strategy binpack consul://10.0.0.9:8500/swarm",
                        "find engines through classic Swarm discovery")
                .note(
                        "If you omit DISCOVERY, belt uses the cluster's machines. If belt listens on an address"
                                + " that other hosts can reach, clients need a certificate from belt operator create. See belt help classic-swarm.")
                .unrecorded();
    }

    private static <T extends Enum<T>> T choice(T[] values, String text) {
        return Arrays.stream(values)
                .filter(each -> each.toString().equals(text.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'" + text + "' is not one of " + names(values)));
    }

    private static String names(Object[] values) {
        return Arrays.stream(values).map(Object::toString).collect(Collectors.joining(", "));
    }

    @Override
    public int run(Call call) throws InterruptedException {
        unneeded.explain(call);
        Placement placement = new Placement(call.get(strategy), filters(call), overcommit(call));
        var address = GatewayAddress.parse(call.get(host));
        Entrance entrance = Entrances.of(call, address);
        var engines = new Engines(call, tls.find(call));
        Gateway.Engines source =
                call.arguments().isEmpty()
                        ? engines.of(call.cluster())
                        : engines.of(discovery.parse(call, call.argument(0)));
        if (entrance instanceof Entrance.Tls) {
            serve(call, address, entrance, source, placement, new Revocations(call.apis()));
        } else {
            serve(call, address, entrance, source, placement, _ -> false);
        }
        return Exit.DONE;
    }

    private static void serve(
            Call call,
            GatewayAddress address,
            Entrance entrance,
            Gateway.Engines engines,
            Placement placement,
            Predicate<String> revoked)
            throws InterruptedException {
        var settings =
                new Gateway.Settings(
                        placement,
                        Build.VERSION,
                        revoked,
                        call.out()::say,
                        call.io().clock(),
                        RandomGenerator.getDefault());
        try (Gateway gateway = Gateway.start(entrance, engines, settings)) {
            String url = address.url(gateway.address());
            call.out().answer(Result.of("endpoint", url), url);
            call.out()
                    .say(
                            "use this address with docker -H to access all nodes; press Ctrl-C to stop");
            call.io().out().flush();
            gateway.await();
        }
    }

    private Set<Filter> filters(Call call) {
        List<String> named = call.find(filters).orElse(List.of());
        if (named.isEmpty()) {
            return EnumSet.allOf(Filter.class);
        }
        try {
            return named.stream()
                    .map(each -> choice(Filter.values(), each))
                    .collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "--filter: " + e.getMessage());
        }
    }

    private double overcommit(Call call) {
        double value = DEFAULT_OVERCOMMIT;
        for (Map.Entry<String, String> each :
                call.find(clusterOptions).orElse(Map.of()).entrySet()) {
            if (!each.getKey().equals(OVERCOMMIT) || !each.getValue().matches("\\d+(\\.\\d+)?")) {
                throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        "--cluster-opt: '"
                                + each.getKey()
                                + "="
                                + each.getValue()
                                + "' is not "
                                + OVERCOMMIT
                                + "=NUMBER");
            }
            value = Double.parseDouble(each.getValue());
        }
        return value;
    }
}
