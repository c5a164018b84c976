package belt.cli.command.support;

import belt.cli.command.Build;
import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.log.LogFile;
import belt.cli.output.Result;
import belt.operations.access.AccessWiring;
import belt.operations.diagnosis.DiagnosisWiring;
import belt.operations.diagnosis.support.SupportBundle;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// `belt support bundle`.
final class SupportBundleCommand implements Command {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.OBSERVE,
                        "support bundle",
                        "Collect cluster state, logs and diagnostics into a support archive")
                .arguments("[FILE]")
                .example(
                        "belt support bundle", "write a file such as belt-demo-20260504-120000.zip")
                .example(
                        "belt support bundle --nodes 'node[1:3]' trouble.zip",
                        "include logs from these nodes only")
                .note(
                        "Environment variable values, tokens, keys and passwords are redacted. Review the archive"
                                + " before you share it, because it contains names, labels, addresses and logs.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        String name =
                "belt-%s-%s.zip"
                        .formatted(
                                clusterContext.cluster().name(),
                                TIME.format(call.io().clock().instant()));
        Path file = call.io().path(call.arguments().isEmpty() ? name : call.argument(0));
        return Execution.of(call, PlannedChange.create("file", file.toString(), ""))
                .run(() -> {
                    SupportBundle.requireNew(file);
                    List<String> asked = call.find(Globals.NODES).orElse(List.of());
                    List<Machine> machines =
                            asked.isEmpty()
                                    ? clusterContext.cluster().inventory().machines().stream()
                                            .filter(each -> !each.addresses().isEmpty())
                                            .toList()
                                    : call.selection().of(asked);
                    var bundle =
                            new DiagnosisWiring(clusterContext)
                                    .supportBundle(new AccessWiring(clusterContext).watchingApis());
                    String about =
                            "belt %s%njava %s%nprovider %s%n"
                                    .formatted(
                                            Build.text(),
                                            System.getProperty("java.version", "unknown"),
                                            clusterContext.config().driver());
                    List<Machine> detailed = asked.isEmpty() ? bundle.sample(machines) : machines;
                    bundle.write(
                            file, Map.of("belt.txt", about, "belt.log", log()), machines, detailed);
                    if (detailed.size() < machines.size()) {
                        call.out()
                                .say(
                                        "logs of "
                                                + detailed.size()
                                                + " of "
                                                + machines.size()
                                                + " nodes are included; select others with --nodes");
                    }
                    call.out()
                            .answer(
                                    Result.of("file", file.toString())
                                            .with("entries", List.copyOf(bundle.names())),
                                    file.toString());
                    call.out().say(bundle.names().size() + " files; review them before sharing");
                });
    }

    private static String log() {
        try {
            return new String(
                    Files.readAllBytes(LogFile.standard().path()), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "belt has logged nothing\n";
        }
    }
}
