package belt.cli.command.cluster;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.Workspace;
import belt.provider.ProviderType;
import java.util.List;

/// `belt cluster new`.
final class ClusterNew implements Command {
    private final Opt<String> driver =
            Opt.text("-d, --driver", "PROVIDER")
                    .orElse(Workspace.DEFAULT_DRIVER)
                    .help("provider that creates the machines (default local)");
    private final Opt<List<String>> define =
            Opt.list("--define", "KEY=VALUE").help("set a provider option");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "cluster new",
                        "Create the configuration for a new cluster")
                .target(Spec.Target.NAMED_CLUSTER)
                .arguments("NAME")
                .options(driver, define)
                .example("belt cluster new --driver local demo", "use local machines on this host")
                .example(
                        "belt cluster new --driver generic --define ssh_user=admin office",
                        "use your existing servers")
                .note(
                        "This command only writes .belt/NAME/config.yml. See also: belt use, belt create");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ProviderType type = Providers.require(call.get(driver), call.io().environment());
        String provider = type.name();
        var options = Defines.checked(type, call.get(define));
        String name = call.argument(0);
        return Execution.of(
                        call.onCluster(name),
                        PlannedChange.create(
                                "cluster",
                                name,
                                Phrase.of("cluster.new", "provider {0}", provider)))
                .noting(() -> call.workspace().planned(name))
                .run(() -> {
                    boolean first = call.workspace().active().isEmpty();
                    call.workspace().create(name, provider, options);
                    call.out()
                            .result(
                                    Result.of("cluster", name, "created")
                                            .with("provider", provider));
                    if (first) {
                        call.out().next("belt use " + name);
                    }
                });
    }
}
