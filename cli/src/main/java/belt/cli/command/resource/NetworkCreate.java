package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.KeyValues;
import belt.cli.output.Result;
import belt.client.Preflight;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.model.NetworkSpec;
import belt.net.Cidr;
import belt.operations.access.api.Apis;
import belt.operations.applications.stack.plan.NetworkStep;
import belt.operations.workspace.invocation.RequestProblem;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Map;

/// `belt network create`.
final class NetworkCreate implements Command {
    private final Opt<Cidr> subnet =
            Opt.of("--subnet", "CIDR", Cidr::parse)
                    .help(
                            "subnet in CIDR format (default: allocated from the cluster's address pool)");
    private final Opt<Boolean> attachable =
            Opt.flag("--attachable").help("allow standalone containers to attach");
    private final Opt<Boolean> internal =
            Opt.flag("--internal").help("block traffic to destinations outside the cluster");
    private final Opt<List<String>> option =
            Opt.list("--opt", "KEY=VALUE").help("set a driver option, such as encrypted");
    private final Opt<List<String>> label =
            Opt.list("-l, --label", "KEY=VALUE").help("set a label");
    private final Opt<String> driver = Opt.text("-d, --driver", "NAME").orElse("overlay").hide();

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "network create",
                        "Create an overlay network that spans all nodes")
                .arguments("NAME")
                .options(subnet, attachable, internal, option, label, driver)
                .example(
                        "belt network create shop",
                        "let attached services reach each other by name")
                .example(
                        "belt network create --opt encrypted --internal data",
                        "encrypt traffic between nodes and block external access");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String name = call.argument(0);
        if (!call.get(driver).equals("overlay")) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            "cluster networks must use the overlay driver, not '"
                                    + call.get(driver)
                                    + "'")
                    .withRemedy(
                            "belt docker network create -d "
                                    + ShellWords.join(List.of(call.get(driver), name)));
        }
        List<NetworkSpec.Range> ranges =
                call.find(subnet).stream()
                        .map(range -> new NetworkSpec.Range(range.toString(), "", "", Map.of()))
                        .toList();
        var spec =
                new NetworkSpec(
                        name,
                        KeyValues.of(call.get(label)),
                        NetworkSpec.OVERLAY,
                        KeyValues.of(call.get(option)),
                        call.has(internal),
                        call.has(attachable),
                        false,
                        false,
                        "default",
                        Map.of(),
                        ranges,
                        "");
        Preflight.check(spec);
        return Execution.of(call, new NetworkStep.CreateNetwork(spec).planned())
                .binding(SpecCodec.NETWORK.toJson(spec))
                .run(() -> {
                    Apis apis = call.apis();
                    String id = apis.manager().client().networks().create(spec);
                    call.out().result(Result.of("network", name, "created").with("id", id), id);
                    return;
                });
    }
}
