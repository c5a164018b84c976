package belt.cli.command.provider;

import belt.cli.command.Build;
import belt.cli.command.Call;
import belt.cli.command.CommandRunner;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.output.View;
import belt.cli.problem.CliProblem;
import belt.cli.term.Interrupts;
import belt.core.BeltException;
import belt.operations.machines.machine.Cost;
import belt.operations.machines.machine.HostRequirements;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.PlannedChange.Action;
import belt.operations.workspace.state.ClusterConfig;
import belt.operations.workspace.state.SecretWords;
import belt.provider.Capability;
import belt.provider.CreateRequest;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.Price;
import belt.provider.ProviderContext;
import belt.provider.ProviderOption;
import belt.provider.ProviderType;
import belt.provider.SizeOffer;
import belt.provider.selftest.SelfTest;
import belt.provider.selftest.Step;
import belt.provision.ssh.key.SshKeyPair;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// `belt provider check PROVIDER --self-test`.
record SelfTestRun(Call call, ProviderType type, ProviderContext context, Options wanted) {
    private static final String ANY_SIZE = "512mb";
    private static final String CLUSTER_SIZE = "1gb";

    /// What the machines are like.
    record Options(
            Optional<String> account,
            Optional<String> size,
            String otherSize,
            String region,
            String image,
            Duration timeout) {}

    @FunctionalInterface
    private interface Checks {
        void run(Consumer<Step.Finding> findings) throws InterruptedException;
    }

    int testContract() throws InterruptedException {
        MachineSpec spec = spec(wanted.size().isPresent() ? wanted.size().get() : cheapest());
        Cost cost;
        try {
            cost = cost(spec);
        } catch (BeltException _) {
            cost = new Cost(null); // the contract reports why the provider cannot plan
        }
        return execution(
                        spec,
                        cost,
                        type.options().stream().anyMatch(ProviderOption::secret),
                        List.of())
                .exit(() -> {
                    try (SelfTestDirectory directory =
                            createDirectory(CheckContext.accountId(type, context))) {
                        SelfTest test =
                                new SelfTest(
                                                type,
                                                context,
                                                spec,
                                                wanted.otherSize(),
                                                directory.workspace(),
                                                wanted.timeout())
                                        .inCluster(directory.name());
                        return run(test::run, cleanup(directory), _ -> {});
                    }
                });
    }

