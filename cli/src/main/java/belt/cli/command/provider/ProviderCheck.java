package belt.cli.command.provider;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.cluster.Defines;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.operations.workspace.cluster.Providers;
import belt.provider.Account;
import belt.provider.Capability;
import belt.provider.MachineProvider;
import belt.provider.Missing;
import belt.provider.ProviderContext;
import belt.provider.ProviderOption;
import belt.provider.ProviderType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// `belt provider check`.
final class ProviderCheck implements Command {
    private final Opt<List<String>> define =
            Opt.list("--define", "KEY=VALUE").help("set a provider option");
    private final Opt<String> account =
            Opt.text("--account", "NAME").help("use this account's credentials");
    private final Opt<Boolean> selfTest =
            Opt.flag("--self-test")
                    .help("test the provider contract by creating and removing machines");
    private final Opt<Boolean> full =
            Opt.flag("--full").help("with --self-test: test a whole cluster and write a report");
    private final Opt<Boolean> cleanUp =
            Opt.flag("--clean-up").help("remove resources left by unfinished self-tests");
    private final Opt<String> size =
            Opt.text("--size", "SIZE")
                    .help("size of the test machines (default: the cheapest, or 1gb with --full)");
    private final Opt<String> otherSize =
            Opt.text("--other-size", "SIZE").orElse("").help("target size for the resize test");
    private final Opt<String> region =
            Opt.text("--region", "REGION").orElse("").help("region for the test machines");
    private final Opt<String> image =
            Opt.text("--image", "IMAGE").orElse("").help("image for the test machines");

    private final CommandRunner runner;

    ProviderCheck(CommandRunner runner) {
        this.runner = runner;
    }

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.BELT,
                        "provider check",
                        "Check a provider's configuration, or run its self-test")
                .target(Spec.Target.NO_CLUSTER)
                .arguments("PROVIDER")
                .options(define, account, selfTest, full, cleanUp, size, otherSize, region, image)
                .example(
                        "belt provider check digitalocean",
                        "check credentials and limits without creating anything")
                .example(
                        "belt provider check mycloud --self-test --size small -y --accept-risk cost",
                        "test the provider contract with two machines")
                .example(
                        "belt provider check hetzner --self-test --full",
                        "show the cost, then test an account end to end")
                .note(
                        "The self-test uses a separate cluster named belt-self-test-… with at most two machines at"
                                + " a time. It removes the machines even if the test fails. --timeout limits how long a"
                                + " machine can take to become active. See belt help providers.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ProviderType type = Providers.require(call.argument(0), call.io().environment());
        if (call.has(cleanUp)) {
            return SelfTestCleanup.removeUnfinished(call, type);
        }
        if (call.has(full) && (!call.has(selfTest) || call.given(otherSize))) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "--full needs --self-test, and cannot be used with --other-size")
                    .withRemedy("belt provider check " + type.name() + " --self-test --full");
        }
        for (Missing missing : type.preflight()) {
            call.out().warn(missing.what() + " is missing: " + missing.fix());
        }
        Map<String, String> options = Defines.checked(type, call.get(define));
        ProviderContext context = CheckContext.of(call, type, options, call.find(account));
        if (call.has(selfTest)) {
            var wanted =
                    new SelfTestRun.Options(
                            call.find(account),
                            call.find(size),
                            call.get(otherSize),
                            call.get(region),
                            call.get(image),
                            call.get(Globals.TIMEOUT));
            var run = new SelfTestRun(call, type, context, wanted);
            return call.has(full) ? run.testCluster(runner) : run.testContract();
        }
        try (MachineProvider provider = type.open(context)) {
            describe(call, type, provider.check());
        }
        return Exit.DONE;
    }

    private static void describe(Call call, ProviderType type, Account account) {
        var words = new ArrayList<String>();
        type.capabilities().stream().sorted().map(Capability::word).forEach(words::add);
        if (call.out().structured()) {
            call.out()
                    .answer(
                            Result.of("provider", type.name())
                                    .with("capabilities", words)
                                    .with(
                                            "options",
                                            type.options().stream()
                                                    .map(ProviderOption::key)
                                                    .toList())
                                    .with("account", account.id())
                                    .with("machineLimit", account.machineLimit())
                                    .with("machines", account.machines())
                                    .with("facts", account.facts()));
            return;
        }
        call.out().line("provider      " + type.name());
        call.out().line("capabilities  " + String.join(" ", words));
        for (ProviderOption option : type.options()) {
            call.out().line("option        " + option.key() + ": " + option.meaning());
        }
        if (!account.id().isEmpty()) {
            call.out().line("account       " + account.id());
        }
        if (account.machineLimit() > 0) {
            call.out().line("machine limit " + account.machineLimit());
        }
        if (account.machines() >= 0) {
            call.out().line("machines      " + account.machines());
        }
        account.facts().forEach((key, value) -> call.out().line(key + ": " + value));
        call.out().say("provider " + type.name() + " is responding");
    }
}
