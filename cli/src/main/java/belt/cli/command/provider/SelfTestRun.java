package belt.cli.command.provider;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.output.View;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.PlannedChange.Action;
import belt.operations.workspace.state.StateProblem;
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
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// `belt provider check PROVIDER --self-test`.
record SelfTestRun(Call call, ProviderType type, ProviderContext context, Options wanted) {
    private static final String ANY_SIZE = "512mb";

    /// What the machines are like.
    record Options(
            Optional<String> size,
            String otherSize,
            String region,
            String image,
            Duration timeout) {}

    int run() throws InterruptedException {
        String size = wanted.size().isPresent() ? wanted.size().get() : cheapest();
        String what = "two machines of size " + size + " at provider " + type.name();
        return Execution.of(call, PlannedChange.of(Action.TRY, "machine", "", what))
                .exit(() -> {
                    String question = "Make " + what + ", and remove them again?";
                    if (type.options().stream().anyMatch(ProviderOption::secret)) {
                        call.prompt().confirm(question, Risk.COST);
                    } else {
                        call.prompt().confirm(question);
                    }
                    var spec =
                            MachineSpec.of(size, SshKeyPair.generate("belt-self-test").publicLine())
                                    .withRegion(wanted.region())
                                    .withImage(wanted.image());
                    Path folder = folder();
                    try {
                        var test =
                                new SelfTest(
                                        type,
                                        context,
                                        spec,
                                        wanted.otherSize(),
                                        folder,
                                        wanted.timeout());
                        boolean rows = call.out().structured();
                        List<Step.Finding> findings =
                                test.run(finding -> {
                                    if (!rows) {
                                        call.out().line(line(finding));
                                    }
                                });
                        if (rows) {
                            call.out().list(view(), findings);
                        }
                        return verdict(findings);
                    } finally {
                        remove(folder);
                    }
                });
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
                                + " does not keep "
                                + broken.size()
                                + " of "
                                + findings.size()
                                + " promises")
                .withDetail("the first is: it " + broken.getFirst());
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

    /// A valid public key without a private key: the machines need no login.
    private static Path folder() {
        try {
            return Files.createTempDirectory("belt-self-test-");
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    StateProblem.FILES, "no temporary folder can be made", e);
        }
    }

    private static void remove(Path folder) {
        try (Stream<Path> left = Files.walk(folder)) {
            for (Path path : left.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    StateProblem.FILES, folder + " cannot be removed", e);
        }
    }
}