    int testCluster(CommandRunner runner) throws InterruptedException {
        if (Nodes.isExternal(type.name())
                || !(type.can(Capability.RESTART) || type.can(Capability.STOP_START))) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "--full needs a provider that creates and restarts machines, which "
                                    + type.name()
                                    + " does not")
                    .withRemedy("belt provider check " + type.name() + " --self-test");
        }
        MachineSpec spec = spec(wanted.size().orElse(CLUSTER_SIZE));
        Cost cost = cost(spec);
        return execution(spec, cost, !cost.isNothing(), HostRequirements.of(type).all().packages())
                .exit(() -> {
                    String accountId = CheckContext.accountId(type, context);
                    try (SelfTestDirectory directory = createDirectory(accountId)) {
                        var report =
                                new SelfTestReport(
                                        call.io().path(directory.name() + ".txt"),
                                        privateValues(accountId),
                                        call.out());
                        report.add(
                                "belt %s on %s %s, Java %s"
                                        .formatted(
                                                Build.text(),
                                                System.getProperty("os.name"),
                                                System.getProperty("os.arch"),
                                                Runtime.version()));
                        report.add(
                                "provider %s, size '%s', region '%s', image '%s', options %s\n%s"
                                        .formatted(
                                                type.name(),
                                                spec.size(),
                                                spec.region(),
                                                spec.image(),
                                                context.options().keySet(),
                                                cost.line()));
                        var test =
                                new ClusterSelfTest(
                                        new SelfTestCommands(call, runner, directory, report),
                                        cleanup(directory),
                                        spec,
                                        context.options());
                        try {
                            return run(test::run, test.cleanup(), report::add);
                        } finally {
                            call.out().say("report: " + report.file());
                        }
                    }
                });
    }

    private List<String> privateValues(String accountId) {
        var values =
                new ArrayList<>(List.of(accountId, call.io().environment().userHome().toString()));
        context.credentials().secrets().values().forEach(secret -> values.add(secret.reveal()));
        call.io()
                .env()
                .forEach((name, value) -> {
                    if (SecretWords.isSecret(name)) {
                        values.add(value);
                    }
                });
        return values;
    }

    private MachineSpec spec(String size) {
        return MachineSpec.of(size, SshKeyPair.generate("belt-self-test").publicLine())
                .withRegion(wanted.region())
                .withImage(wanted.image());
    }

    private Cost cost(MachineSpec spec) throws InterruptedException {
        try (MachineProvider provider = type.open(context)) {
            return Cost.of(
                    provider.plan(CreateRequest.of(List.of("selftest-a", "selftest-b"), spec)));
        }
    }

    /// @param packages those that the test installs on this host
    private Execution execution(
            MachineSpec spec, Cost cost, boolean billed, List<String> packages) {
        SelfTestDirectory.list(call, type)
                .forEach(each ->
                        call.out()
                                .warn(
                                        each.name()
                                                + " has not finished; if it was killed, run: "
                                                + SelfTestCleanup.command(type)));
        Phrase machines =
                Phrase.of(
                        "self-test",
                        "two machines of size {0} at provider {1}",
                        spec.size(),
                        type.name());
        String what = machines.text();
        Phrase conditions =
                Phrase.join(
                        "; ",
                        List.of(
                                cost.planned(),
                                Phrase.of(
                                                "self-test.packages",
                                                "installs on this host: {0}",
                                                packages)
                                        .when(!packages.isEmpty())));
        String terms = conditions.text();
        return Execution.of(call, PlannedChange.of(Action.TRY, "machine", "", machines))
                .remarking(conditions)
                .checking(() -> {
                    call.out().say(what + ", " + terms);
                    String question =
                            "Create " + what + ", and remove them after the test? (" + terms + ")";
                    if (billed) {
                        call.prompt().confirm(question, Risk.COST);
                    } else {
                        call.prompt().confirm(question);
                    }
                });
    }

    private SelfTestDirectory createDirectory(String accountId) {
        var options = new HashMap<>(context.options());
        wanted.account().ifPresent(name -> options.put(ClusterProviders.ACCOUNT, name));
        return SelfTestDirectory.create(
                call, new ClusterConfig(type.name(), options), accountId, context.credentials());
    }

    private SelfTestCleanup cleanup(SelfTestDirectory directory) {
        return new SelfTestCleanup(type, context, directory, wanted.timeout());
    }

    /// Runs the checks, and cleans up however they end.
    private int run(Checks checks, SelfTestCleanup cleanup, Consumer<String> log)
            throws InterruptedException {
        var findings = new ArrayList<Step.Finding>();
        Consumer<Step.Finding> onFinding =
                finding -> {
                    if (!findings.contains(
                            finding)) { // the contract ends with a cleanup of its own
                        findings.add(finding);
                        log.accept(line(finding));
                        if (!call.out().structured()) {
                            call.out().line(line(finding));
                        }
                    }
                };
        String command = SelfTestCleanup.command(type);
        call.out()
                .say(
                        "testing in cluster "
                                + cleanup.directory().name()
                                + "; if this process is killed, run: "
                                + command);
        try (Interrupts.Scope scope = call.interrupts().during(command)) {
            try {
                scope.interruptible(true);
                checks.run(onFinding);
            } finally {
                scope.interruptible(false);
                Thread.interrupted(); // Ctrl-C ends the checks, but not the cleanup
                onFinding.accept(cleanUp(cleanup));
            }
        }
        if (call.out().structured()) {
            call.out().list(view(), findings);
        }
        return verdict(findings);
    }

    private Step.Finding cleanUp(SelfTestCleanup cleanup) throws InterruptedException {
        call.out().say("cleaning up");
        var step =
                new Step(
                        "leaves nothing behind",
                        () -> {
                            cleanup.run();
                            return new Step.Verdict.Kept();
                        });
        Step.Verdict verdict = step.run();
        if (verdict instanceof Step.Verdict.Kept) {
            call.interrupts().nothingBegun();
        } else {
            call.out()
                    .warn(
                            "machines of "
                                    + cleanup.directory().name()
                                    + " may still exist and cost money; run: "
                                    + SelfTestCleanup.command(type));
        }
        return new Step.Finding(step.promise(), verdict);
    }

    private int verdict(List<Step.Finding> findings) {
        List<String> broken =
                findings.stream()
                        .filter(each -> each.verdict() instanceof Step.Verdict.Broken)
                        .map(Step.Finding::promise)
                        .toList();
        if (broken.isEmpty()) {
            return Exit.DONE;
        }
        throw new BeltException.OperationFailed(
                        CliProblem.SELF_TEST,
                        "provider "
                                + type.name()
                                + " failed "
                                + broken.size()
                                + " of "
                                + findings.size()
                                + " checks")
                .withDetail("first failed check: " + broken.getFirst());
    }

    private static String line(Step.Finding finding) {
        return switch (finding.verdict()) {
            case Step.Verdict.Kept _ -> "ok      " + finding.promise();
            case Step.Verdict.Broken(var why) -> "BROKEN  " + finding.promise() + ": " + why;
            case Step.Verdict.Skipped(var why) -> "-       " + finding.promise() + ": " + why;
        };
    }

    private static View<Step.Finding> view() {
        return View.<Step.Finding>of("finding", Step.Finding::promise)
                .column("PROMISE", Step.Finding::promise)
                .column("FINDING", SelfTestRun::line)
                .data(SelfTestRun::data)
                .unsorted();
    }

    private static Map<String, Object> data(Step.Finding finding) {
        var data = new LinkedHashMap<String, Object>();
        data.put("promise", finding.promise());
        switch (finding.verdict()) {
            case Step.Verdict.Kept _ -> data.put("verdict", "kept");
            case Step.Verdict.Broken(var why) -> {
                data.put("verdict", "broken");
                data.put("why", why);
            }
            case Step.Verdict.Skipped(var why) -> {
                data.put("verdict", "skipped");
                data.put("why", why);
            }
        }
        return data;
    }

    private String cheapest() throws InterruptedException {
        try (MachineProvider provider = type.open(context)) {
            return provider.sizes().stream()
                    .min(Comparator.comparing(SelfTestRun::perHour))
                    .map(offer -> offer.size().text())
                    .orElse(ANY_SIZE);
        }
    }

    private static BigDecimal perHour(SizeOffer offer) {
        Price price = offer.price();
        return price == null ? BigDecimal.valueOf(Long.MAX_VALUE) : price.perHour();
    }
}
